import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Candidate } from './candidates.ts'
import { getForwardPhase } from './phase.ts'
import type { Target } from './target.ts'
import type { PodWatchStatus } from './targetPods.ts'

const target = (kind: string, pods: Target['pods']): Target => ({
  ref: { resource: { group: '', version: 'v1', resource: 'x' }, namespace: 'shop', name: 'web' },
  kind,
  object: {} as KubeObject,
  pods,
  service: null,
})
const deployment = target('Deployment', { type: 'selector', selector: 'app=web' })
const pod = { name: 'web-1' } as Candidate
const currentWatch: PodWatchStatus = { state: 'current' }
const reason = { kind: 'unreachable', message: 'connection lost' } as const

it.each([
  ['open when a Pod is ready', currentWatch, pod, { phase: 'open' }],
  ['open with a reason while the watch is stale', { state: 'stale', reason }, pod, { phase: 'open', reason }],
  [
    'waiting while the watch is stale and no Pod is known',
    { state: 'stale', reason },
    null,
    { phase: 'waiting', reason },
  ],
  ['failed when the Pod watch is lost', { state: 'lost', reason }, null, { phase: 'failed', reason }],
  ['starting before the first list', { state: 'reading' }, null, { phase: 'starting' }],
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
  const { phase, reason: waitReason } = getForwardPhase(currentWatch, null, candidates, forwardTarget)
  expect(phase).toBe('waiting')
  expect(waitReason?.message).toMatch(message)
})
