import { type ContextEntry, getContextIds, type Settings } from '#shared/ipc/index.ts'
import { matchesContextName } from '#shared/kube/index.ts'

/**
 * An unmatched entry may be a typo. It is not an error, because it may belong to a kubeconfig that is not
 * loaded.
 */
export function printUnmatchedReadOnlyEntries(settings: Settings, contexts: readonly ContextEntry[]): void {
  const ids = new Set(contexts.flatMap(getContextIds))
  const unmatched = [
    ...settings.protectedIds.filter(id => !ids.has(id)),
    ...settings.protectedContexts.filter(
      pattern => !contexts.some(({ name }) => matchesContextName(pattern, name)),
    ),
  ]
  for (const entry of unmatched)
    console.error(`note: The read-only setting ${JSON.stringify(entry)} matches none of the loaded contexts.`)
}
