import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import type { CandidatePod } from './candidates.ts'
import { getForwardPhase } from './phase.ts'
import type { ForwardTarget } from './target.ts'
import type { PodWatchStatus } from './targetPods.ts'

const target = (kind: string, podSource: ForwardTarget['podSource']): ForwardTarget => ({
  ref: { resource: { group: '', version: 'v1', resource: 'x' }, namespace: 'shop', name: 'web' },
  kind,
  object: {} as KubeObject,
  podSource,
  service: null,
})
const deployment = target('Deployment', { type: 'selector', selector: 'app=web' })
const pod = { name: 'web-1' } as CandidatePod
const healthyWatch: PodWatchStatus = { state: 'synced' }
const reason = { kind: 'unreachable', message: 'connection lost' } as const

it.each([
  ['open when a Pod is ready', healthyWatch, pod, { phase: 'open' }],
  ['open with a reason while the watch is stale', { state: 'stale', reason }, pod, { phase: 'open', reason }],
  [
    'waiting while the watch is stale and no Pod is known',
    { state: 'stale', reason },
    null,
    { phase: 'waiting', reason },
  ],
  ['failed when the Pod watch fails', { state: 'failed', reason }, null, { phase: 'failed', reason }],
  ['starting before the first list', { state: 'loading' }, null, { phase: 'starting' }],
] as const)('a forward is %s', (_label, watchStatus, selectedPod, expected) => {
  expect(getForwardPhase(watchStatus, selectedPod, [], deployment)).toEqual(expected)
})

it.each([
  [deployment, [], 'Deployment shop/web has no Pods.'],
  [deployment, [pod], 'The Pod of Deployment shop/web is not ready.'],
  [deployment, [pod, pod, pod], 'None of the 3 Pods of Deployment shop/web is ready.'],
  [target('Pod', { type: 'pod', name: 'web' }), [], 'Pod shop/web was not found.'],
  [target('Pod', { type: 'pod', name: 'web' }), [pod], 'Pod shop/web is not running.'],
  [
    target('Service', { type: 'slices', service: 'web' }),
    [],
    /has no selector, and its EndpointSlices reference no Pods/,
  ],
])('explains why no Pod is ready (case %#)', (forwardTarget, candidates, message) => {
  const { phase, reason: waitReason } = getForwardPhase(healthyWatch, null, candidates, forwardTarget)
  expect(phase).toBe('waiting')
  expect(waitReason?.message).toMatch(message)
})
