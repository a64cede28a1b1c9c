/** Names the webhooks, conversion webhooks and APIServices behind the Service ports that a change closes. */
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Sources } from '#main/cluster/live/index.ts'
import { createBreak, toImpactObject } from '#main/features/writes/effects.ts'
import type { Break, BreakOrigin } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import {
  at,
  itemsOf,
  type KubeObject,
  listAt,
  numberAt,
  type SourceLoadState,
  textAt,
  toStrictLoadState,
} from '#shared/kube/index.ts'
import { type NetworkRef, refId, refOf } from '#shared/network/refs.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { IsolatedPort } from './isolatedPorts.ts'

/** A call from the API server to a Service. */
interface ServiceCall {
  readonly caller: NetworkRef
  readonly label: string
  readonly service: unknown
  readonly outcome: string
  readonly blocksRequests: boolean
}

const callerKinds = [
  { group: 'admissionregistration.k8s.io', kind: 'ValidatingWebhookConfiguration', list: listWebhookCalls },
  { group: 'admissionregistration.k8s.io', kind: 'MutatingWebhookConfiguration', list: listWebhookCalls },
  { group: 'apiextensions.k8s.io', kind: 'CustomResourceDefinition', list: listConversionCalls },
  { group: 'apiregistration.k8s.io', kind: 'APIService', list: listApiCalls },
] as const

function listWebhookCalls(configuration: KubeObject): readonly ServiceCall[] {
  return listAt(configuration, 'webhooks')
    .filter(webhook => listAt(webhook, 'rules').length > 0)
    .map(webhook => {
      const blocksRequests = at(webhook, 'failurePolicy') !== 'Ignore'
      return {
        caller: refOf(configuration),
        label: `webhook ${textAt(webhook, 'name')}`,
        service: at(webhook, 'clientConfig', 'service'),
        outcome: blocksRequests
          ? 'Matching requests fail'
          : 'Matching requests wait for the timeout, then skip the webhook',
        blocksRequests,
      }
    })
}

function listConversionCalls(crd: KubeObject): readonly ServiceCall[] {
  if (listAt(crd, 'spec', 'versions').length < 2) return []
  const service = at(crd, 'spec', 'conversion', 'webhook', 'clientConfig', 'service')
  const label = `the conversion webhook of ${crd.metadata.name}`
  return [
    {
      caller: refOf(crd),
      label,
      service,
      outcome: 'Requests that need conversion fail',
      blocksRequests: true,
    },
  ]
}

function listApiCalls(apiService: KubeObject): readonly ServiceCall[] {
  const label = `APIService ${apiService.metadata.name}`
  const service = at(apiService, 'spec', 'service')
  return [
    {
      caller: refOf(apiService),
      label,
      service,
      outcome: 'The API becomes unavailable',
      blocksRequests: true,
    },
  ]
}

/** @param sources the cluster after the plan */
export function findCutOffCalls(
  api: ApiClient,
  sources: Sources,
  ports: readonly IsolatedPort[],
  changes: readonly ObjectChange[],
): { readonly breaks: readonly Break[]; readonly loadStates: readonly SourceLoadState[] } {
  const lists = callerKinds
    .map(entry => ({ ...entry, result: sources.readKind(entry.group, entry.kind) }))
    .filter(({ result }) => result.state !== 'notServed')
  const breaks = lists
    .flatMap(({ list, result }) => itemsOf(result).flatMap(list))
    .flatMap(call => {
      const isolated = ports.find(
        ({ service, port }) =>
          service.namespace === at(call.service, 'namespace') &&
          service.name === at(call.service, 'name') &&
          port === (numberAt(call.service, 'port') ?? 443),
      )
      return isolated === undefined ? [] : toBreak(api, call, isolated, findOrigin(api, isolated, changes))
    })
  return { breaks, loadStates: lists.map(({ kind, result }) => toStrictLoadState(kind, result)) }
}

function toLink(api: ApiClient, ref: NetworkRef): LinkedObject {
  return {
    kind: ref.kind,
    namespace: ref.namespace,
    name: ref.name,
    ref: toImpactObject(api, ref)?.ref ?? null,
  }
}

/** If the denying policy is unchanged, another policy in the namespace has stopped allowing the port. */
function findOrigin(
  api: ApiClient,
  { policy, service }: IsolatedPort,
  changes: readonly ObjectChange[],
): BreakOrigin | null {
  const candidates = changes.flatMap(({ before, after }) => {
    const object = after ?? before
    return object === null
      ? []
      : { ref: refOf(object), summary: after ? (before ? 'spec changed' : 'Created') : 'Deleted' }
  })
  const nearby = candidates.filter(({ ref }) => ref.namespace === service.namespace)
  const match =
    candidates.find(({ ref }) => refId(ref) === refId(policy)) ??
    (nearby.length === 1 ? nearby[0] : undefined)
  return match ? { object: toLink(api, match.ref), path: ['spec'], summary: match.summary } : null
}

function toBreak(
  api: ApiClient,
  call: ServiceCall,
  { policy, service, ports }: IsolatedPort,
  origin: BreakOrigin | null,
): Break {
  const { caller, label, outcome, blocksRequests } = call
  return createBreak({
    id: `network ${refId(caller)} ${label}`,
    code: 'networkPolicy',
    when: 'now',
    title: `${policy.kind} ${policy.name} blocks ${label}`,
    detail: `No rule allows ${ports} on the Pods of Service ${service.namespace}/${service.name}. ${outcome}.`,
    suggestedFix: `Allow ingress from the API server on ${ports}.`,
    responsibleObject: toLink(api, policy),
    affected: [toLink(api, caller)],
    blocksRequests,
    origin,
    steps: [
      { object: toLink(api, policy), status: `Denies ${ports}` },
      { object: toLink(api, service), status: 'Unreachable' },
      { object: toLink(api, caller), status: outcome },
    ],
  })
}
