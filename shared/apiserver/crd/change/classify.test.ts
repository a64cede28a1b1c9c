import { expect, it } from 'vitest'
import type { Fields } from '#shared/kube/index.ts'
import { objectSchema, widgetCrd, widgetVersion } from '#test/support/crdChanges.ts'
import { classifyCrdChanges } from './classify.ts'

/** `!` marks a breaking change. */
const classify = (before: Fields, after: Fields): string =>
  classifyCrdChanges(before, after)
    .map(({ type, path, isBreaking }) => `${isBreaking ? '!' : ''}${type} ${path}`.trim())
    .join(', ')
const rules = (rule: Fields): Fields => ({ 'x-kubernetes-validations': [rule] })
const preserve = { 'x-kubernetes-preserve-unknown-fields': true }
const v1 = widgetVersion('v1', {})

it.each<[Fields, Fields, string]>([
  [
    { items: objectSchema({ a: objectSchema({ b: {} }) }) },
    { items: objectSchema({}) },
    '!fieldRemoved spec[*].a',
  ],
  [objectSchema({ a: {} }, preserve), objectSchema({}, preserve), '!fieldUndeclared spec.a'],
  [objectSchema({}, preserve), objectSchema({ a: {} }, preserve), '!fieldAdded spec.a'],
  [objectSchema({}), objectSchema({ constructor: { required: ['a'] } }), 'fieldAdded spec.constructor'],
  [{ required: ['a'] }, { required: ['b'] }, '!requiredAdded spec.b, requiredRemoved spec.a'],
  [{ maximum: 10, minimum: 2 }, { maximum: 9, minimum: 0 }, '!maximumLowered spec, minimumLowered spec'],
  [{}, { minimum: 0, minItems: 0 }, '!minimumAdded spec, minItemsAdded spec'],
  [{ enum: [1, 2] }, { enum: [3, 1] }, '!enumValueRemoved spec, enumValueAdded spec'],
  [{ multipleOf: 4 }, { multipleOf: 2 }, 'multipleOfChanged spec'],
  [{}, { default: false }, '!defaultAdded spec'],
  [{}, { description: 'a' }, 'descriptionChanged spec'],
  [{}, { oneOf: [{ required: ['a'] }] }, '!oneOfAdded spec'],
  [{}, { 'x-kubernetes-list-type': 'set' }, '!listTypeChanged spec'],
  [rules({ rule: 'a' }), rules({ rule: 'b' }), 'ruleRemoved spec, !ruleAdded spec'],
  [rules({ rule: 'a' }), rules({ rule: 'a', message: 'b' }), 'ruleMessageChanged spec'],
  [{}, { future: 1 }, '!unknownChange spec'],
  [{}, { nullable: false, required: [], properties: {}, 'x-kubernetes-list-type': 'atomic' }, ''],
])('classifies the schema change from %j to %j', (before, after, expected) => {
  expect(classify(widgetCrd([widgetVersion('v1', before)]), widgetCrd([widgetVersion('v1', after)]))).toBe(
    expected,
  )
})

it.each<[Fields, string]>([
  [{ scope: 'Cluster' }, '!scopeChanged'],
  [{ future: 1 }, '!unknownChange'],
  [{ conversion: { strategy: 'Webhook' } }, '!conversionChanged'],
  [{ conversion: { strategy: 'None' }, preserveUnknownFields: false }, ''],
  [
    {
      names: {
        kind: 'Widget',
        plural: 'widgets',
        singular: 'widget',
        listKind: 'WidgetList',
        shortNames: ['w'],
      },
    },
    'shortNameAdded',
  ],
  [{ versions: [{ ...v1, name: 'v2' }] }, '!versionRemoved, versionAdded, storageVersionChanged'],
  [{ versions: [{ ...v1, served: false, deprecated: true }] }, '!versionUnserved, versionDeprecated'],
  [{ versions: [{ ...v1, subresources: { status: {} } }] }, '!subresourceAdded'],
  [
    { versions: [{ ...v1, subresources: {}, selectableFields: [{ jsonPath: '.a' }] }] },
    'selectableFieldAdded',
  ],
])('classifies the spec change %j', (spec, expected) => {
  expect(classify(widgetCrd([v1]), widgetCrd([v1], spec))).toBe(expected)
})
