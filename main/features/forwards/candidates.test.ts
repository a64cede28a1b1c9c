import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { type CandidatePod, podToCandidate, selectPod, slicesToCandidates } from './candidates.ts'

const ports = [
  { name: 'http', containerPort: 8080 },
  { name: 'dns', containerPort: 53, protocol: 'UDP' },
]
function pod(overrides: { readonly metadata?: object; readonly status?: object } = {}): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web-1', namespace: 'shop', uid: 'u1', ...overrides.metadata },
    spec: { containers: [{ name: 'main', ports }] },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }], ...overrides.status },
  } as KubeObject
}
const service = (port: object, overrides: object = {}): KubeObject =>
  ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { ports: [port], ...overrides },
  }) as KubeObject
const defaults = { service: null, allowUnready: false }

describe('Pod selection', () => {
  const unready = { status: { conditions: [{ type: 'Ready', status: 'False' }] } }
  it.each([
    ['accepts a ready Pod', pod(), defaults, true],
    ['skips an unready Pod', pod(unready), defaults, false],
    ['accepts an unready Pod with allowUnready', pod(unready), { ...defaults, allowUnready: true }, true],
    [
      'skips a terminating Pod',
      pod({ metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }),
      defaults,
      false,
    ],
    [
      'skips a pending Pod',
      pod({ status: { phase: 'Pending' } }),
      { ...defaults, allowUnready: true },
      false,
    ],
  ])('%s', (_label, object, options, expected) => {
    expect(podToCandidate(object, options).isReady).toBe(expected)
  })

  const candidate = (uid: string, createdAt: number, isReady = true): CandidatePod => ({
    namespace: 'shop',
    name: uid,
    uid,
    isReady,
    isTerminated: false,
    createdAt,
    resolvePort: () => 1,
  })
  it.each([
    ['prefers the newest Pod', '', [], 'newer'],
    ['keeps the current Pod while it is ready', 'older', [], 'older'],
    ['skips an excluded Pod', 'newer', ['newer'], 'older'],
  ] as const)('%s', (_label, current, excluded, expected) => {
    const candidates = [candidate('older', 1), candidate('newer', 2)]
    expect(selectPod(candidates, current, new Set(excluded))?.uid).toBe(expected)
  })

  it('returns null if no Pod is ready', () => expect(selectPod([candidate('a', 1, false)], 'a')).toBeNull())
})

describe('Service port resolution', () => {
  it.each([
    ['uses a numeric targetPort', { port: 80, targetPort: 9090 }, {}, '80', 9090],
    ['resolves a named targetPort', { port: 80, targetPort: 'http' }, {}, '80', 8080],
    ['defaults to the Service port', { port: 80 }, {}, '80', 80],
    ['finds a Service port by name', { port: 80, name: 'web', targetPort: 9090 }, {}, 'web', 9090],
    ['returns null for an unknown targetPort name', { port: 80, targetPort: 'grpc' }, {}, '80', null],
    ['returns null for a UDP port', { port: 53, targetPort: 'dns' }, {}, '53', null],
    [
      'ignores targetPort for a headless Service',
      { port: 80, targetPort: 9090 },
      { clusterIP: 'None' },
      '80',
      80,
    ],
    ['returns null for an unknown Service port', { port: 80 }, {}, '81', null],
  ])('%s', (_label, port, overrides, requested, expected) => {
    const options = { service: service(port, overrides), allowUnready: false }
    expect(podToCandidate(pod(), options).resolvePort(requested)).toBe(expected)
  })
})

it('uses EndpointSlices for a Service without a selector', () => {
  const slice = {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 's', namespace: 'shop' },
    ports: [
      { name: 'web', port: 7070 },
      { name: 'other', port: 1 },
    ],
    endpoints: [
      { addresses: ['10.0.0.1'], targetRef: { kind: 'Pod', name: 'a', uid: 'ua' } },
      { addresses: ['10.0.0.2'], targetRef: { kind: 'Pod', name: 'b' }, conditions: { ready: false } },
      { addresses: ['192.0.2.1'] },
    ],
  } as unknown as KubeObject
  const candidates = slicesToCandidates([slice], service({ port: 80, name: 'web' }))
  expect(
    candidates.map(candidate => [
      candidate.name,
      candidate.uid,
      candidate.isReady,
      candidate.resolvePort('80'),
    ]),
  ).toEqual([
    ['a', 'ua', true, 7070],
    ['b', 'shop/b', false, 7070],
  ])
})
