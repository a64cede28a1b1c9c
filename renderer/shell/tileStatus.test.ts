import { expect, it } from 'vitest'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import { getTileStatus } from './tileStatus.ts'

const entry = { id: 'eu', name: 'eu' } as ContextEntry
const snapshot = { ...entry, origin: 'snapshot' } as ContextEntry
const session = (phase: SessionState['phase']): SessionState => ({ context: 'eu', phase, since: 0 })

it.each([
  [null, entry, 'not open', null],
  [session('closed'), entry, 'not open', null],
  [session('connecting'), entry, 'connecting', null],
  [{ ...session('ready'), serverVersion: 'v1.36.3' }, entry, 'connected, v1.36.3', null],
  [session('loginNeeded'), entry, 'sign-in required', 'warning'],
  [session('unreachable'), entry, 'unreachable', 'bad'],
  [session('ready'), null, 'connected', 'warning'],
  [{ ...session('ready'), serverVersion: 'nodes v1.36.3' }, snapshot, 'snapshot', null],
  [session('unreachable'), snapshot, 'failed to load', 'bad'],
] as const)('returns the tile status for a session: %#', (sessionState, contextEntry, state, badge) => {
  expect(getTileStatus(sessionState, contextEntry)).toEqual({ state, badge })
})
