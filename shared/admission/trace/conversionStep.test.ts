import { expect, it } from 'vitest'
import { createClusterState, createRequest, namespaceNamed } from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const readyServiceObjects = [
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'convert', namespace: 'ops' },
    spec: { ports: [{ port: 443 }] },
  },
  {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 'convert-1', namespace: 'ops', labels: { 'kubernetes.io/service-name': 'convert' } },
    endpoints: [{ addresses: ['10.0.0.1'], conditions: { ready: true } }],
  },
]
const serviceClientConfig = { service: { namespace: 'ops', name: 'convert' } }

function traceV2Create(storageVersion: string, clientConfig: object) {
  const schema = { openAPIV3Schema: { type: 'object' } }
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'things.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Thing', plural: 'things' },
      versions: ['v1', 'v2'].map(name => ({ name, served: true, storage: name === storageVersion, schema })),
      conversion: { strategy: 'Webhook', webhook: { clientConfig } },
    },
  }
  const request = createRequest({
    resource: { group: 'example.com', version: 'v2', resource: 'things' },
    kind: { group: 'example.com', version: 'v2', kind: 'Thing' },
    object: { apiVersion: 'example.com/v2', kind: 'Thing', metadata: { name: 'a', namespace: 'shop' } },
  })
  const { verdict, steps } = traceRequest(
    request,
    createClusterState({ objects: [namespaceNamed('shop'), crd, ...readyServiceObjects] }),
  )
  return { verdict, steps: steps.filter(({ kind }) => kind === 'ConversionWebhook') }
}

it.each([
  ['a ready Service', serviceClientConfig],
  ['a URL', { url: 'https://convert.example.com/' }],
])('returns an unknown verdict if the request needs a conversion webhook at %s', (_name, clientConfig) => {
  expect(traceV2Create('v1', clientConfig)).toMatchObject({
    verdict: 'unknown',
    steps: [{ name: 'things.example.com', outcome: 'called', certainty: 'unknown' }],
  })
})

it('skips conversion for a request in the storage version', () => {
  expect(traceV2Create('v2', serviceClientConfig)).toEqual({ verdict: 'allowed', steps: [] })
})
