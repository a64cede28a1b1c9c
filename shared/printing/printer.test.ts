import { describe, expect, test } from 'vitest'
import { findFirst, parseJsonPath } from './jsonPath.ts'
import { createPrinter, defaultPrinter } from './printer.ts'

const backup = {
  apiVersion: 'example.com/v1',
  kind: 'Backup',
  metadata: {
    name: 'nightly',
    creationTimestamp: '2026-01-02T03:04:05Z',
    labels: { 'app.kubernetes.io/name': 'shop' },
  },
  spec: { size: 3.7, paused: false, hosts: ['a', 'b'], tags: { x: 1 } },
  status: {
    conditions: [
      { type: 'Ready', status: 'False' },
      { type: 'Done', status: 'True' },
    ],
  },
}

test('defaults to Name and Age columns', () => {
  const printer = defaultPrinter()
  expect(printer.columns.map(column => column.name)).toEqual(['Name', 'Age'])
  expect(printer.cells(backup)).toEqual(['nightly', '2026-01-02T03:04:05Z'])
})

test('converts column values as the API server does', () => {
  const printer = createPrinter([
    { name: 'Size', type: 'integer', jsonPath: '.spec.size' },
    { name: 'Paused', type: 'boolean', jsonPath: '.spec.paused' },
    { name: 'Tags', type: 'string', jsonPath: '.spec.tags' },
    { name: 'Ready', type: 'string', jsonPath: '.status.conditions[?(@.type=="Ready")].status', priority: 1 },
    { name: 'WrongType', type: 'integer', jsonPath: '.spec.hosts' },
    { name: 'Missing', type: 'string', jsonPath: '.spec.missing.nested.field' },
    { name: 'InvalidPath', type: 'string', jsonPath: '.spec[' },
  ])
  expect(printer.cells(backup)).toEqual(['nightly', 3, false, '{"x":1}', 'False', null, null, null])
  expect(printer.columns.at(4)).toEqual({ name: 'Ready', type: 'string', description: '', priority: 1 })
})

test('prints empty cells for a malformed object', () => {
  const malformed = { apiVersion: 'v1', kind: 'X', metadata: null } as never
  expect(defaultPrinter().cells(malformed)).toEqual([null, null])
})

describe('JSONPath', () => {
  test.each([
    ['.spec.hosts[0]', 'a'],
    ['.spec.hosts[-1]', 'b'],
    ['.spec.hosts[*]', 'a'],
    ['{.spec.size}', 3.7],
    ['$.spec.size', 3.7],
    ['spec.size', 3.7],
    [".metadata.labels['app.kubernetes.io/name']", 'shop'],
    ['.metadata.labels.app\\.kubernetes\\.io/name', 'shop'],
    [".status.conditions[?(@.type == 'Done')].status", 'True'],
    ['.status.conditions[?(@.type!="Ready")].status', 'True'],
    ['.status.conditions[?(@.reason)].status', undefined],
    ['.spec.constructor', undefined],
  ])('resolves %s to %j', (text, value) => {
    const path = parseJsonPath(text)
    expect(path).not.toBeNull()
    expect(findFirst(path!, backup)).toBe(value)
  })

  test('aborts a path with exponentially many matches', () => {
    const nested = JSON.parse(`${'['.repeat(40)}1${']'.repeat(40)}`)
    expect(findFirst(parseJsonPath('[0,0,0,0]'.repeat(40))!, nested)).toBeUndefined()
  })

  test.each(['.spec[', '.a[?(x)]', '.a[1:2:0]', '.a....b', '.a]'])('rejects %s', text => {
    expect(parseJsonPath(text)).toBeNull()
  })
})
