import { type Command, Option } from 'commander'
import type { ImpersonationOverride } from '#main/cluster/kubeconfig/index.ts'
import type { RepositorySelection } from '#main/offline/snapshot/workerProtocol.ts'
import { UsageError } from './exit.ts'

/** Options that the global flags add to every command. */
export interface GlobalOptions extends RepositorySelection {
  readonly kubeconfig?: string
  readonly impersonate?: ImpersonationOverride
}

/** Parser for a repeatable flag. */
export function appendValue(value: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, value]
}

/** Parser for a repeatable flag that also takes comma-separated values. */
export function appendCommaSeparated(value: string, previous: readonly string[] = []): readonly string[] {
  return [...new Set([...previous, ...value.split(',').filter(part => part !== '')])]
}

function globalFlags(): readonly Option[] {
  return [
    new Option('--kubeconfig <file>', 'kubeconfig file (default: $KUBECONFIG or ~/.kube/config)'),
    new Option('--context <name>', 'context to use (default: the current context)'),
    new Option('-n, --namespace <namespace>', 'namespace to use'),
    new Option('--as <user>', 'user to impersonate'),
    new Option('--as-group <group>', 'group to impersonate (repeatable)').argParser(appendValue),
    new Option('--as-uid <uid>', 'UID to impersonate'),
  ]
}

/** Flags that are accepted so that shell aliases work, but have no effect on a command. */
const ignoredFlags: Readonly<Record<string, readonly string[]>> = {
  serve: ['context', 'namespace'],
  contexts: ['context', 'namespace', 'as', 'as-group', 'as-uid'],
  explain: ['namespace'],
  findings: ['namespace'],
  mcp: ['namespace'],
  trace: ['as-uid'],
}

/** Adds the global flags to every command. A command's own flag of the same name takes precedence. */
export function addGlobalFlags(program: Command): void {
  const help = globalFlags().map(({ flags, description }) => `  ${flags.padEnd(29)}${description}`)
  program.addHelpText('after', `\nGlobal flags (before or after the command):\n${help.join('\n')}`)
  for (const command of program.commands) {
    if (findOption(command.options, '--snapshot') !== undefined) addRepositoryFlags(command)
    const added = globalFlags().filter(({ long }) => findOption(command.options, long) === undefined)
    const ignored = added.filter(flag => ignoredFlags[command.name()]?.includes(flag.name()))
    for (const flag of added)
      command.addOption(flag.helpGroup('Global flags:').hideHelp(ignored.includes(flag)))
    command.hook('preAction', () => {
      if (command.getOptionValue('assumeComplete') === true && !command.getOptionValue('snapshot')?.length)
        throw new UsageError('--assume-complete requires --snapshot.')
      for (const flag of ignored)
        if (command.getOptionValue(flag.attributeName()) !== undefined)
          console.error(`warning: ${flag.long} has no effect on "${command.name()}".`)
      if (findOption(added, '--as') !== undefined)
        command.setOptionValue('impersonate', parseImpersonation(command))
    })
  }
}

function addRepositoryFlags(command: Command): void {
  const options = [
    new Option('--cluster <name>', 'cluster to read, if a repository describes several'),
    new Option(
      '--root <folder>',
      'top folder of the repository; builds read nothing outside it (default: the Git checkout)',
    ),
  ]
  // A repository has no history, and cannot be written to.
  for (const option of options)
    command.addOption(option.hideHelp(['apply', 'timeline'].includes(command.name())))
  command.hook('preAction', () => {
    const { snapshot, filename, kustomize } = command.opts()
    const buildsInput =
      ['trace', 'plan', 'diff', 'audit'].includes(command.name()) && (filename?.length || kustomize)
    const given = options.find(option => command.getOptionValue(option.name()) !== undefined)
    // kubectl's --cluster selects a server, so ignoring the flag could send a request to the wrong one.
    if (given !== undefined && !snapshot?.length && !buildsInput)
      throw new UsageError(
        `${given.long} applies only to a repository. To select a live cluster, use --context.`,
      )
  })
}

function parseImpersonation(command: Command): ImpersonationOverride | undefined {
  const { as, asGroup, asUid, snapshot } = command.opts<{
    as?: string
    asGroup?: string[]
    asUid?: string
    snapshot?: string[]
  }>()
  if (!as && !asGroup && !asUid) return undefined
  if (snapshot?.length)
    throw new UsageError('Impersonation requires a cluster and cannot be used with --snapshot.')
  return { user: as, groups: asGroup, uid: asUid }
}

export function findOption(options: readonly Option[], name: string | undefined): Option | undefined {
  return name === undefined ? undefined : options.find(({ long, short }) => long === name || short === name)
}

export const assumeCompleteHelp = 'with --snapshot, treat the files as the whole cluster'

/** Adds a command that reads one cluster or snapshot. */
export function addSourceCommand(program: Command, name: string): Command {
  return program
    .command(name)
    .option('--snapshot <path...>', 'read a snapshot (files, folders or archives) instead of a cluster', [])
    .option('--assume-complete', assumeCompleteHelp)
}

/** The first format is the default. */
export function outputOption(...formats: readonly string[]): Option {
  return new Option('-o, --output <format>', 'output format').choices(formats).default(formats[0])
}

export function failOnOption(severities: readonly string[]): Option {
  const description = 'exit with code 1 on findings of this severity or higher'
  return new Option('--fail-on <severity>', description).choices(severities)
}

export function contextsOption(): Option {
  const description = 'contexts (comma-separated or repeated; default: the current context)'
  return new Option('--context <name>', description).argParser(appendCommaSeparated)
}
