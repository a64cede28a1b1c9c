import { expect, it } from 'vitest'
import { hasField, readsField, splitSchemaPath } from './fieldUse.ts'

it.each([
  ['object.spec.size > 1', 'spec.size', 'yes'],
  ['oldObject.?spec.?size.orValue(0) > 1', 'spec.size', 'yes'],
  [`object["spec"]['size'] > 1`, 'spec.size', 'yes'],
  ['object.spec.size-object.spec.used > 1', 'spec.size', 'yes'],
  ['object.spec\n  .size > 1', 'spec.size', 'yes'],
  ['object.spec.max__dash__size > 1', 'spec.max-size', 'yes'],
  ['object.spec["max-size"] > 1', 'spec.max-size', 'yes'],
  ['object.spec.__namespace__ == ""', 'spec.namespace', 'yes'],
  ['object.spec.rules.all(r, r.name != "")', 'spec.rules[*].name', 'yes'],
  ['object.spec.rules[0].name != ""', 'spec.rules[*].name', 'yes'],
  ['object.spec.pools.main.size > 1', 'spec.pools[*].size', 'yes'],
  ['input.review.object.spec.size > 1', 'spec.size', 'yes'],
  ['object.spec\nvariables.s.size > 1', 'spec.size', 'maybe'],
  ['pattern:\n  spec:\n    size: "<5"', 'spec.size', 'maybe'],
  ['object.spec.sizeLimit > 1', 'spec.size', 'no'],
  ['params.spec.size > 1', 'spec.size', 'no'],
  ['true // object.spec.size', 'spec.size', 'no'],
  ['has(object.spec) && object.metadata.name != ""', 'spec.name', 'no'],
  ['object.spec.rules.all(r, r.host == object.metadata.name)', 'spec.rules[*].name', 'no'],
  ['object.spec.rules.size() > 1', 'spec.rules[*].size', 'no'],
])('%j reads %s: %s', (code, path, expected) => {
  expect(readsField([code], ['object', 'oldObject'], path)).toBe(expected)
})

it('finds a field below list items, in an object and in managedFields', () => {
  const path = splitSchemaPath('spec.rules[*].name')
  expect(hasField({ spec: { rules: [{}, { name: '' }] } }, path)).toBe(true)
  expect(hasField({ spec: { name: 'a', rules: [{}] } }, path)).toBe(false)
  expect(hasField({ 'f:spec': { 'f:rules': { 'k:{"id":1}': { 'f:name': {} } } } }, path, 'f:')).toBe(true)
})
