import { expect, it } from 'vitest'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { refuseForwards } from './refuse.ts'

const entry = (over: Partial<ContextEntry>): ContextEntry =>
  ({ id: 'c', name: 'prod', origin: 'kubeconfig', isProtected: false, ...over }) as ContextEntry

it.each([
  ['a read-only context', entry({ isProtected: true }), 'ProtectedContext', /prod is read-only/],
  [
    'a snapshot',
    entry({ origin: 'snapshot', name: 'dump.tgz' }),
    'NoCluster',
    /dump\.tgz is an offline snapshot/,
  ],
  ['the sample cluster', entry({ origin: 'sample' }), 'NoCluster', /Pods are simulated/],
])('rejects %s', (_rule, of, reason, message) => {
  expect(() => refuseForwards(of, 'c')).toThrow(message)
  expect(() => refuseForwards(of, 'c')).toThrow(
    expect.objectContaining({ body: expect.objectContaining({ reason }) }),
  )
})

it('allows a writable cluster', () => expect(() => refuseForwards(entry({}), 'c')).not.toThrow())
