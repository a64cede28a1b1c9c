import type { ContextId } from '#shared/kube/index.ts'
import { canQuote, quoteArgument, quotePowerShellString, type Shell } from './quote.ts'

/** Pass a name or path as `{ positional }`, so that a leading dash cannot turn it into a flag. */
export type Argument = string | { readonly positional: string }

/** How a command selects a cluster. Where a target is null, no command can select the cluster. */
export type CommandTarget = { readonly shell: Shell } & (
  | {
      readonly origin: 'kubeconfig'
      readonly name: string
      /** Set if another context has the same name. */
      readonly id?: ContextId
      /** The files that define the context, in merge order. Empty if the name is enough. */
      readonly kubeconfigs: readonly string[]
    }
  | {
      readonly origin: 'snapshot'
      readonly paths: readonly string[]
      readonly assumeComplete: boolean
      readonly cluster?: string
    }
  | { readonly origin: 'sample'; readonly id: ContextId }
)

const contextFlags = { kubectl: '--context', helm: '--kube-context' } as const
const pathSeparators: Readonly<Record<Shell, string>> = { posix: ':', powershell: ';' }

type ClusterTool = keyof typeof contextFlags

/**
 * The context comes first, so that a partly copied command cannot act on the current context.
 * @returns null if the tool cannot reach the target, such as a snapshot, or cannot receive an argument
 */
export function formatClusterCommand(
  tool: ClusterTool,
  args: readonly Argument[],
  target: CommandTarget | null,
): string | null {
  if (target?.origin !== 'kubeconfig') return null
  const { name, kubeconfigs, shell } = target
  const fileFlags = kubeconfigs.length === 1 ? ['--kubeconfig', ...kubeconfigs] : []
  const command = formatIfSafe([tool, contextFlags[tool], name, ...fileFlags, ...args], shell)
  if (command === null || kubeconfigs.length <= 1) return command
  // `--kubeconfig` accepts only one file.
  const files = kubeconfigs.join(pathSeparators[shell])
  return shell === 'posix'
    ? `KUBECONFIG=${quoteArgument(files, shell)} ${command}`
    : `& { $old = $env:KUBECONFIG; try { $env:KUBECONFIG = ${quotePowerShellString(files)}; ${command} } finally { $env:KUBECONFIG = $old } }`
}

/** Like `formatClusterCommand`, but `gatehouse` can also read snapshots and the sample cluster. */
export function formatGatehouseCommand(
  [subcommand, ...args]: readonly [string, ...Argument[]],
  target: CommandTarget | null,
): string | null {
  return target && formatIfSafe(['gatehouse', subcommand, ...getSourceFlags(target), ...args], target.shell)
}

/** Formats a command that contacts no cluster. */
export function formatLocalCommand(tool: ClusterTool, args: readonly Argument[], shell: Shell): string {
  return joinWords(toWords([tool, ...args]), shell)
}

function getSourceFlags(target: CommandTarget): readonly string[] {
  if (target.origin === 'sample') return ['--context', target.id]
  if (target.origin === 'snapshot') {
    const pathFlags = target.paths.flatMap(path => ['--snapshot', path])
    if (target.cluster !== undefined) pathFlags.push('--cluster', target.cluster)
    return target.assumeComplete ? [...pathFlags, '--assume-complete'] : pathFlags
  }
  const files = target.kubeconfigs.join(pathSeparators[target.shell])
  return ['--context', target.id ?? target.name, ...(files === '' ? [] : ['--kubeconfig', files])]
}

function formatIfSafe(args: readonly Argument[], shell: Shell): string | null {
  // In `kubectl exec`, the words after `--` are the container's command, so a name cannot go there.
  if (args.includes('--') && args.some(looksLikeFlag)) return null
  const words = toWords(args)
  return words.every(word => canQuote(word, shell)) ? joinWords(words, shell) : null
}

function looksLikeFlag(arg: Argument): boolean {
  return typeof arg !== 'string' && arg.positional.startsWith('-')
}

function toWords(args: readonly Argument[]): readonly string[] {
  const ordered = args.some(looksLikeFlag)
    ? [...args.filter(arg => typeof arg === 'string'), '--', ...args.filter(arg => typeof arg !== 'string')]
    : args
  return ordered.map(arg => (typeof arg === 'string' ? arg : arg.positional))
}

function joinWords(words: readonly string[], shell: Shell): string {
  return words.map(word => quoteArgument(word, shell)).join(' ')
}
