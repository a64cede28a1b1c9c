import { expect, it } from 'vitest'
import { getSingleObject, readManifest } from './manifest.ts'

const readOneObject = (text: string) => getSingleObject(readManifest(text))

const invalidResult = (message: unknown, line?: number, column?: number) => ({
  type: 'invalid',
  problem: {
    error: { kind: 'invalid', message },
    ...(line === undefined ? {} : { line }),
    ...(column === undefined ? {} : { column }),
  },
})

it('parses YAML documents, lists and JSON with their start lines', () => {
  const result = readManifest(
    'kind: A\n---\n# nothing\n---\nkind: B\n---\n{"kind": "XList", "items": [{"kind": "C"}]}\n',
  )
  expect(result).toEqual({
    type: 'objects',
    objects: [
      { object: { kind: 'A' }, line: 1 },
      { object: { kind: 'B' }, line: 5 },
      { object: { kind: 'C' }, line: 7 },
    ],
  })
})

it('parses scalars like kubectl', () => {
  const result = readOneObject('a: yes\nb: 0644\nc: 22:22\nd: 2001-01-01\ne: "off"\n')
  expect(result).toMatchObject({ object: { a: true, b: 420, c: '22:22', d: '2001-01-01', e: 'off' } })
})

it.each([
  ['a: 1\nb: 2\na: 3\n', invalidResult(expect.stringContaining('Duplicate key'), 3, 1)],
  [
    'a:\n  b: [\n',
    { type: 'invalid', problem: { line: 2, error: { message: expect.stringContaining('never closed') } } },
  ],
  ['- a\n', invalidResult(expect.stringContaining('found a list'), 1, 1)],
  ['', invalidResult('The input contains no object.')],
  ['a: 1\n---\nb: 1\n', invalidResult(expect.stringContaining('2 objects'), 3, 1)],
  [`a: ${'['.repeat(100_000)}`, { type: 'invalid' }],
  [`a: ${'['.repeat(5000)}${']'.repeat(5000)}`, { type: 'invalid' }],
  ['a: &a [*a]\n', { type: 'invalid' }],
  ['a: 1\nb: "x\0y"\n', invalidResult(expect.stringContaining('control character'), 2, 6)],
  ['a: "\u007f"', invalidResult(expect.stringContaining('control character'), 1, 5)],
])('rejects input that is not a single valid object (case %#)', (text, expected) => {
  expect(readOneObject(text)).toMatchObject(expected)
})

it('rejects exponential alias expansion', () => {
  const lines = ['a0: &a0 [x, x, x, x, x, x, x, x, x, x]']
  for (let level = 1; level < 12; level++)
    lines.push(
      `a${level}: &a${level} [${Array(10)
        .fill(`*a${level - 1}`)
        .join(', ')}]`,
    )
  expect(readManifest(lines.join('\n'))).toMatchObject(invalidResult(expect.stringContaining('aliases')))
})

it('supports merge keys and detects nested duplicate keys', () => {
  expect(readOneObject('a: &a {x: 1}\nb:\n  <<: *a\n  z: 2\n')).toMatchObject({
    object: { b: { x: 1, z: 2 } },
  })
  expect(readOneObject('a:\n- b:\n    c: 1\n    d: 2\n    c: 3\n')).toMatchObject(
    invalidResult(expect.stringContaining('Duplicate key'), 5, 5),
  )
})
