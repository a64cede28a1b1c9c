import { hash } from 'node:crypto'
import type { AdmissionAnswer } from '#main/cluster/forecast/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { objectKey } from '../trace/keys.ts'

const contentKeys = new WeakMap<KubeObject, string>()

/** Stays the same when only the status changes, unless the workload gains its first Pod or loses its last. */
export function getContentKey(workload: KubeObject): string {
  return getOrCreate(contentKeys, workload, () => {
    const { resourceVersion: _version, managedFields: _fields, ...metadata } = workload.metadata
    const hasPods = Boolean(fieldsOf(workload.status).replicas)
    return hash('sha256', JSON.stringify([workload.kind, metadata, workload.spec, hasPods]), 'base64')
  })
}

/** Whether every Pod comes from the current template. */
export function isRolledOut({ kind, metadata, status }: KubeObject): boolean {
  if (kind === 'Job' || metadata.generation === 1) return true
  const { observedGeneration, replicas, updatedReplicas, currentNumberScheduled, updatedNumberScheduled } =
    fieldsOf(status)
  return (
    observedGeneration === metadata.generation &&
    replicas === updatedReplicas &&
    currentNumberScheduled === updatedNumberScheduled
  )
}

export function createUnknownAnswer(workload: KubeObject, reason: string): AdmissionAnswer {
  return {
    denial: null,
    deniedBy: null,
    gaps: [`Admission was not checked for ${workload.kind} ${objectKey(workload)}. ${reason}`],
    isPodUncertain: true,
    pod: null,
    webhooks: [],
    unknownMutators: [],
    replicaSetMutator: null,
  }
}
