import { expect, it } from 'vitest'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import type { ContextEntry, KubeconfigFile, SessionState } from '#shared/ipc/index.ts'
import { findCommandTarget } from './commandTarget.ts'

const entry: ContextEntry = { ...sampleEntry, id: '/a#dev', name: 'dev', source: '/a', origin: 'kubeconfig' }
const findTarget = (from: KubeconfigFile['from'], contexts = [entry], sessions: SessionState[] = []) =>
  findCommandTarget(entry.id, {
    contexts,
    files: [{ path: '/a', from, contexts: 1 }],
    sessions,
    snapshots: [],
  })

it('leaves out the kubeconfig only for a unique name in the default file', () => {
  expect(findTarget('default')).toMatchObject({ name: 'dev', kubeconfigs: [] })
  for (const from of ['KUBECONFIG', 'added', 'pasted'] as const)
    expect(findTarget(from)).toMatchObject({ kubeconfigs: ['/a'] })
  expect(findTarget('default', [entry, { ...entry, id: '/b#dev' }])).toMatchObject({
    id: entry.id,
    kubeconfigs: ['/a'],
  })
})

it('has no target if the open context was removed, or now names another server', () => {
  const entryChange = { type: 'changed', parts: ['server'], since: 0 } as const
  expect(findTarget('default', [])).toBeNull()
  expect(
    findTarget('default', [entry], [{ context: entry.id, phase: 'ready', since: 0, entryChange }]),
  ).toBeNull()
})
