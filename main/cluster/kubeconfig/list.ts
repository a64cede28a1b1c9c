import { type ContextEntry, idsOfContext, type KubeconfigFile, type Settings } from '#shared/ipc/index.ts'
import { matchesContextName, ownValue } from '#shared/kube/index.ts'
import { withDisplayNames } from './displayNames.ts'
import type { Island, JoinedContext } from './islands.ts'
import { withTiles } from './tiles.ts'
import type { Steps } from './turns.ts'
import { signInOf } from './user.ts'

/** Applies the user's settings to contexts of any origin. */
export function foldSettings(entries: readonly ContextEntry[], settings: Settings): readonly ContextEntry[] {
  const named = withDisplayNames(entries, settings.contextAliases)
  return withTiles(named, settings.colours).map(entry => foldInto(entry, settings))
}

function foldInto(entry: ContextEntry, settings: Settings): ContextEntry {
  const { lastOpened: _previous, ...rest } = entry
  const lastOpened = ownValue(settings.lastOpened, entry.id)
  return {
    ...rest,
    isProtected: isProtectedBy(settings, entry),
    needsConsent: entry.needsConsent && !settings.consents.includes(entry.id),
    ...(lastOpened === undefined ? {} : { lastOpened }),
  }
}

/** Whether the settings make a context read-only, by a name pattern or by any of its IDs. */
export function isProtectedBy(
  settings: Settings,
  entry: Pick<ContextEntry, 'id' | 'name' | 'aliases'>,
): boolean {
  return (
    idsOfContext(entry).some(id => settings.protectedIds.includes(id)) ||
    settings.protectedContexts.some(pattern => matchesContextName(pattern, entry.name))
  )
}

/** Builds the list entries, before settings are applied. */
export function* listing(
  contexts: readonly JoinedContext[],
  current: string | null,
): Steps<readonly ContextEntry[]> {
  const entries: ContextEntry[] = []
  for (const context of contexts) {
    entries.push(entryOf(context, context.id === current))
    yield
  }
  return entries
}

function entryOf(context: JoinedContext, isCurrent: boolean): ContextEntry {
  const question = consentQuestion(context)
  return {
    id: context.id,
    name: context.name,
    label: context.name,
    source: context.island.path,
    origin: 'kubeconfig',
    cluster: context.clusterName,
    server: context.cluster?.server ?? '',
    user: context.userName,
    signIn: signInOf(context.user),
    namespace: context.namespace,
    isCurrent,
    isProtected: false,
    colour: 0,
    borrowed: context.borrowed,
    needsConsent: question !== '' && context.problem === undefined,
    ...(question === '' ? {} : { consentQuestion: question }),
    ...(context.problem === undefined ? {} : { problem: context.problem }),
  }
}

/**
 * Returns the consent prompt to show before the context is first opened, or '' if none is needed. Exec
 * plugins in KUBECONFIG files are trusted, as in kubectl, but pasted or added files can come from anyone.
 */
function consentQuestion(context: JoinedContext): string {
  const { authentication } = context.user
  if (context.mixesFiles) {
    return `Opening this context sends the credentials of ${context.userLabel} to ${context.clusterLabel}.`
  }
  const isOwn = context.island.from === 'KUBECONFIG' || context.island.from === 'default'
  if (isOwn || authentication.type !== 'exec') return ''
  const { command, args } = authentication.plugin
  return `Opening this context runs the command ${[command, ...args].join(' ')}, as configured in ${context.island.path}.`
}

/**
 * Finds the context that kubectl would use: the first `current-context`, from the first file that defines it.
 * `id` is null if none is set or the named context does not exist.
 */
export function currentContext(
  islands: readonly Island[],
  contexts: readonly JoinedContext[],
): { readonly name: string; readonly id: string | null } {
  const own = islands.filter(island => island.from === 'KUBECONFIG' || island.from === 'default')
  const name = own.map(island => island.parsed.currentContext).find(current => current !== '')
  if (name === undefined) return { name: '', id: null }
  return {
    name,
    id: contexts.find(context => context.name === name && own.includes(context.island))?.id ?? null,
  }
}

export function fileOf({ path, from, parsed }: Island): KubeconfigFile {
  const { problem, contexts } = parsed
  return { path, from, contexts: contexts.length, ...(problem === undefined ? {} : { problem }) }
}
