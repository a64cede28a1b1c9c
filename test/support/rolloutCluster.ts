import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { guessResourceName, type KubeObject, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import type { Exemption } from '#shared/policy/rollout/types.ts'

const toInfo = ({ apiVersion, kind, metadata }: KubeObject): ResourceInfo => ({
  ...{
    ...parseApiVersion(apiVersion),
    kind,
    resource: guessResourceName(kind),
    namespaced: 'namespace' in metadata,
  },
  ...{ preferred: true, singular: '', shortNames: [], categories: [], verbs: [], subresources: [] },
})

export function sourceOf(objects: readonly KubeObject[], forbidden = ''): ClusterState {
  const served = [
    ...objects,
    { apiVersion: 'kyverno.io/v2', kind: 'PolicyException', metadata: { name: '', namespace: '' } },
  ]
  return {
    minor: 36,
    now: 0,
    schema: () => ({ state: 'none' }),
    authorize: () => undefined,
    webhookResponse: () => null,
    servedApis: { resources: served.map(toInfo), failedGroups: new Set() },
    objects: ({ kind }) =>
      kind === forbidden
        ? { state: 'unreadable', error: { kind: 'denied', message: 'Forbidden.' } }
        : { state: 'known', staleSince: null, items: objects.filter(object => object.kind === kind) },
  }
}

export function exemptionOf(workload: KubeObject, scope: Exemption['scope'] = 'workload'): Exemption {
  return { scope, workload, info: toInfo(workload), namespace: 'shop', reason: 'Ticket 42' }
}
