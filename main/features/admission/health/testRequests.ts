import { parse } from 'yaml'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { webhookMatches } from '#shared/admission/inventory/chains.ts'
import { selectorMatches } from '#shared/admission/model/selectors.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import { ignoreErrors } from '#shared/errors/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { starterManifest } from '#shared/kinds/index.ts'
import { apiVersionOf, type KubeObject, type ResourceInfo, toRef } from '#shared/kube/index.ts'
import { buildCreateQuery } from '../trace/request.ts'

const maxKinds = 4
const maxObjects = 3
const operations = ['CREATE', 'UPDATE', 'DELETE'] as const
/** For wildcard rules, these kinds are tried first. */
const preferredResources = ['pods', 'configmaps']

/** Generates requests that match a webhook's rules and selectors, from templates and existing objects. */
export async function* generateTestRequests(
  api: ApiClient,
  webhook: Webhook,
  signal: AbortSignal,
): AsyncGenerator<TraceQuery> {
  const list = async (info: ResourceInfo | null): Promise<readonly KubeObject[]> => {
    if (info === null || info.kind === 'Secret') return []
    return (await api.list(info, { limit: 500, signal }).catch(ignoreErrors()))?.items ?? []
  }
  const allNamespaces = await list(api.findKind('', 'Namespace'))
  const matchingNamespaces = allNamespaces.filter(
    ({ metadata }) =>
      !metadata.deletionTimestamp && selectorMatches(webhook.namespaceSelector, metadata.labels ?? {}),
  )
  const namespaces =
    allNamespaces.length > 0
      ? matchingNamespaces.map(item => item.metadata.name)
      : api.session.knownNamespaces()
  const namespace =
    api.session.knownNamespaces().find(name => namespaces.includes(name)) ?? namespaces[0] ?? 'default'
  const getMatchingOperations = (info: ResourceInfo): readonly TraceQuery['operation'][] =>
    operations.filter(
      operation =>
        info.verbs.includes(operation.toLowerCase()) &&
        webhookMatches(webhook, { ...info, operation, subresource: '' }),
    )
  const kinds = api.discovery
    .get()
    .resources.filter(info => getMatchingOperations(info).length > 0)
    .toSorted((a, b) => preferredResources.indexOf(b.resource) - preferredResources.indexOf(a.resource))
  for (const info of kinds.slice(0, maxKinds)) {
    const template = parse(starterManifest(info, namespace)) as KubeObject
    if (getMatchingOperations(info).includes('CREATE'))
      yield buildRequest(webhook, info, 'CREATE', template, namespace)
    const selectorScore = ({ metadata }: KubeObject): number =>
      Number(selectorMatches(webhook.objectSelector, metadata.labels ?? {}))
    const objects = (await list(info))
      .filter(({ metadata }) => !info.namespaced || namespaces.includes(metadata.namespace ?? ''))
      .toSorted((a, b) => selectorScore(b) - selectorScore(a))
    for (const object of objects.slice(0, maxObjects))
      for (const operation of getMatchingOperations(info))
        yield buildRequest(webhook, info, operation, object, object.metadata.namespace ?? '')
  }
}

function buildRequest(
  webhook: Webhook,
  info: ResourceInfo,
  operation: TraceQuery['operation'],
  object: KubeObject,
  namespace: string,
): TraceQuery {
  const { kind } = info
  const labels = { ...object.metadata.labels }
  const selectors = [webhook.objectSelector, ...(kind === 'Namespace' ? [webhook.namespaceSelector] : [])]
  for (const { key, operator, values } of selectors.flatMap(item => item.requirements))
    if (['=', 'In', 'Exists'].includes(operator)) labels[key] ??= values[0] ?? 'true'
  const { annotations } = object.metadata
  const metadata = {
    ...(operation === 'CREATE' ? { name: 'gatehouse-test', annotations } : object.metadata),
    labels,
  }
  const ref = toRef(info, info.namespaced ? namespace : '', metadata.name)
  const query = buildCreateQuery(ref, { ...object, apiVersion: apiVersionOf(info), kind, metadata })
  return { ...query, operation, ...(operation === 'DELETE' && { object: { type: 'stored' } }) }
}
