import { expect, test } from 'vitest'
import type { SourcePhase, SourceStatus } from '#shared/ipc/index.ts'
import { getStaleContexts } from './useContextDisplay.ts'

const error = { kind: 'unreachable', message: '' } as const
const source = (context: string, status: SourcePhase): SourceStatus => ({ context, namespace: '', status })

test('returns only the contexts with stale rows', () => {
  const sources = [
    source('live', { phase: 'live' }),
    source('stale', { phase: 'stale', since: 1, reason: error, retryAt: null }),
    source('stale', { phase: 'live' }),
    source('login', { phase: 'loginNeeded', error, since: 1 }),
    source('failed', { phase: 'failed', error }),
  ]
  expect(getStaleContexts(sources)).toEqual(['stale', 'login'])
})
