import { apiVersionOf, type Target } from '#shared/kube/index.ts'

export type PropagationPolicy = 'Background' | 'Foreground' | 'Orphan'

/** Kinds that orphan Pods by default. Source: DefaultGarbageCollectionPolicy in kubernetes/pkg/registry. */
const orphanByDefault: ReadonlySet<string> = new Set(['batch/v1 Job', 'v1 ReplicationController'])

/**
 * Returns the policy that the API server will use. Source: deletionFinalizersForGarbageCollection in
 * apiserver, pkg/registry/generic/registry/store.go.
 */
export function effectivePropagation(
  { ref, kind, object }: Target,
  requested: PropagationPolicy | null,
): PropagationPolicy {
  if (requested !== null) return requested
  const finalizers = object.metadata.finalizers ?? []
  if (finalizers.includes('orphan')) return 'Orphan'
  if (finalizers.includes('foregroundDeletion')) return 'Foreground'
  return orphanByDefault.has(`${apiVersionOf(ref.resource)} ${kind}`) ? 'Orphan' : 'Background'
}
