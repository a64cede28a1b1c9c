import { expect, it } from 'vitest'
import { type ContextEntry, defaultSettings } from '#shared/ipc/index.ts'
import { getReadOnlyWarnings } from './readOnlyWarnings.ts'

const entry = (name: string, server: string, isReadOnly = false) =>
  ({ id: name, name, label: name, origin: 'kubeconfig', server, isReadOnly }) as ContextEntry

it.each([
  ['https://api.test', 'https://API.test.:443/', 1],
  ['https://localhost:6443', '127.0.0.1:6443', 1],
  ['https://api.test:6443', 'https://api.test:6444', 0],
  ['https://rancher.test/k8s/clusters/a', 'https://rancher.test/k8s/clusters/b', 0],
])('compares the servers %s and %s', (server, readOnlyServer, count) => {
  const contexts = [entry('admin', server), entry('prod', readOnlyServer, true)]
  expect(getReadOnlyWarnings('admin', contexts, defaultSettings)).toHaveLength(count)
  expect(getReadOnlyWarnings('prod', contexts, defaultSettings)).toEqual([])
})

it('names the read-only settings that match no context', () => {
  const settings = {
    ...defaultSettings,
    protectedContexts: ['prdo', 'live-*'],
    protectedIds: ['/moved#prod'],
  }
  const contexts = [entry('prod', 'a.test'), entry('live-1', 'b.test', true)]
  expect(getReadOnlyWarnings('prod', contexts, settings)).toEqual([
    expect.stringContaining('"/moved#prod"'),
    expect.stringContaining('"prdo"'),
  ])
})
