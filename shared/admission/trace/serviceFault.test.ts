import { describe, expect, it } from 'vitest'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { Known, KubeObject } from '#shared/kube/index.ts'
import { namespaceNamed, requestOf, webhooks, worldOf } from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const service = (spec: object = { ports: [{ port: 443 }] }): KubeObject =>
  ({ apiVersion: 'v1', kind: 'Service', metadata: { name: 's', namespace: 'ops' }, spec }) as KubeObject
const slice = (ready: boolean): KubeObject =>
  ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 's-1', namespace: 'ops', labels: { 'kubernetes.io/service-name': 's' } },
    endpoints: [{ addresses: ['10.0.0.1'], conditions: { ready } }],
  }) as KubeObject
const error = { kind: 'denied' as const, message: 'no' }

interface Given {
  readonly objects: readonly KubeObject[]
  readonly known?: Readonly<Record<string, Known>>
  readonly hook?: object
}

function trace({ objects, known = {}, hook = {} }: Given): Trace {
  const client = { clientConfig: { service: { namespace: 'ops', name: 's', path: '/v' } }, ...hook }
  const all = [namespaceNamed('shop'), webhooks('Validating', 'w', client), ...objects]
  return traceRequest(requestOf(), worldOf({ objects: all, known }))
}
const stepOf = (told: Trace) => told.steps.find(({ webhook }) => webhook !== undefined)

describe('a webhook backed by a Service', () => {
  it.each<[string, readonly KubeObject[], string]>([
    ['that does not exist', [], 'service "s" not found'],
    ['without the port', [service({ ports: [{ port: 8443 }] })], 'no service port 443 found for service "s"'],
    ['without slices', [service()], 'no endpoints available for service "s"'],
    ['without a ready endpoint', [service(), slice(false)], 'no endpoints available for service "s"'],
  ])('predicts a failure for a Service %s', (_name, objects, why) => {
    const told = trace({ objects })
    const text = `failed calling webhook "h0.w.example.com": failed to call webhook: Post "https://s.ops.svc:443/v?timeout=10s": ${why}`
    expect(stepOf(told)).toMatchObject({ outcome: 'denied', certainty: 'predicted', reason: text })
    expect(told).toMatchObject({ verdict: 'denied', status: { code: 500 } })
    expect(told.assumptions.join(' ')).toMatch(/fail while Service ops\/s /)
  })

  it('predicts an ignored failure under failurePolicy Ignore', () => {
    const told = trace({ objects: [service()], hook: { failurePolicy: 'Ignore' } })
    expect(stepOf(told)).toMatchObject({ outcome: 'error', certainty: 'predicted' })
    expect(told.verdict).toBe('allowed')
  })

  it.each<[string, Given]>([
    ['an endpoint is ready', { objects: [service(), slice(true)] }],
    [
      'the Service is an ExternalName',
      { objects: [service({ type: 'ExternalName', externalName: 'x.example.com', ports: [{ port: 443 }] })] },
    ],
    [
      'slices are unreadable',
      { objects: [service()], known: { EndpointSlice: { state: 'unreadable', error } } },
    ],
    ['slices are loading', { objects: [service()], known: { EndpointSlice: { state: 'loading' } } }],
    ['slices are not served', { objects: [service()], known: { EndpointSlice: { state: 'notServed' } } }],
    [
      'slices are partially loaded',
      {
        objects: [service()],
        known: { EndpointSlice: { state: 'known', items: [], staleSince: null, partial: error } },
      },
    ],
    ['Services are unreadable', { objects: [], known: { Service: { state: 'unreadable', error } } }],
  ])('is unknown if %s', (_name, given) => {
    const told = trace(given)
    expect(stepOf(told)).toMatchObject({ outcome: 'called', certainty: 'unknown' })
    expect(told.gaps).toEqual([])
  })
})
