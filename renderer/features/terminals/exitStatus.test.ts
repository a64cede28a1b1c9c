import { expect, it } from 'vitest'
import type { Terminal } from '#shared/ipc/index.ts'
import { canReconnect, describeExit } from './exitStatus.ts'

const terminal: Terminal = {
  id: '1',
  context: 'c',
  kind: 'shell',
  namespace: 'shop',
  pod: 'web-0',
  container: 'web',
  node: '',
  command: ['sh'],
  isTty: true,
  phase: 'open',
  canReopen: true,
}

it('returns null while the terminal is running', () => {
  expect(describeExit(terminal)).toBeNull()
  expect(describeExit({ ...terminal, phase: 'connecting' })).toBeNull()
})

it.each([
  [0, 'good', ''],
  [1, 'warning', ''],
  [127, 'warning', 'The command was not found.'],
  [
    137,
    'warning',
    'Killed (SIGKILL). The process ran out of memory, the Pod was deleted, or the process was killed manually.',
  ],
  [139, 'warning', 'Terminated by signal 11.'],
  [255, 'warning', ''],
])('describes exit code %i', (exitCode, tone, detail) => {
  expect(describeExit({ ...terminal, phase: 'ended', exitCode })).toEqual({
    tone,
    title: `Exited with code ${exitCode}.`,
    detail,
  })
})

it('distinguishes a lost connection from an exit with an unknown code', () => {
  expect(describeExit({ ...terminal, phase: 'lost' })?.detail).toBe('The process may still be running.')
  expect(describeExit({ ...terminal, phase: 'ended' })?.title).toContain('unknown code')
})

it('reports a terminal closed by read-only mode and disallows reconnecting', () => {
  const reason = {
    kind: 'invalid',
    reason: 'ProtectedContext',
    message: 'The context is now read-only.',
  } as const
  const closedTerminal = { ...terminal, phase: 'lost', canReopen: true, reason } as const
  expect(describeExit(closedTerminal)?.title).toBe('Gatehouse closed the terminal.')
  expect(canReconnect(closedTerminal)).toBe(false)
  expect(canReconnect({ ...closedTerminal, reason: { kind: 'unreachable', message: 'x' } })).toBe(true)
})
