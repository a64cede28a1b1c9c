import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'
import { digestAt, inferOutcome, isOutcomeUnknown } from './outcome.ts'

const ref = { resource: { group: '', version: 'v1', resource: 'pods' }, namespace: 'a', name: 'x' }
const request = (overrides: Partial<PlannedRequest> = {}): PlannedRequest => ({
  ...{ ref, kind: 'Pod', title: 't', dryRun: 'query', method: 'PATCH', path: '/api/v1/namespaces/a/pods/x' },
  query: { fieldManager: 'me' },
  ...overrides,
})
const pod = (resourceVersion: string, metadata: object = {}, uid = 'u'): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'Pod' },
  metadata: { name: 'x', uid, resourceVersion, ...metadata },
})
const managedBy = (manager: string, time: string) => ({
  managedFields: [{ manager, operation: 'Update', time }],
})

it.each([
  ['an unchanged object', request(), pod('1'), pod('1'), 'notApplied'],
  [
    'a newer entry by the same manager',
    request(),
    pod('1', managedBy('me', '1')),
    pod('2', managedBy('me', '2')),
    'applied',
  ],
  [
    'a newer entry by another manager',
    request(),
    pod('1', managedBy('other', '1')),
    pod('2', managedBy('other', '2')),
    'unknown',
  ],
  ['a change without managedFields', request(), pod('1'), pod('2'), 'unknown'],
  ['a recreated object', request(), pod('1'), pod('2', {}, 'v'), 'unknown'],
  ['a deleted object', request(), pod('1'), null, 'unknown'],
  ['a create with no resulting object', request({ method: 'POST' }), null, null, 'notApplied'],
  [
    'an object created by the same manager',
    request({ method: 'POST' }),
    null,
    pod('1', managedBy('me', '1')),
    'applied',
  ],
  [
    'an object created by another manager',
    request({ method: 'POST' }),
    null,
    pod('1', managedBy('other', '1')),
    'notApplied',
  ],
  ['a completed deletion', request({ method: 'DELETE' }), pod('1'), null, 'applied'],
  ['a deletion that had no effect', request({ method: 'DELETE' }), pod('1'), pod('1'), 'notApplied'],
  [
    'a deletion in progress',
    request({ method: 'DELETE' }),
    pod('1'),
    pod('2', { deletionTimestamp: 't' }),
    'applied',
  ],
  [
    'an eviction',
    request({ method: 'POST', path: `/api/v1/namespaces/a/pods/x/eviction` }),
    pod('1'),
    null,
    'applied',
  ],
] as const)('infers the outcome for %s', (_label, planned, before, current, state) => {
  expect(inferOutcome(planned, before, current, []).state).toBe(state)
})

it('treats the outcome as unknown after a reset or timeout, but not for rejected or unsent requests', () => {
  const message = 'm'
  expect(isOutcomeUnknown({ kind: 'unreachable', message, reason: 'ECONNREFUSED' })).toBe(false)
  expect(isOutcomeUnknown({ kind: 'unreachable', message, reason: 'ECONNRESET' })).toBe(true)
  expect(isOutcomeUnknown({ kind: 'conflict', message, status: 409 })).toBe(false)
  expect(isOutcomeUnknown({ kind: 'serverFault', message: 'timed out', status: 504 })).toBe(true)
  expect(isOutcomeUnknown({ kind: 'serverFault', message: 'failed calling webhook "x"', status: 500 })).toBe(
    false,
  )
})

it.each([
  ['new', 'new', 'applied'],
  ['new', 'old', 'notApplied'],
  ['new', 'other', 'unknown'],
  [undefined, undefined, 'applied'],
] as const)('falls back to field values: desired %s, actual %s', (desired, actual, state) => {
  const path = ['metadata', 'labels', 'a']
  const withLabel = (version: string, a?: string) =>
    pod(version, { ...managedBy('me', '1'), labels: { a, version } })
  const before = withLabel('1', 'old')
  const digests = [{ path, before: digestAt(before, path), after: digestAt(withLabel('1', desired), path) }]
  expect(inferOutcome(request(), before, withLabel('3', actual), digests).state).toBe(state)
  // A different write by the same manager does not confirm this one.
  expect(
    inferOutcome(request(), before, pod('3', { ...managedBy('me', '2'), labels: { a: 'old' } }), digests)
      .state,
  ).toBe('notApplied')
})
