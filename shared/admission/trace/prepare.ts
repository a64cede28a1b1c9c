import { resolveRequestKind } from '#shared/admission/evaluation/versions.ts'
import { badRequest } from '#shared/admission/model/statuses.ts'
import { fieldsOf, isEqual, type Json, type JsonObject, stringOf } from '#shared/kube/index.ts'
import { prepareBuiltIn } from './builtInStrategy.ts'
import { getManagedFieldsError } from './requestObject.ts'
import type { TraceRun } from './traceRun.ts'

/**
 * Generates the name and applies the kind's strategy, between mutating and validating admission. Source:
 * apiserver, registry/rest/create.go and update.go.
 */
export function prepareObject(run: TraceRun): void {
  const { request, object } = run
  const { operation, subresource } = request
  if (run.denial !== null || object === null || !request.isObjectKnown) return
  if (operation !== 'CREATE' && operation !== 'UPDATE') return
  const named = operation === 'CREATE' && subresource === '' ? withGeneratedName(object, run) : object
  const prepared = applyStrategy(named, run)
  if (isEqual(object, prepared)) return
  const change = run.recordChange(prepared)
  const reason = 'The API server sets system-managed fields before validation.'
  run.addStep({ ...schemaStep, kind: request.kind.kind, outcome: 'mutated', reason, change })
}

/** Restores or rejects metadata that a mutation made invalid. `before` is the unmutated object. */
export function checkMutatedMetadata(run: TraceRun, before: JsonObject | null): void {
  const { request, object } = run
  if (run.denial !== null || object === null || before === null || object === before) return
  const baseStep = { ...schemaStep, kind: request.kind.kind, field: 'metadata' }
  const oldMetadata = fieldsOf(before.metadata) as JsonObject
  const namespace = stringOf(fieldsOf(object.metadata).namespace)
  const oldNamespace = stringOf(oldMetadata.namespace)
  if (oldNamespace !== '' && namespace !== '' && namespace !== oldNamespace) {
    const status = badRequest(
      'the namespace of the provided object does not match the namespace sent on the request',
    )
    const certainty = run.unknownMutationReason === null ? 'predicted' : 'unknown'
    const reason = `A mutation changed the namespace to ${namespace}.`
    run.addStep({ ...baseStep, field: 'metadata.namespace', outcome: 'denied', reason, status, certainty })
    run.deny(status, 'the namespace check', certainty === 'predicted')
    return
  }
  const error = getManagedFieldsError(object)
  if (error !== null)
    run.warn(
      `.metadata.managedFields was in an invalid state after admission; this could be caused by an outdated mutating admission controller; please fix your requests: ${error}`,
    )
  const restored = {
    ...(oldNamespace !== '' && namespace === '' ? { namespace: oldNamespace } : {}),
    ...(error === null ? {} : { managedFields: oldMetadata.managedFields ?? [] }),
  }
  const fields = Object.keys(restored)
  if (fields.length === 0) return
  const reason = `The API server restores metadata that a mutation removed or made invalid: ${fields.join(', ')}.`
  run.addStep({
    ...baseStep,
    outcome: 'mutated',
    reason,
    change: run.recordChange(withMetadata(object, restored)),
  })
}

/** Prunes a custom resource on storage, which happens after validating admission. */
export function pruneForStorage(run: TraceRun): void {
  const { request, object, cluster } = run
  if (run.denial !== null || object === null || !request.isObjectKnown) return
  if (request.operation !== 'CREATE' && request.operation !== 'UPDATE') return
  const kindInfo = resolveRequestKind(request, cluster)
  if (kindInfo.type !== 'custom') return
  const { object: stored, problem } = kindInfo.custom.roundTrip(object)
  const baseStep = { ...schemaStep, kind: request.kind.kind }
  if (problem !== undefined) {
    const status = { code: 500, reason: '', message: problem.message }
    const reason = `The object cannot be converted to the storage version: ${problem.message}`
    run.addStep({ ...baseStep, outcome: 'denied', reason, status })
    run.deny(status, 'storage conversion')
  } else if (!isEqual(object, stored)) {
    const reason = 'Unknown fields and empty metadata fields are removed before the object is stored.'
    run.addStep({ ...baseStep, outcome: 'mutated', reason, change: run.recordChange(stored) })
  }
}

const schemaStep = { phase: 'schema', name: '', round: 0, certainty: 'predicted' } as const

function applyStrategy(object: JsonObject, { request, cluster }: TraceRun): JsonObject {
  const kindInfo = resolveRequestKind(request, cluster)
  switch (kindInfo.type) {
    case 'custom':
      return kindInfo.custom.prepare(object, request.oldObject, request.subresource)
    case 'builtIn':
      return prepareBuiltIn(object, request, cluster)
    case 'unknown':
      return object
  }
}

const orphanedPodsWarning =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning'

/**
 * Warns if a Job is deleted without a propagation policy. This happens before admission. Source: kubernetes,
 * pkg/registry/batch/job/storage.
 */
export function warnOnJobDelete(run: TraceRun): void {
  const { operation, resource, subresource, options } = run.request
  const isJob = resource.group === 'batch' && resource.version === 'v1' && resource.resource === 'jobs'
  if (run.denial !== null || operation !== 'DELETE' || !isJob || subresource !== '') return
  const { propagationPolicy, orphanDependents } = fieldsOf(options)
  if ((propagationPolicy ?? null) === null && (orphanDependents ?? null) === null)
    run.warn(orphanedPodsWarning)
}

function withGeneratedName(object: JsonObject, run: TraceRun): JsonObject {
  const metadata = fieldsOf(object.metadata)
  const prefix = stringOf(metadata.generateName)
  if (prefix === '' || stringOf(metadata.name) !== '') return object
  // The API server shortens the prefix so that the name fits in 63 characters.
  const name = `${prefix.slice(0, 58)}xxxxx`
  run.setGeneratedName(name)
  run.addAssumption(
    'The API server generates the last five characters of metadata.name. The trace shows them as xxxxx.',
  )
  return withMetadata(object, { name })
}

function withMetadata(object: JsonObject, fields: Readonly<Record<string, Json>>): JsonObject {
  return { ...object, metadata: { ...(fieldsOf(object.metadata) as JsonObject), ...fields } }
}
