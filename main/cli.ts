import { reportOutputErrors } from './cli/outputErrors.ts'
import { runCommandLine } from './cli/program.ts'
import { escapeTerminalOutput } from './cli/terminal.ts'

reportOutputErrors(process.stdout)
reportOutputErrors(process.stderr)
if (process.stdout.isTTY) escapeTerminalOutput(process.stdout)
escapeTerminalOutput(process.stderr)
process.exitCode = await runCommandLine(process.argv.slice(2))
