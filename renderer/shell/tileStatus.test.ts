import { expect, it } from 'vitest'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import { getTileStatus } from './tileStatus.ts'

const entry = { id: 'eu', name: 'eu' } as ContextEntry
const snapshotEntry = { ...entry, origin: 'snapshot' } as ContextEntry
const session = (phase: SessionState['phase']): SessionState => ({ context: 'eu', phase, since: 0 })

it.each([
  ['a context without a session', null, entry, 'not open', null],
  ['a closed session', session('closed'), entry, 'not open', null],
  ['a connecting session', session('connecting'), entry, 'connecting', null],
  [
    'a connected session',
    { ...session('ready'), serverVersion: 'v1.36.3' },
    entry,
    'connected, v1.36.3',
    null,
  ],
  ['a session that needs a sign-in', session('loginNeeded'), entry, 'sign-in required', 'warning'],
  ['an unreachable cluster', session('unreachable'), entry, 'unreachable', 'bad'],
  ['a context that was removed from the kubeconfig', session('ready'), null, 'connected', 'warning'],
  [
    'a loaded snapshot',
    { ...session('ready'), serverVersion: 'nodes v1.36.3' },
    snapshotEntry,
    'snapshot',
    null,
  ],
  ['a snapshot that failed to load', session('unreachable'), snapshotEntry, 'failed to load', 'bad'],
] as const)('returns the status text and badge for %s', (_name, sessionState, contextEntry, label, badge) => {
  expect(getTileStatus(sessionState, contextEntry)).toEqual({ label, badge })
})
