import type { PropagationPolicy } from '#main/features/writes/plan/propagation.ts'
import type { Target } from '../targets.ts'

export interface DeletionOptions {
  /** Null uses the API server's default for the kind. */
  readonly propagation: PropagationPolicy | null
  /** The grace period in seconds, or -1 for each object's default. */
  readonly grace: number
}

/** `version` checks both the UID and the resourceVersion. */
export type PreconditionMode = 'none' | 'uid' | 'version'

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
