import { expect, it } from 'vitest'
import { type AdmissionQuestion, plainQuestion } from '#renderer/routing/index.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import { resolveRequest } from './resolveRequest.ts'

const info = (group: string, version: string, resource: string, kind: string, namespaced = true) => ({
  group,
  version,
  resource,
  kind,
  namespaced,
  preferred: version === 'v1' || version === 'v2',
})
const discovery = {
  resources: [
    info('', 'v1', 'pods', 'Pod'),
    info('', 'v1', 'nodes', 'Node', false),
    info('autoscaling', 'v1', 'horizontalpodautoscalers', 'HorizontalPodAutoscaler'),
  ],
} as unknown as Discovery
const place = { discovery, home: 'shop' }
const pods = { group: '', version: 'v1', resource: 'pods' }
const nodes = { group: '', version: 'v1', resource: 'nodes' }
const ask = (part: Partial<AdmissionQuestion>) => resolveRequest({ ...plainQuestion, ...part }, place)
const text = (yaml: string) => ({ type: 'text' as const, text: yaml })

it.each<[string, Partial<AdmissionQuestion>, object]>([
  ['defaults to the context namespace', { resource: pods }, { resource: pods, namespace: 'shop' }],
  ['uses the specified namespace', { resource: pods, namespace: 'till' }, { namespace: 'till' }],
  [
    'omits the namespace for a cluster-scoped kind',
    { resource: nodes, namespace: 'till' },
    { namespace: '' },
  ],
  [
    'prefers the manifest over the selection',
    {
      resource: nodes,
      namespace: 'till',
      name: 'x',
      object: text('apiVersion: v1\nkind: Pod\nmetadata:\n  namespace: mine\n'),
    },
    { resource: pods, namespace: 'mine', name: '' },
  ],
  [
    'uses the selection if the manifest is incomplete',
    { resource: pods, namespace: 'till', object: text('spec:\n') },
    { resource: pods, namespace: 'till' },
  ],
  ['falls back to a served version', { resource: { ...pods, version: 'v9' } }, { resource: pods }],
  [
    'passes an unserved kind through unchanged',
    { resource: { group: 'a.example', version: 'v1', resource: 'x' } },
    { resource: { group: 'a.example', version: 'v1', resource: 'x' } },
  ],
])('%s', (_, part, expected) => {
  expect(ask(part)).toMatchObject({ type: 'question', question: expected })
})

it.each<[Partial<AdmissionQuestion>, string]>([
  [{}, 'kind'],
  [{ object: text(' \n') }, 'text'],
  [{ resource: pods, object: { type: 'stored' } }, 'name'],
])('reports that %j is missing the %s', (part, what) => expect(ask(part)).toEqual({ type: 'missing', what }))

it.each([
  ['kind: [', 'The object has no kind. Set apiVersion and kind in the YAML, or use the Kind menu.'],
  ['apiVersion: x.io/v1\nkind: Nope\n', 'The API server does not serve Nope in x.io/v1.'],
])('reports the missing kind of %j', (yaml, lacksKind) => {
  expect(ask({ object: text(yaml) })).toMatchObject({ type: 'question', kind: null, lacksKind })
})

it('waits for discovery', () => {
  expect(resolveRequest({ ...plainQuestion, resource: pods }, { discovery: null, home: '' })).toEqual({
    type: 'missing',
    what: 'discovery',
  })
})
