import { expect, test } from 'vitest'
import { compare, diffLines, printYaml } from '#shared/diff/index.ts'
import { createMergePatch, createUnifiedPatch } from './patch.ts'

const fields = Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`field${index}`, index]))
const before = { kind: 'Deployment', ...fields, spec: { replicas: 3, list: ['a', 'b'], oldField: true } }
const after = {
  kind: 'Deployment',
  ...fields,
  field4: 'x',
  spec: { replicas: 5, list: ['a', 'c', 'd'], newField: 1 },
}

const toYamlLines = (value: object): readonly string[] =>
  Object.keys(value).length === 0 ? [] : printYaml(value).trimEnd().split('\n')

/** Applies a unified patch, asserting that each hunk's position and line counts are correct. */
function applyPatch(lines: readonly string[], patch: string): readonly string[] {
  const result: string[] = []
  let position = 0
  for (const hunk of patch.split(/^@@ /m).slice(1)) {
    const [header = '', ...body] = hunk.trimEnd().split('\n')
    const [, start = 0, oldCount = 0, , newCount = 0] = (
      /^-(\d+),(\d+) \+(\d+),(\d+) @@$/.exec(header) ?? []
    ).map(Number)
    const from = oldCount === 0 ? start : start - 1
    result.push(...lines.slice(position, from))
    const oldLines = body.filter(line => !line.startsWith('+')).map(line => line.slice(1))
    const newLines = body.filter(line => !line.startsWith('-')).map(line => line.slice(1))
    expect(oldLines).toEqual(lines.slice(from, from + oldCount))
    expect(newLines).toHaveLength(newCount)
    result.push(...newLines)
    position = from + oldCount
  }
  return [...result, ...lines.slice(position)]
}

test.each([
  ['multiple hunks', before, after, '--- a/web.yaml\n+++ b/web.yaml\n'],
  ['created object', {}, after, '--- /dev/null\n+++ b/web.yaml\n'],
  ['deleted object', before, {}, '--- a/web.yaml\n+++ /dev/null\n'],
])('creates a patch that applies cleanly: %s', (_name, from, to, header) => {
  const patch = createUnifiedPatch(diffLines(compare(from, to)), 'web.yaml')
  expect(patch.startsWith(header)).toBe(true)
  expect(applyPatch(toYamlLines(from), patch)).toEqual(toYamlLines(to))
})

test('creates a merge patch that replaces lists and sets removed fields to null', () => {
  expect(createMergePatch(before, after)).toEqual({
    field4: 'x',
    spec: { replicas: 5, list: ['a', 'c', 'd'], newField: 1, oldField: null },
  })
  expect(createMergePatch({ a: { b: [1, { c: 2 }] } }, { a: { b: [1, { c: 2 }] } })).toEqual({})
})

test('returns an empty patch for equal objects', () => {
  expect(createUnifiedPatch(diffLines(compare(before, before)), 'web.yaml')).toBe('')
})
