import type { ContextId } from '#shared/kube/index.ts'
import type { ContextEntry } from './contexts.ts'

type Identified = Pick<ContextEntry, 'id' | 'aliases'>

export function idsOfContext({ id, aliases = [] }: Identified): readonly ContextId[] {
  return [id, ...aliases]
}

/**
 * `protectedIds` with read-only turned on or off for every path to the context. Turning it on also stores
 * the real path, so that the context stays read-only after a symbolic link is removed.
 */
export function withProtection(
  protectedIds: readonly ContextId[],
  entry: Identified,
  isProtected: boolean,
): ContextId[] {
  const ids = idsOfContext(entry)
  return [...protectedIds.filter(id => !ids.includes(id)), ...(isProtected ? ids : [])]
}
