import { expect, it } from 'vitest'
import { type AdmissionQuery, defaultAdmissionQuery } from '#renderer/routing/index.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import { resolveRequest } from './resolveRequest.ts'

const resourceInfo = (group: string, version: string, resource: string, kind: string, namespaced = true) => ({
  group,
  version,
  resource,
  kind,
  namespaced,
  preferred: version === 'v1' || version === 'v2',
})
const discovery = {
  resources: [
    resourceInfo('', 'v1', 'pods', 'Pod'),
    resourceInfo('', 'v1', 'nodes', 'Node', false),
    resourceInfo('autoscaling', 'v1', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler'),
  ],
} as unknown as Discovery
const options = { discovery, defaultNamespace: 'shop' }
const pods = { group: '', version: 'v1', resource: 'pods' }
const nodes = { group: '', version: 'v1', resource: 'nodes' }
const resolve = (overrides: Partial<AdmissionQuery>) =>
  resolveRequest({ ...defaultAdmissionQuery, ...overrides }, options)
const fromYaml = (yaml: string) => ({ type: 'text' as const, text: yaml })

it.each<[string, Partial<AdmissionQuery>, object]>([
  ['defaults to the context namespace', { resource: pods }, { resource: pods, namespace: 'shop' }],
  ['uses the specified namespace', { resource: pods, namespace: 'billing' }, { namespace: 'billing' }],
  [
    'omits the namespace for a cluster-scoped kind',
    { resource: nodes, namespace: 'billing' },
    { namespace: '' },
  ],
  [
    'prefers the manifest over the selection',
    {
      resource: nodes,
      namespace: 'billing',
      name: 'x',
      object: fromYaml('apiVersion: v1\nkind: Pod\nmetadata:\n  namespace: staging\n'),
    },
    { resource: pods, namespace: 'staging', name: '' },
  ],
  [
    'uses the selection if the manifest is incomplete',
    { resource: pods, namespace: 'billing', object: fromYaml('spec:\n') },
    { resource: pods, namespace: 'billing' },
  ],
  ['falls back to a served version', { resource: { ...pods, version: 'v9' } }, { resource: pods }],
  [
    'passes an unserved kind through unchanged',
    { resource: { group: 'a.example', version: 'v1', resource: 'x' } },
    { resource: { group: 'a.example', version: 'v1', resource: 'x' } },
  ],
])('%s', (_, overrides, expected) => {
  expect(resolve(overrides)).toMatchObject({ type: 'complete', request: expected })
})

it.each<[Partial<AdmissionQuery>, string]>([
  [{}, 'kind'],
  [{ object: fromYaml(' \n') }, 'text'],
  [{ resource: pods, object: { type: 'stored' } }, 'name'],
])('reports the query %j as incomplete, with the missing field %j', (overrides, field) =>
  expect(resolve(overrides)).toEqual({ type: 'missing', field }),
)

it.each([
  ['kind: [', 'The object has no kind. Set apiVersion and kind in the YAML, or use the Kind menu.'],
  ['apiVersion: x.io/v1\nkind: Widget\n', 'The API server does not serve Widget in x.io/v1.'],
])('reports a missing or unserved kind in %j', (yaml, kindError) => {
  expect(resolve({ object: fromYaml(yaml) })).toMatchObject({ type: 'complete', kind: null, kindError })
})

it('waits for discovery', () => {
  expect(
    resolveRequest({ ...defaultAdmissionQuery, resource: pods }, { discovery: null, defaultNamespace: '' }),
  ).toEqual({
    type: 'missing',
    field: 'discovery',
  })
})
