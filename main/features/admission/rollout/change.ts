import type { EngineObjects } from '#shared/admission/engines/model.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { appError } from '#shared/errors/index.ts'
import type { ExemptRequest, RolloutRequest } from '#shared/ipc/index.ts'
import { mainOwner } from '#shared/kinds/index.ts'
import { fieldsOf, findObject, type KubeObject, parseApiVersion } from '#shared/kube/index.ts'
import { isWorkloadKind, ownerDepth } from '#shared/policy/audit/owners.ts'
import { enforce } from '#shared/policy/rollout/guard.ts'
import { describeExemption, listAll } from '#shared/policy/rollout/objects.ts'
import { createRollout } from '#shared/policy/rollout/rollout.ts'
import type { Exemption, Rollout, RolloutChange } from '#shared/policy/rollout/types.ts'
import { pluralize } from '#shared/text/index.ts'
import { BatchDeadline } from '../audit/batchDeadline.ts'

/** Narrowing an exception blocks the main process, and CEL's cost budget limits only one binding and parameter. */
const exemptTimeoutMs = 5000
const policyGroupPattern = /(admissionregistration\.k8s\.io|kyverno\.io|gatekeeper\.sh)$/

export type TitledChange = RolloutChange & {
  readonly title: string
  /** A new object is committed to the source of the first of these that has one. */
  readonly related: readonly KubeObject[]
}

export function buildChange(request: RolloutRequest, cluster: ClusterState): TitledChange {
  const rollout = createRollout(request.policy, cluster)
  const result = buildRequested(request, rollout, cluster)
  for (const { before, after } of result.changes)
    if (before === null && after !== null) assertNameUnused(after, cluster)
  const related = result.changes.some(({ before }) => before === null)
    ? [...findPolicy(request, cluster), ...result.related]
    : []
  return { ...result, related, warnings: [...result.warnings, ...rollout.getWarnings(result.changes)] }
}

function findPolicy(
  { policy: { kind, namespace, name } }: RolloutRequest,
  source: EngineObjects,
): readonly KubeObject[] {
  return source.servedApis.resources
    .filter(info => info.kind === kind && policyGroupPattern.test(info.group))
    .slice(0, 1)
    .flatMap(info => {
      const lookup = findObject(source, info, namespace, name)
      return lookup.state === 'found' ? lookup.object : []
    })
}

/** A saved file would overwrite the other object, and the exceptions for a copy would apply to it. */
function assertNameUnused({ apiVersion, kind, metadata }: KubeObject, source: EngineObjects): void {
  const { namespace, name } = metadata
  const existing = listAll(source, parseApiVersion(apiVersion).group, kind, namespace)
  if (existing.some(item => item.metadata.name === name))
    throw appError(
      'invalid',
      `Cannot create ${kind} ${name}, because another object has that name. Select another action, or edit the YAML instead.`,
    )
}

function buildRequested(
  { policy, change }: RolloutRequest,
  rollout: Rollout,
  cluster: ClusterState,
): TitledChange {
  const name = rollout.names[0] ?? policy.name
  if (change.type === 'setAction') {
    const result =
      change.action === 'Deny'
        ? enforce(policy, cluster, null)
        : { changes: rollout.setAction('Warn'), warnings: [] }
    return { ...result, related: [], title: `Set ${name} to ${change.action}` }
  }
  if (change.type === 'denyIn') {
    const title = `Enforce ${name} in ${pluralize(change.namespaces.length, 'namespace')}`
    return { ...enforce(policy, cluster, change.namespaces), related: [], title }
  }
  const exemption = toExemption(change, cluster)
  const deadline = new BatchDeadline(exemptTimeoutMs)
  deadline.start()
  const limits = { isCanceled: (): boolean => deadline.isExpired, beforePolicy: deadline.beforePolicy }
  const result = rollout.exempt({ ...exemption, limits })
  // An interrupted validation counts as failed, so the exception would lift it.
  deadline.throwIfExpired()
  return {
    ...result,
    related: [exemption.workload],
    title: `Exempt ${describeExemption(exemption)} from ${name}`,
  }
}

/** Follows the controllers of Pods, ReplicaSets and Jobs, as the Violations table does. */
function toExemption({ manifest, object, ...request }: ExemptRequest, source: EngineObjects): Exemption {
  const { apiVersion, kind, name } = object
  // Older versions of Gatekeeper report no API version.
  const info = source.servedApis.resources.find(
    item => item.kind === kind && (apiVersion === '' || item.group === parseApiVersion(apiVersion).group),
  )
  if (info === undefined) throw appError('gone', `The cluster does not serve the kind ${kind}.`)
  const namespace = info.namespaced ? object.namespace : ''
  const lookup = manifest === undefined ? findObject(source, info, namespace, name) : null
  if (lookup !== null && lookup.state !== 'found') throw appError('gone', `Could not read ${kind} ${name}.`)
  const metadata = { ...fieldsOf(manifest?.metadata), name }
  const workload = lookup?.object ?? { ...manifest, apiVersion, kind, metadata }
  const owner = mainOwner(workload)
  if (owner?.isController && isWorkloadKind(owner.kind.kind) && ownerDepth(owner.kind) < ownerDepth(info)) {
    const parent = {
      apiVersion: `${owner.kind.group}/v1`,
      kind: owner.kind.kind,
      namespace,
      name: owner.name,
    }
    return toExemption({ ...request, object: parent }, source)
  }
  if ((request.scope === 'workload' ? name : namespace) === '')
    throw appError('invalid', `The ${kind} has no ${request.scope === 'workload' ? 'name' : 'namespace'}.`)
  return { ...request, workload, info, namespace }
}
