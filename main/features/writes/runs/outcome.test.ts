import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'
import { digestAt, mayBeDone, outcomeOf } from './outcome.ts'

const ref = { resource: { group: '', version: 'v1', resource: 'pods' }, namespace: 'a', name: 'x' }
const request = (change: Partial<PlannedRequest> = {}): PlannedRequest => ({
  ...{ ref, kind: 'Pod', title: 't', dryRun: 'query', method: 'PATCH', path: '/api/v1/namespaces/a/pods/x' },
  query: { fieldManager: 'me' },
  ...change,
})
const pod = (resourceVersion: string, more: object = {}, uid = 'u'): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'Pod' },
  metadata: { name: 'x', uid, resourceVersion, ...more },
})
const by = (manager: string, time: string) => ({ managedFields: [{ manager, operation: 'Update', time }] })

it.each([
  ['an unchanged object', request(), pod('1'), pod('1'), 'notDone'],
  ['a newer entry by the same manager', request(), pod('1', by('me', '1')), pod('2', by('me', '2')), 'done'],
  [
    'a newer entry by another manager',
    request(),
    pod('1', by('other', '1')),
    pod('2', by('other', '2')),
    'unknown',
  ],
  ['a change without managedFields', request(), pod('1'), pod('2'), 'unknown'],
  ['a recreated object', request(), pod('1'), pod('2', {}, 'v'), 'unknown'],
  ['a deleted object', request(), pod('1'), null, 'unknown'],
  ['a create with no resulting object', request({ method: 'POST' }), null, null, 'notDone'],
  [
    'an object created by the same manager',
    request({ method: 'POST' }),
    null,
    pod('1', by('me', '1')),
    'done',
  ],
  [
    'an object created by another manager',
    request({ method: 'POST' }),
    null,
    pod('1', by('other', '1')),
    'notDone',
  ],
  ['a completed deletion', request({ method: 'DELETE' }), pod('1'), null, 'done'],
  ['a deletion that had no effect', request({ method: 'DELETE' }), pod('1'), pod('1'), 'notDone'],
  [
    'a deletion in progress',
    request({ method: 'DELETE' }),
    pod('1'),
    pod('2', { deletionTimestamp: 't' }),
    'done',
  ],
  [
    'an eviction',
    request({ method: 'POST', path: `/api/v1/namespaces/a/pods/x/eviction` }),
    pod('1'),
    null,
    'done',
  ],
] as const)('infers the outcome for %s', (_what, asked, before, now, state) => {
  expect(outcomeOf(asked, before, now, []).state).toBe(state)
})

it('treats rejected and unsent requests as not applied', () => {
  const message = 'm'
  expect(mayBeDone({ kind: 'unreachable', message, reason: 'ECONNREFUSED' })).toBe(false)
  expect(mayBeDone({ kind: 'unreachable', message, reason: 'ECONNRESET' })).toBe(true)
  expect(mayBeDone({ kind: 'conflict', message, status: 409 })).toBe(false)
  expect(mayBeDone({ kind: 'serverFault', message: 'timed out', status: 504 })).toBe(true)
  expect(mayBeDone({ kind: 'serverFault', message: 'failed calling webhook "x"', status: 500 })).toBe(false)
})

it.each([
  ['new', 'new', 'done'],
  ['new', 'old', 'notDone'],
  ['new', 'of a third', 'unknown'],
  [undefined, undefined, 'done'],
] as const)('falls back to field values: desired %s, actual %s', (wanted, there, state) => {
  const path = ['metadata', 'labels', 'a']
  const labelled = (version: string, a?: string) => pod(version, { ...by('me', '1'), labels: { a, version } })
  const before = labelled('1', 'old')
  const marks = [{ path, before: digestAt(before, path), after: digestAt(labelled('1', wanted), path) }]
  expect(outcomeOf(request(), before, labelled('3', there), marks).state).toBe(state)
  // A different write by the same manager does not confirm this one.
  expect(
    outcomeOf(request(), before, pod('3', { ...by('me', '2'), labels: { a: 'old' } }), marks).state,
  ).toBe('notDone')
})
