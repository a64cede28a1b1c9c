import { type ContextEntry, getContextIds, type KubeconfigFile, type Settings } from '#shared/ipc/index.ts'
import { matchesContextName, ownValue } from '#shared/kube/index.ts'
import { assignIcons } from './contextIcons.ts'
import { withDisplayNames } from './displayNames.ts'
import type { JoinedContext, LoadedFile } from './joinContexts.ts'
import { getSignInMethod } from './user.ts'

/** Applies the user's settings to contexts. */
export function applyContextSettings(
  entries: readonly ContextEntry[],
  settings: Settings,
): readonly ContextEntry[] {
  const { contextAliases, colours: colors } = settings
  const named = withDisplayNames(entries, contextAliases)
  return assignIcons(named, colors).map(entry => applyToEntry(entry, settings))
}

function applyToEntry(entry: ContextEntry, settings: Settings): ContextEntry {
  const { lastOpened: _previous, ...rest } = entry
  const lastOpened = ownValue(settings.lastOpened, entry.id)
  return {
    ...rest,
    isReadOnly: isReadOnlyContext(settings, entry),
    needsConsent: entry.needsConsent && !settings.consents.includes(entry.id),
    ...(lastOpened === undefined ? {} : { lastOpened }),
  }
}

/** Whether the settings make a context read-only, by a name pattern or by any of its IDs. */
export function isReadOnlyContext(
  { protectedIds: readOnlyIds, protectedContexts: readOnlyPatterns }: Settings,
  entry: Pick<ContextEntry, 'id' | 'name' | 'aliases'>,
): boolean {
  return (
    getContextIds(entry).some(id => readOnlyIds.includes(id)) ||
    readOnlyPatterns.some(pattern => matchesContextName(pattern, entry.name))
  )
}

/** Such a setting may be a typo, but is not an error, because its kubeconfig may not be loaded. */
export function describeUnmatchedReadOnly(
  { protectedIds: readOnlyIds, protectedContexts: readOnlyPatterns }: Settings,
  contexts: readonly ContextEntry[],
): readonly string[] {
  const ids = new Set(contexts.flatMap(getContextIds))
  return [
    ...readOnlyIds.filter(id => !ids.has(id)),
    ...readOnlyPatterns.filter(pattern => !contexts.some(({ name }) => matchesContextName(pattern, name))),
  ].map(setting => `The read-only setting ${JSON.stringify(setting)} matches none of the loaded contexts.`)
}

/** Builds a list entry, before settings are applied. */
export function toEntry(context: JoinedContext, isCurrent: boolean): ContextEntry {
  const prompt = getConsentPrompt(context)
  return {
    id: context.id,
    name: context.name,
    label: context.name,
    source: context.file.path,
    origin: 'kubeconfig',
    cluster: context.clusterName,
    server: context.cluster?.server ?? '',
    user: context.userName,
    signIn: getSignInMethod(context.user),
    namespace: context.namespace,
    isCurrent,
    isReadOnly: false,
    color: 0,
    mergeNotes: context.externalRefs,
    needsConsent: prompt !== '' && context.problem === undefined,
    ...(prompt === '' ? {} : { consentPrompt: prompt }),
    ...(context.problem === undefined ? {} : { problem: context.problem }),
  }
}

/**
 * Returns the consent prompt to show before the context is first opened, or '' if none is needed. Exec
 * plugins in KUBECONFIG files are trusted, as in kubectl, but pasted or added files can come from anyone.
 */
function getConsentPrompt(context: JoinedContext): string {
  const { authentication } = context.user
  if (context.mixesFiles) {
    return `Opening this context sends the credentials of ${context.userLabel} to ${context.clusterLabel}.`
  }
  const isTrusted = context.file.from === 'KUBECONFIG' || context.file.from === 'default'
  if (isTrusted || authentication.type !== 'exec') return ''
  const { command, args } = authentication.plugin
  return `Opening this context runs the command ${[command, ...args].join(' ')}, as configured in ${context.file.path}.`
}

/**
 * Finds the context that kubectl would use: the first `current-context`, from the first file that defines it.
 * `id` is null if none is set or the named context does not exist.
 */
export function findCurrentContext(
  files: readonly LoadedFile[],
  contexts: readonly JoinedContext[],
): { readonly name: string; readonly id: string | null } {
  const kubectlFiles = files.filter(file => file.from === 'KUBECONFIG' || file.from === 'default')
  const name = kubectlFiles.map(file => file.parsed.currentContext).find(current => current !== '')
  if (name === undefined) return { name: '', id: null }
  const match = contexts.find(context => context.name === name && kubectlFiles.includes(context.file))
  return { name, id: match?.id ?? null }
}

export function toKubeconfigFile({ path, from, parsed }: LoadedFile): KubeconfigFile {
  const { problem, contexts } = parsed
  return { path, from, contexts: contexts.length, ...(problem === undefined ? {} : { problem }) }
}
