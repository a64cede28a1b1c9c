import type { ContextId } from '#shared/kube/index.ts'
import type { ContextEntry } from './contexts.ts'

type ContextIdentity = Pick<ContextEntry, 'id' | 'aliases'>

export function getContextIds({ id, aliases = [] }: ContextIdentity): readonly ContextId[] {
  return [id, ...aliases]
}

/**
 * Adds or removes all of a context's IDs in `readOnlyIds`. One alias uses the kubeconfig's real path, so the
 * context stays read-only after a symlink to the file is removed.
 */
export function withReadOnly(
  readOnlyIds: readonly ContextId[],
  entry: ContextIdentity,
  isReadOnly: boolean,
): ContextId[] {
  const ids = getContextIds(entry)
  return [...readOnlyIds.filter(id => !ids.includes(id)), ...(isReadOnly ? ids : [])]
}
