import { expect, it } from 'vitest'
import type { ContextEntry, SessionState, SourcePhase } from '#shared/ipc/index.ts'
import { formatStatusSummary, getContextListStatus } from './contextStatus.ts'

const entry = { id: 'eu', label: 'eu', server: 'https://eu.example', color: 3 } as ContextEntry
const forbiddenError = { kind: 'denied', message: 'No permission to list pods in all namespaces.' } as const
const createSession = (phase: SessionState['phase'], message?: string): SessionState => ({
  context: 'eu',
  phase,
  since: 0,
  ...(message === undefined ? {} : { reason: { kind: 'unreachable', message } }),
})
const stalePhase: SourcePhase = {
  phase: 'stale',
  since: 0,
  reason: { kind: 'unreachable', message: 'Connection reset.' },
  retryAt: null,
}

const getStatus = (
  sessionState: SessionState | null,
  phases: readonly SourcePhase[] = [],
  contextEntry: ContextEntry | null = entry,
) =>
  getContextListStatus({
    context: 'eu',
    entry: contextEntry,
    session: sessionState,
    statuses: phases.map(status => ({ context: 'eu', namespace: '', status })),
    plural: 'Pods',
  })

it.each([
  [
    'not open',
    null,
    [{ phase: 'waiting' }],
    'not open',
    'open',
    'Gatehouse is not connected to https://eu.example.',
  ],
  [
    'unreachable',
    createSession('unreachable', 'Connection refused.'),
    [],
    'unreachable',
    'retry',
    'Connection refused.',
  ],
  [
    'unreachable with stale rows',
    createSession('unreachable', 'Connection refused.'),
    [stalePhase],
    'unreachable',
    'retry',
    "Connection refused. This context's rows are out of date.",
  ],
  ['signed out', createSession('loginNeeded', 'Expired.'), [], 'login required', 'retry', 'Expired.'],
  ['still connecting', createSession('connecting'), [{ phase: 'waiting' }], 'connecting', null, ''],
  ['live', createSession('ready'), [{ phase: 'live' }], 'live', null, ''],
  [
    'disconnected',
    createSession('ready'),
    [stalePhase],
    'stale',
    'retry',
    "Connection reset. This context's rows are out of date.",
  ],
  [
    'partly forbidden',
    createSession('ready'),
    [{ phase: 'denied', error: forbiddenError, readableNamespaces: ['shop', 'billing'] }, { phase: 'live' }],
    'forbidden',
    null,
    'No permission to list pods in all namespaces. Showing only namespaces shop, billing.',
  ],
  [
    'not serving the kind',
    createSession('ready'),
    [{ phase: 'kindNotFound', error: forbiddenError }],
    'kind not served',
    null,
    'This cluster does not serve Pods.',
  ],
  [
    'still loading',
    createSession('ready'),
    [{ phase: 'loading', received: 500, total: 2000 }],
    'loading 500 of 2,000',
    null,
    '',
  ],
] as const)('describes a context that is %s', (_, sessionState, phases, state, action, detail) => {
  expect(getStatus(sessionState, phases as readonly SourcePhase[])).toMatchObject({ state, action, detail })
})

it('describes a context that was removed from the kubeconfig', () => {
  expect(getStatus(null, [], null)).toMatchObject({ state: 'context not found', action: null, name: 'eu' })
})

it('reports the API version if the context serves a different one', () => {
  const resource = { group: 'autoscaling', version: 'v1', resource: 'horizontalpodautoscalers' }
  expect(
    getContextListStatus({
      context: 'eu',
      entry,
      session: createSession('ready'),
      statuses: [{ context: 'eu', namespace: '', status: { phase: 'live' }, resource }],
      plural: 'HorizontalPodAutoscalers',
    }),
  ).toMatchObject({ state: 'live', detail: 'Using v1, the version that this cluster serves.' })
})

it('counts the live contexts in the summary', () => {
  const live = getStatus(createSession('ready'), [{ phase: 'live' }])
  expect(formatStatusSummary([live, live])).toBe('Live updates from all 2 contexts')
  expect(formatStatusSummary([live, getStatus(null)])).toBe('Live updates from 1 of 2 contexts')
})
