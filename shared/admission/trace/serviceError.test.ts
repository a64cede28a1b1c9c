import { describe, expect, it } from 'vitest'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import {
  createClusterState,
  createRequest,
  namespaceNamed,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const service = (spec: object = { ports: [{ port: 443 }] }): KubeObject =>
  ({ apiVersion: 'v1', kind: 'Service', metadata: { name: 's', namespace: 'ops' }, spec }) as KubeObject
const endpointSlice = (ready: boolean): KubeObject =>
  ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 's-1', namespace: 'ops', labels: { 'kubernetes.io/service-name': 's' } },
    endpoints: [{ addresses: ['10.0.0.1'], conditions: { ready } }],
  }) as KubeObject
const forbiddenError = { kind: 'denied' as const, message: 'forbidden' }

interface Scenario {
  readonly objects: readonly KubeObject[]
  readonly lists?: Readonly<Record<string, ObjectListState>>
  readonly webhookOverrides?: object
}

function trace({ objects, lists = {}, webhookOverrides = {} }: Scenario): Trace {
  const webhook = {
    clientConfig: { service: { namespace: 'ops', name: 's', path: '/v' } },
    ...webhookOverrides,
  }
  const allObjects = [namespaceNamed('shop'), webhooks('Validating', 'w', webhook), ...objects]
  return traceRequest(createRequest(), createClusterState({ objects: allObjects, lists }))
}
const findWebhookStep = (result: Trace) => result.steps.find(({ webhook }) => webhook !== undefined)

describe('a webhook backed by a Service', () => {
  it.each<[string, readonly KubeObject[], string]>([
    ['that does not exist', [], 'service "s" not found'],
    ['without the port', [service({ ports: [{ port: 8443 }] })], 'no service port 443 found for service "s"'],
    ['without EndpointSlices', [service()], 'no endpoints available for service "s"'],
    ['without a ready endpoint', [service(), endpointSlice(false)], 'no endpoints available for service "s"'],
  ])('predicts a failure for a Service %s', (_name, objects, detail) => {
    const result = trace({ objects })
    const message = `failed calling webhook "h0.w.example.com": failed to call webhook: Post "https://s.ops.svc:443/v?timeout=10s": ${detail}`
    expect(findWebhookStep(result)).toMatchObject({
      outcome: 'denied',
      certainty: 'predicted',
      reason: message,
    })
    expect(result).toMatchObject({ verdict: 'denied', status: { code: 500 } })
    expect(result.assumptions.join(' ')).toMatch(/fail while Service ops\/s /)
  })

  it('predicts an ignored failure under failurePolicy Ignore', () => {
    const result = trace({ objects: [service()], webhookOverrides: { failurePolicy: 'Ignore' } })
    expect(findWebhookStep(result)).toMatchObject({ outcome: 'error', certainty: 'predicted' })
    expect(result.verdict).toBe('allowed')
  })

  it.each<[string, Scenario]>([
    ['an endpoint is ready', { objects: [service(), endpointSlice(true)] }],
    [
      'the Service is an ExternalName',
      { objects: [service({ type: 'ExternalName', externalName: 'x.example.com', ports: [{ port: 443 }] })] },
    ],
    [
      'EndpointSlices are unreadable',
      { objects: [service()], lists: { EndpointSlice: { state: 'unreadable', error: forbiddenError } } },
    ],
    ['EndpointSlices are loading', { objects: [service()], lists: { EndpointSlice: { state: 'loading' } } }],
    [
      'EndpointSlices are not served',
      { objects: [service()], lists: { EndpointSlice: { state: 'notServed' } } },
    ],
    [
      'EndpointSlices are partially loaded',
      {
        objects: [service()],
        lists: {
          EndpointSlice: { state: 'known', items: [], staleSince: null, partialError: forbiddenError },
        },
      },
    ],
    [
      'Services are unreadable',
      { objects: [], lists: { Service: { state: 'unreadable', error: forbiddenError } } },
    ],
  ])('has an unknown result if %s', (_name, scenario) => {
    const result = trace(scenario)
    expect(findWebhookStep(result)).toMatchObject({ outcome: 'called', certainty: 'unknown' })
    expect(result.gaps).toEqual([])
  })
})
