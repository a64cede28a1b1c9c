import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { findServiceSlices, getServicePorts, getSliceEndpoints, matchesName } from './admission.ts'
import { policyBindingReferences, webhookReferences } from './configuration.ts'

const createObject = (fields: object): KubeObject => ({
  apiVersion: 'v1',
  kind: 'X',
  metadata: { name: 'x' },
  ...fields,
})
const serviceRef = { group: '', kind: 'Service', namespace: 'shop', name: 'hook' }

it('resolves a binding to a policy of the matching kind', () => {
  const spec = { policyName: 'p' }
  for (const kind of ['MutatingAdmissionPolicy', 'ValidatingAdmissionPolicy'])
    expect(policyBindingReferences(createObject({ kind: `${kind}Binding`, spec }))).toMatchObject([
      { kind: { kind }, name: 'p' },
    ])
  expect(policyBindingReferences(createObject({ spec: { policyName: 7 } }))).toEqual([])
})

it('resolves webhook Services', () => {
  const webhooks = [
    { name: 'a', clientConfig: { service: { namespace: 'shop', name: 'hook' } } },
    { name: 'b', clientConfig: { url: 'https://x.test' } },
    { name: 'c', clientConfig: { service: { namespace: 'shop', name: 'hook', port: 8443 } } },
    null,
  ]
  const reference = {
    relation: 'calls',
    kind: { group: '', kind: 'Service' },
    namespace: 'shop',
    name: 'hook',
  }
  expect(webhookReferences(createObject({ webhooks }))).toMatchObject([reference, reference])
})

describe('Services', () => {
  it.each([
    ['matches the same namespace and name', 'shop', 'hook', true],
    ['does not match another namespace', 'web', 'hook', false],
    ['does not match another name', 'shop', 'hook2', false],
  ])('%s', (_name, namespace, name, expected) => {
    expect(matchesName(createObject({ metadata: { namespace, name } }), serviceRef)).toBe(expected)
  })

  it('finds EndpointSlices by namespace and service-name label', () => {
    const slice = (namespace: string, serviceName: string) =>
      createObject({
        metadata: { name: 's', namespace, labels: { 'kubernetes.io/service-name': serviceName } },
      })
    const matching = slice('shop', 'hook')
    expect(
      findServiceSlices(serviceRef, [
        matching,
        slice('web', 'hook'),
        slice('shop', 'hook2'),
        createObject({}),
      ]),
    ).toEqual([matching])
  })

  it('defaults targetPort to the port', () => {
    const ports = [{ name: 'https', port: 443, targetPort: 'tls' }, { port: 80 }, null]
    expect(getServicePorts(createObject({ spec: { ports } }))).toEqual([
      { name: 'https', port: 443, targetPort: 'tls' },
      { name: '', port: 80, targetPort: '80' },
      { name: '', port: 0, targetPort: '0' },
    ])
  })
})

it('treats an endpoint without conditions as ready and reads its Pod from targetRef', () => {
  const endpoints = [
    { addresses: ['10.0.0.1'], targetRef: { kind: 'Pod', name: 'a' } },
    {
      addresses: ['10.0.0.2'],
      conditions: { ready: false, terminating: true },
      targetRef: { kind: 'Node', name: 'n' },
    },
    7,
  ]
  const parsed = getSliceEndpoints(createObject({ metadata: { name: 's', namespace: 'shop' }, endpoints }))
  expect(
    parsed.map(endpoint => [
      endpoint.isReady,
      endpoint.isTerminating,
      endpoint.pod?.namespace,
      endpoint.pod?.name,
    ]),
  ).toEqual([
    [true, false, 'shop', 'a'],
    [false, true, undefined, undefined],
    [true, false, undefined, undefined],
  ])
})
