import { expect, it } from 'vitest'
import { createRequest, toJsonObject } from '#test/support/admission/traceCluster.ts'
import { normalizeRequestObject } from './requestObject.ts'

const normalizeMetadata = (metadata: object, namespace = 'shop') =>
  normalizeRequestObject(toJsonObject({ kind: 'Thing', metadata }), createRequest({ namespace })).metadata

it('drops the namespace of a cluster-scoped object', () => {
  expect(normalizeMetadata({ name: 'a', namespace: 'shop' }, '')).toEqual({ name: 'a' })
  expect(normalizeMetadata({ name: 'a', namespace: 'shop' })).toEqual({ name: 'a', namespace: 'shop' })
})

it('drops managedFields only if they are invalid', () => {
  const entry = { manager: 'm', operation: 'Update', fieldsType: 'FieldsV1', fieldsV1: {} }
  expect(normalizeMetadata({ managedFields: [entry] })).toEqual({ managedFields: [entry] })
  expect(normalizeMetadata({ managedFields: [entry, { ...entry, operation: 'Invalid' }] })).toEqual({})
  expect(normalizeMetadata({ managedFields: [null] })).toEqual({})
})
