import { apiVersionOf } from '#shared/kube/index.ts'
import type { Target } from '../targets.ts'

export type PropagationPolicy = 'Background' | 'Foreground' | 'Orphan'

export interface DeletionOptions {
  /** Null uses the API server's default for the kind. */
  readonly propagation: PropagationPolicy | null
  /** The grace period in seconds, or -1 for each object's default. */
  readonly grace: number
}

/** `version` checks both the UID and the resourceVersion. */
export type PreconditionMode = 'none' | 'uid' | 'version'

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

/** Builds the DeleteOptions request body. */
export function buildDeleteBody(
  { propagation, grace }: DeletionOptions,
  preconditions: PreconditionMode = 'none',
  target?: Target,
): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'DeleteOptions',
    ...(propagation === null ? {} : { propagationPolicy: propagation }),
    ...(grace < 0 ? {} : { gracePeriodSeconds: grace }),
    ...(target === undefined ? {} : buildPreconditions(target, preconditions)),
  })
}

function buildPreconditions({ object }: Target, preconditions: PreconditionMode) {
  const { uid, resourceVersion } = object.metadata
  if (preconditions === 'none') return {}
  return { preconditions: preconditions === 'uid' ? { uid } : { uid, resourceVersion } }
}
