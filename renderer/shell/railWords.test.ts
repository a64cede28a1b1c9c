import { expect, it } from 'vitest'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import { tileWords } from './railWords.ts'

const entry = { id: 'eu', name: 'eu' } as ContextEntry
const dump = { ...entry, origin: 'snapshot' } as ContextEntry
const session = (phase: SessionState['phase']): SessionState => ({ context: 'eu', phase, since: 0 })

it.each([
  [null, entry, 'not open', null],
  [session('closed'), entry, 'not open', null],
  [session('connecting'), entry, 'connecting', null],
  [{ ...session('ready'), serverVersion: 'v1.36.3' }, entry, 'connected, v1.36.3', null],
  [session('loginNeeded'), entry, 'sign-in required', 'warning'],
  [session('unreachable'), entry, 'unreachable', 'bad'],
  [session('ready'), null, 'connected', 'warning'],
  [{ ...session('ready'), serverVersion: 'nodes v1.36.3' }, dump, 'snapshot', null],
  [session('unreachable'), dump, 'failed to load', 'bad'],
] as const)('returns the tile status for a session: %#', (from, of, state, badge) => {
  expect(tileWords(from, of)).toEqual({ state, badge })
})
