import type { ContextEntry } from '#shared/ipc/index.ts'
import { matchesContextName } from '#shared/kube/index.ts'

/** Returns the unique context names that match a pattern. An empty pattern matches nothing. */
export function findMatchingNames(pattern: string, contexts: readonly ContextEntry[]): readonly string[] {
  if (pattern.trim() === '') return []
  const names = contexts.map(({ name }) => name).filter(name => matchesContextName(pattern, name))
  return [...new Set(names)].sort(new Intl.Collator(undefined, { numeric: true }).compare)
}

/** `12 contexts: a, b, c and 9 more` */
export function formatMatches(names: readonly string[], maxNames = 6): string {
  if (names.length === 0) return 'No contexts match.'
  const nameList = names.slice(0, maxNames).join(', ')
  const suffix = names.length > maxNames ? ` and ${names.length - maxNames} more` : ''
  return `${names.length === 1 ? '1 context' : `${names.length} contexts`}: ${nameList}${suffix}`
}
