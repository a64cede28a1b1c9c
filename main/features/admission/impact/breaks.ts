import type { Break } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { apiVersionOf, type KubeObject, pluralOf, type ResourceInfo, toRef } from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import { type DeniedUpdates, findPolicyResource } from '#shared/policy/audit/deniedUpdates.ts'
import { formatSource } from '#shared/policy/audit/impact.ts'
import { beforeAndAfter } from '#shared/policy/audit/parameters.ts'
import type { AuditFinding } from '#shared/policy/audit/types.ts'
import { pluralize } from '#shared/text/index.ts'

/** @param changes the planned changes that affect admission */
export function toUpdateBreak(
  { info, finding, examples, namespaces, count }: DeniedUpdates,
  changes: readonly ObjectChange[],
  resources: readonly ResourceInfo[],
): Break {
  const source = formatSource(finding)
  const policyInfo = findPolicyResource(finding, resources)
  const namespace = policyInfo?.namespaced ? finding.object.namespace : ''
  const name = finding.policy.replace(/^.*\//, '')
  const policy: LinkedObject = {
    kind: finding.kind,
    namespace,
    name,
    ref: policyInfo ? toRef(policyInfo, namespace, name) : null,
  }
  const subject =
    count === 1 ? `${info.kind} ${finding.object.name}` : pluralize(count, info.kind, pluralOf(info))
  return {
    id: `update|${source}|${info.group}/${info.kind}`,
    code: 'policy',
    state: 'degraded',
    when: 'later',
    title: `${subject} cannot be updated`,
    detail: `${source} denies the next update: ${finding.message}`,
    responsibleObject: policy,
    since: 0,
    affected: examples,
    affectedCount: count,
    podCount: 0,
    chain: [policy],
    blocksRequests: false,
    namespaces: namespaces.toSorted(),
    evidence: [],
    suggestedFix: 'Correct the objects first, or exempt them from the policy.',
    finding: '',
    origin: findOrigin(finding, changes, resources),
    steps: [
      { object: policy, status: 'Denies updates' },
      ...examples.slice(0, 1).map(object => ({ object, status: 'Next update is denied' })),
    ],
  }
}

function findOrigin(
  finding: AuditFinding,
  changes: readonly ObjectChange[],
  resources: readonly ResourceInfo[],
): Break['origin'] {
  const findChange = (matches: (object: KubeObject) => boolean): ObjectChange | undefined =>
    changes.find(item => beforeAndAfter(item).some(matches))
  const change =
    findChange(({ kind, metadata }) => kind === finding.kind && metadata.name === finding.policy) ??
    findChange(({ metadata }) => metadata.name === finding.binding) ??
    findChange(
      ({ metadata: { name, namespace } }) => finding.param === (namespace ? `${namespace}/${name}` : name),
    ) ??
    findChange(() => changes.length === 1)
  const changed = change?.after ?? change?.before
  if (!change || !changed) return null
  const {
    apiVersion,
    kind,
    metadata: { name, namespace = '' },
  } = changed
  const info = resources.find(item => item.kind === kind && apiVersionOf(item) === apiVersion)
  return {
    object: { kind, namespace, name, ref: info ? toRef(info, namespace, name) : null },
    path: [],
    summary: change.before === null ? 'Created' : change.after === null ? 'Deleted' : 'Changed',
  }
}
