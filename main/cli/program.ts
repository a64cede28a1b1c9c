import { Command, CommanderError, InvalidArgumentError } from 'commander'
import { isAppError } from '#shared/errors/index.ts'
import { addApply } from './apply.ts'
import { normalizeArgs } from './args.ts'
import { addAudit } from './audit.ts'
import { addCheckUpgrade } from './checkUpgrade.ts'
import { listContexts } from './contexts.ts'
import { addDiff } from './diff.ts'
import { addDrift } from './drift.ts'
import { ExitError, type ExitReason, signalExitCode, terminationSignals, UsageError } from './exit.ts'
import { addExplainCommand } from './explain.ts'
import { addFindingsCommand } from './findings.ts'
import { addGlobalFlags, assumeCompleteHelp, outputOption } from './flags.ts'
import { addGetCommand } from './get.ts'
import { addHealth } from './health.ts'
import { addMcpCommand } from './mcp/command.ts'
import { addNetwork } from './network.ts'
import { addPlan } from './plan/command.ts'
import { addProblems } from './problems.ts'
import { addReport } from './report.ts'
import { addSearch } from './search.ts'
import { serveCommand } from './serve.ts'
import { escapeTerminalOutput, printError } from './terminal.ts'
import { addTestCommand } from './testCommand.ts'
import { addTimeline } from './timeline.ts'
import { addTraceCommand } from './trace.ts'
import { addTree } from './tree.ts'
import { version } from './version.ts'
import { addWhoCan } from './whoCan.ts'
import { addWhyCommand } from './why.ts'

export function createProgram(): Command {
  const program = new Command('gatehouse')
    .description('A Kubernetes client that explains admission control and previews every change.')
    .version(version)
    .showHelpAfterError('Run with --help for usage.')
    .exitOverride()
    .hook('preAction', (_program, command) => {
      // Escape control characters in piped text, since CI logs interpret them. JSON and diffs stay unchanged.
      const { output = command.name() === 'diff' ? 'diff' : 'text' } = command.opts()
      if (output === 'text' && !process.stdout.isTTY) escapeTerminalOutput(process.stdout)
    })
  addServe(program)
  addContexts(program)
  addGetCommand(program)
  addProblems(program)
  addCheckUpgrade(program)
  addDrift(program)
  addTimeline(program)
  addReport(program)
  addHealth(program)
  addTree(program)
  addSearch(program)
  addWhyCommand(program)
  addWhoCan(program)
  addNetwork(program)
  addPlan(program)
  addDiff(program)
  addApply(program)
  addTraceCommand(program)
  addAudit(program)
  addFindingsCommand(program)
  addTestCommand(program)
  addExplainCommand(program)
  addMcpCommand(program)
  addGlobalFlags(program)
  return program
}

/** Runs one command and returns its exit code. The codes are listed in docs/reference/cli.md. */
export async function runCommandLine(args: readonly string[]): Promise<number> {
  const program = createProgram()
  try {
    await program.parseAsync(normalizeArgs(program, args), { from: 'user' })
    return 0
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2
    if (error instanceof ExitError) return error.code
    if (error instanceof UsageError) {
      printError(error.message, error.causes)
      return 2
    }
    // A closed pipe is not a failure. For other write errors, `reportOutputErrors` sets the exit code.
    if (error === ('stdoutClosed' satisfies ExitReason)) return 0
    const signal = terminationSignals.find(candidate => candidate === error)
    if (signal !== undefined) return signalExitCode(signal)
    if (!isAppError(error)) throw error
    printError(error.body.message, error.body.causes)
    return 1
  }
}

function addServe(program: Command): void {
  program
    .command('serve')
    .description('open Gatehouse in a browser and print its URL')
    .option('--port <n>', 'loopback port; 0 picks a free port', parsePort, 0)
    .option('--no-open', 'print the URL without opening a browser')
    .option('--snapshot <path...>', 'open a snapshot (files, folders or archives) as a context')
    .option('--assume-complete', assumeCompleteHelp)
    .action(serveCommand)
}

function addContexts(program: Command): void {
  program
    .command('contexts')
    .description('list kubeconfig contexts without connecting')
    .addOption(outputOption('table', 'json'))
    .action(listContexts)
}

function parsePort(text: string): number {
  const value = Number(text)
  if (!Number.isInteger(value) || value < 0 || value > 65_535) {
    throw new InvalidArgumentError('The port must be an integer from 0 to 65535.')
  }
  return value
}
