import type { ContextId } from '#shared/kube/index.ts'
import type { ContextEntry } from './contexts.ts'

type Identified = Pick<ContextEntry, 'id' | 'aliases'>

export function idsOfContext({ id, aliases = [] }: Identified): readonly ContextId[] {
  return [id, ...aliases]
}

/**
 * Adds or removes all of a context's IDs in `readOnlyIds`. The real path is included so that the context
 * stays read-only after a symlink is removed.
 */
export function withProtection(
  protectedIds: readonly ContextId[],
  entry: Identified,
  isProtected: boolean,
): ContextId[] {
  const ids = idsOfContext(entry)
  return [...protectedIds.filter(id => !ids.includes(id)), ...(isProtected ? ids : [])]
}
