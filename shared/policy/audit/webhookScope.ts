import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import {
  at,
  fieldsOf,
  getListError,
  isSet,
  itemsOf,
  type KubeObject,
  listAt,
  textAt,
} from '#shared/kube/index.ts'
import { admissionKindQuery } from '#shared/policy/audit/clusterState.ts'

const scopeFields = ['rules', 'namespaceSelector', 'objectSelector', 'matchConditions']

const mutatorKinds = [
  'MutatingWebhookConfiguration',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
]

/** A kind that can change new objects, and that could not be listed. */
export function findUnreadableMutators(cluster: ClusterState): string | undefined {
  return mutatorKinds.find(kind => getListError(cluster.objects(admissionKindQuery(kind))) !== null)
}

/**
 * The latest time at which a mutating webhook may have begun to match requests in a namespace, in milliseconds.
 * A rotated CA bundle or an unrelated label does not count, if another field manager wrote it.
 */
export function getScopeChangeTime(webhook: Webhook, namespace: string, cluster: ClusterState): number {
  const configuration = itemsOf(cluster.objects(admissionKindQuery('MutatingWebhookConfiguration'))).find(
    ({ metadata }) => metadata.name === webhook.configuration,
  )
  const [namespaceObject] = itemsOf(
    cluster.objects({ group: '', version: 'v1', kind: 'Namespace', namespace: '', name: namespace }),
  )
  const selector = at(listAt(configuration, 'webhooks')[webhook.index], 'namespaceSelector')
  const labelKeys = [
    ...Object.keys(fieldsOf(at(selector, 'matchLabels'))),
    ...listAt(selector, 'matchExpressions').map(expression => textAt(expression, 'key')),
  ].filter(key => key !== 'kubernetes.io/metadata.name')
  const webhookKey = `k:${JSON.stringify({ name: webhook.name })}`
  return Math.max(
    Date.parse(textAt(configuration, 'metadata', 'creationTimestamp')) || 0,
    ...getWriteTimes(configuration, ['f:webhooks', webhookKey], scopeFields),
    ...getWriteTimes(namespaceObject, ['f:metadata', 'f:labels'], labelKeys),
  )
}

function getWriteTimes(
  object: KubeObject | undefined,
  parent: readonly string[],
  fields: readonly string[],
): readonly number[] {
  return listAt(object, 'metadata', 'managedFields')
    .filter(entry => fields.some(field => isSet(entry, 'fieldsV1', ...parent, `f:${field}`)))
    .map(entry => Date.parse(textAt(entry, 'time')) || 0)
}
