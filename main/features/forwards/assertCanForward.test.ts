import { expect, it } from 'vitest'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { assertCanForward } from './assertCanForward.ts'

const entry = (overrides: Partial<ContextEntry>): ContextEntry =>
  ({ id: 'c', name: 'prod', origin: 'kubeconfig', isReadOnly: false, ...overrides }) as ContextEntry

it.each([
  ['a read-only context', entry({ isReadOnly: true }), 'ProtectedContext', /prod is read-only/],
  [
    'a snapshot',
    entry({ origin: 'snapshot', name: 'backup.tgz' }),
    'NoCluster',
    /backup\.tgz is an offline snapshot/,
  ],
  ['the sample cluster', entry({ origin: 'sample' }), 'NoCluster', /Pods are simulated/],
])('rejects %s', (_label, contextEntry, reason, message) => {
  expect(() => assertCanForward(contextEntry, 'c')).toThrow(message)
  expect(() => assertCanForward(contextEntry, 'c')).toThrow(
    expect.objectContaining({ body: expect.objectContaining({ reason }) }),
  )
})

it('allows a writable cluster', () => expect(() => assertCanForward(entry({}), 'c')).not.toThrow())
