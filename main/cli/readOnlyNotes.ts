import { type ContextEntry, getContextIds, type Settings } from '#shared/ipc/index.ts'
import { matchesContextName } from '#shared/kube/index.ts'

/**
 * Warns about read-only entries that match no context.
 * Such an entry may be a typo, but is not an error because its kubeconfig may not be loaded.
 */
export function printUnmatchedReadOnlyEntries(settings: Settings, contexts: readonly ContextEntry[]): void {
  const { protectedIds: readOnlyIds, protectedContexts: readOnlyPatterns } = settings
  const ids = new Set(contexts.flatMap(getContextIds))
  const unmatched = [
    ...readOnlyIds.filter(id => !ids.has(id)),
    ...readOnlyPatterns.filter(pattern => !contexts.some(({ name }) => matchesContextName(pattern, name))),
  ]
  for (const entry of unmatched)
    console.error(`note: The read-only setting ${JSON.stringify(entry)} matches none of the loaded contexts.`)
}
