import { expect, it } from 'vitest'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { filterAvailableActions, getStreamActions, hasLogs } from './streamActions.ts'

const entry = { label: 'prod', origin: 'kubeconfig', isReadOnly: false } as ContextEntry
const createRef = (group: string, resource: string): ObjectRef => ({
  resource: { group, version: 'v1', resource },
  namespace: 'shop',
  name: 'web',
})
const getActionIds = (group: string, resource: string, contextEntry: ContextEntry = entry) =>
  filterAvailableActions(getStreamActions('c', createRef(group, resource), contextEntry), contextEntry).map(
    ({ id }) => id,
  )

it.each([
  ['', 'pods', ['logs', 'shell', 'attach', 'debug', 'forward', 'files']],
  ['apps', 'deployments', ['logs', 'shell', 'forward']],
  ['batch', 'jobs', ['logs', 'shell']],
  ['', 'services', ['logs', 'forward']],
  ['', 'nodes', ['debug']],
  ['', 'configmaps', []],
  ['example.org', 'pods', []],
])('offers the supported actions for group %j, resource %j', (group, resource, expected) => {
  expect(getActionIds(group, resource)).toEqual(expected)
  expect(hasLogs({ group, version: 'v1', resource })).toBe((expected as string[]).includes('logs'))
})

it('offers only logs for snapshots and the sample cluster', () => {
  for (const origin of ['sample', 'snapshot'] as const)
    expect(getActionIds('', 'pods', { ...entry, origin })).toEqual(['logs'])
})

it('keeps actions visible in a read-only context and explains why they are disabled', () => {
  const readOnlyEntry = { ...entry, isReadOnly: true }
  const actions = getStreamActions('c', createRef('', 'pods'), readOnlyEntry)
  expect(filterAvailableActions(actions, readOnlyEntry)).toHaveLength(6)
  expect(actions.filter(({ disabledReason }) => disabledReason === null).map(({ id }) => id)).toEqual([
    'logs',
  ])
  expect(actions[1]?.disabledReason).toContain('prod is read-only')
})
