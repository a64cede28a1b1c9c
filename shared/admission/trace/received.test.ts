import { expect, it } from 'vitest'
import { json, requestOf } from '#test/support/admission/traceCluster.ts'
import { received } from './received.ts'

const of = (metadata: object, namespace = 'shop') =>
  received(json({ kind: 'Thing', metadata }), requestOf({ namespace })).metadata

it('drops the namespace of a cluster-scoped object', () => {
  expect(of({ name: 'a', namespace: 'shop' }, '')).toEqual({ name: 'a' })
  expect(of({ name: 'a', namespace: 'shop' })).toEqual({ name: 'a', namespace: 'shop' })
})

it('drops managedFields only if they are invalid', () => {
  const entry = { manager: 'm', operation: 'Update', fieldsType: 'FieldsV1', fieldsV1: {} }
  expect(of({ managedFields: [entry] })).toEqual({ managedFields: [entry] })
  expect(of({ managedFields: [entry, { ...entry, operation: 'Guess' }] })).toEqual({})
  expect(of({ managedFields: [null] })).toEqual({})
})
