import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { compare } from '#shared/diff/index.ts'
import { isMapping } from '#shared/kube/index.ts'
import { applyEdits } from './applyEdits.ts'
import { computeEdits } from './edits.ts'
import { decodeText, encodeText } from './encoding.ts'
import { parseManifest } from './parse.ts'
import { findPathRange } from './pathRange.ts'

const sharedDir = process.env.GATEHOUSE_SHARED ?? path.join(import.meta.dirname, '../../../shared')
const corpusDir = path.join(sharedDir, 'corpus')
const hasCorpus = existsSync(corpusDir)
if (!hasCorpus) console.warn(`skipped: no corpus at ${corpusDir}; set GATEHOUSE_SHARED to its parent`)

/** Larger files are tested separately. */
const maxCharacters = 100_000

const files = !hasCorpus
  ? []
  : readdirSync(corpusDir, { withFileTypes: true, recursive: true })
      .filter(entry => entry.isFile() && entry.name.endsWith('.yaml'))
      .map(entry => path.join(entry.parentPath, entry.name))
      .sort()
      .map(file => ({
        name: path.relative(corpusDir, file).replaceAll(path.sep, '/'),
        text: readFileSync(file, 'utf8'),
      }))
const smallFiles = files.filter(({ text }) => text.length < maxCharacters)

/** Mulberry32, a small seeded PRNG. */
function createRandom(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296
  }
}

type JsonCollection = Record<string | number, unknown>

interface FieldRef {
  readonly parent: JsonCollection
  readonly key: string | number
  readonly path: readonly (string | number)[]
}

function listFields(value: unknown, prefix: readonly (string | number)[] = []): FieldRef[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.keys(value).flatMap(name => {
    const key = Array.isArray(value) ? Number(name) : name
    const fieldPath = [...prefix, key]
    return [
      { parent: value as JsonCollection, key, path: fieldPath },
      ...listFields((value as JsonCollection)[key], fieldPath),
    ]
  })
}

const sampleStrings = [
  ...[
    'plain',
    'no',
    '0644',
    'a: b',
    '# x',
    'two\nlines\n',
    '"quoted"',
    "it's",
    '',
    ' lead',
    'trail ',
    '[a]',
    '{b}',
  ],
  ...[
    'tab\tx',
    'é😀',
    '2020-01-01',
    'a\n\n\nb',
    'keep\n\n',
    '-',
    '- x',
    '*a',
    '&b',
    '!c',
    '%d',
    '@e',
    '`f',
    '1_000',
  ],
  ...[
    '0x1F',
    'null',
    '~',
    '..',
    '---',
    '...\n',
    'a #b',
    'a:',
    'http://x:80/y#z',
    'l1\n  in\nl3',
    '\nfirst',
    'cr\r\nlf',
  ],
  ...['\u2028', '<<', '=', 'x'.repeat(100)],
]
const sampleValues = [
  1,
  0,
  -5,
  1.5,
  true,
  false,
  null,
  12345678901234567890n,
  [],
  {},
  { a: 1 },
  [1, 2],
  ['no', { b: { c: 'd' } }],
]

describe.skipIf(!hasCorpus)('open-source manifest corpus', () => {
  it('editing a single-line value changes only that line, with LF or CRLF', () => {
    const random = createRandom(1)
    const pick = <T>(list: readonly T[]): T | undefined => list[Math.floor(random() * list.length)]
    let count = 0
    for (const { name, text: original } of smallFiles)
      for (const text of [original, original.replaceAll('\n', '\r\n')])
        for (const { index, value } of parseManifest(text).documents) {
          const modified = structuredClone(value)
          const leaf = pick(
            listFields(modified).filter(({ parent, key, path: fieldPath }) => {
              const range = findPathRange(text, index, fieldPath)
              const isScalar = parent[key] !== null && typeof parent[key] !== 'object'
              return isScalar && range !== null && !text.slice(range.from, range.to).includes('\n')
            }),
          )
          if (leaf === undefined) continue
          leaf.parent[leaf.key] = pick(sampleStrings.filter(sample => !sample.includes('\n')))
          const editedText = applyEdits(text, computeEdits(text, index, modified))
          const lines = editedText.split('\n')
          const changedLineCount = text
            .split('\n')
            .filter((line, position) => line !== lines[position]).length
          expect(lines.length, name).toBe(text.split('\n').length)
          expect(changedLineCount, `${name} ${leaf.path.join('.')}`).toBeLessThanOrEqual(1)
          expect(parseManifest(editedText).documents[index]?.value, name).toEqual(modified)
          count++
        }
    expect(count).toBeGreaterThan(250)
  })

  it('round-trips random sets, removals, additions, renames and reorders', () => {
    const random = createRandom(Number(process.env.GATEHOUSE_SEED ?? 2))
    const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)] as T
    let count = 0
    for (const { name, text: original } of smallFiles)
      for (const text of [original, original.replaceAll('\n', '\r\n')])
        for (const { index, value } of parseManifest(text).documents) {
          const modified = structuredClone(value)
          const fields = listFields(modified)
          if (fields.length === 0) continue
          const { parent, key, path: fieldPath } = pick(fields)
          mutate(
            parent,
            key,
            pick(['set', 'set', 'remove', 'add', 'reverse', 'rename']),
            random() < 0.6 ? pick(sampleStrings) : pick(sampleValues),
          )
          const editedText = applyEdits(text, computeEdits(text, index, modified))
          const parsed = parseManifest(editedText).documents[index]?.value
          const expected = fieldPath.length === 0 ? modified : normalizeEmptyStrings(modified)
          expect(
            compare(normalizeEmptyStrings(parsed), expected).type,
            `${name} ${fieldPath.join('.')}`,
          ).toBe('same')
          if (text.includes('\r\n')) expect(editedText, name).not.toMatch(/[^\r]\n/)
          count++
        }
    expect(count).toBeGreaterThan(250)
  })

  it('emits no edits for unchanged values and round-trips every encoding', () => {
    for (const { name, text } of smallFiles) {
      for (const { index, value } of parseManifest(text).documents)
        if (value !== undefined && value !== null) expect(computeEdits(text, index, value), name).toEqual([])
      for (const charset of ['utf-8', 'utf-16le', 'utf-16be'] as const)
        for (const hasBom of [true, false]) {
          const bytes = encodeText(text, { charset, hasBom })
          expect(decodeText(bytes)).toEqual({ text, encoding: { charset, hasBom } })
        }
    }
  })

  it('parses and edits a 1.4 MB CRD', () => {
    const file = files.find(({ name }) => name.endsWith('crd-applicationsets-huge.yaml'))
    const text = file?.text ?? ''
    const parseStart = performance.now()
    const { documents, problems } = parseManifest(text)
    const parseEnd = performance.now()
    const modified = structuredClone(documents[0]?.value) as { spec: { scope: string } }
    modified.spec.scope = 'Cluster'
    const editStart = performance.now()
    const edits = computeEdits(text, 0, modified)
    const editEnd = performance.now()
    console.log(`figure manifest.huge.parse ${Math.round(parseEnd - parseStart)} ms must <2000`)
    console.log(`figure manifest.huge.edit ${Math.round(editEnd - editStart)} ms must <2000`)
    expect(problems).toEqual([])
    expect(edits).toHaveLength(1)
  })
})

function mutate(parent: JsonCollection, key: string | number, mutation: string, value: unknown): void {
  if (mutation === 'set') parent[key] = value
  else if (Array.isArray(parent)) {
    if (mutation === 'add') parent.splice(Number(key), 0, value)
    else if (mutation === 'reverse') parent.reverse()
    else parent.splice(Number(key), 1)
  } else {
    const old = parent[key]
    if (mutation === 'add') parent['a/new key'] = value
    else delete parent[key]
    if (mutation === 'rename') parent[`${key}x`] = old
  }
}

/** Treats `''` and null as equal, since a null label parses as an empty string. */
function normalizeEmptyStrings(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(normalizeEmptyStrings)
  if (!isMapping(value)) return value === '' ? null : value
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, normalizeEmptyStrings(field)]),
  )
}
