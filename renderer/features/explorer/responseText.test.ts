import { expect, it } from 'vitest'
import {
  jsonToYaml,
  maxDisplayLength,
  parseTable,
  prettyPrintJson,
  truncateForDisplay,
} from './responseText.ts'

it('formats JSON as YAML or indented JSON and handles non-JSON text', () => {
  expect(jsonToYaml('{"a":{"b":["yes"]}}')).toBe('a:\n  b:\n  - "yes"\n')
  expect(prettyPrintJson('{"a":1}')).toBe('{\n  "a": 1\n}')
  expect(jsonToYaml('not found')).toBeNull()
  expect(prettyPrintJson('not found')).toBe('not found')
})

it('parses a Table response and returns null for other kinds', () => {
  const table = {
    kind: 'Table',
    columnDefinitions: [{ name: 'Name' }, { name: 'Age' }],
    rows: [{ cells: ['web', null] }, { cells: [1, { a: true }] }, 'malformed row'],
  }
  expect(parseTable(JSON.stringify(table))).toEqual({
    columns: ['Name', 'Age'],
    rows: [['web', ''], ['1', '{"a":true}'], []],
  })
  expect(parseTable('{"kind":"PodList"}')).toBeNull()
})

it('truncates text above the display limit', () => {
  expect(truncateForDisplay('a'.repeat(maxDisplayLength))).toMatchObject({ isTruncated: false })
  expect(truncateForDisplay('a'.repeat(maxDisplayLength + 1))).toMatchObject({ isTruncated: true })
})
