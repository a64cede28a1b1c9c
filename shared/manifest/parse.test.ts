import { expect, it } from 'vitest'
import { printYaml } from '#shared/diff/index.ts'
import { applyEdits } from './applyEdits.ts'
import { decodeText, encodeText } from './encoding.ts'
import { expandLists } from './lists.ts'
import { parseManifest } from './parse.ts'
import type { ManifestProblem } from './problems.ts'

const configMapHeader = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n'

const firstValue = (text: string): unknown => parseManifest(text).documents[0]?.value
const getProblems = (
  text: string,
): readonly Pick<ManifestProblem, 'severity' | 'line' | 'column' | 'message'>[] =>
  parseManifest(text).problems.filter(
    ({ message }) => !/^The field (apiVersion|kind) is missing/.test(message),
  )

/** Expected values come from sigs.k8s.io/yaml 1.6. */
it.each([
  ['a: yes', '{"a":true}'],
  ['a: "no"', '{"a":"no"}'],
  ['a: n\nb: Off\nc: ON', '{"a":false,"b":false,"c":true}'],
  ['on: 1', '{"true":1}'],
  ['a: 0644\nb: 0o644\nc: "0644"\nd: 08\ne: -07', '{"a":420,"b":420,"c":"0644","d":8,"e":-7}'],
  ['a: 0x1F\nb: 0b101\nc: 1_000\nd: 0_8', '{"a":31,"b":5,"c":1000,"d":8}'],
  ['a: 9223372036854775807\nb: -9223372036854775808', '{"a":9223372036854775807,"b":-9223372036854775808}'],
  ['a: 18446744073709551615\nb: 18446744073709551616', '{"a":18446744073709551615,"b":18446744073709552000}'],
  ['a: 9007199254740993', '{"a":9007199254740993}'],
  ['a: 1e3\nb: .5\nc: 5.\nd: 1e400', '{"a":1000,"b":0.5,"c":5,"d":"1e400"}'],
  ['a: 2001-01-01\nb: 1:30\nc: 1.2.3', '{"a":"2001-01-01","b":"1:30","c":"1.2.3"}'],
  ['a: ~\nb:\nc: Null', '{"a":null,"b":null,"c":null}'],
  ['a: !!str 5\nb: !!int "5"\nc: !foo 5', '{"a":"5","b":5,"c":"5"}'],
  ['a: !!binary aGk=', '{"a":"hi"}'],
  ['a: 1\n<<: {a: 2, b: 3}', '{"a":2,"b":3}'],
  ['<<: {a: 2, b: 3}\na: 1', '{"a":1,"b":3}'],
  [
    'x: &x {a: 1}\nw: &w {a: 2, c: 3}\nz: {<<: [*x, *w]}',
    '{"x":{"a":1},"w":{"a":2,"c":3},"z":{"a":1,"c":3}}',
  ],
  ['a: &x 1\nb: &x 2\nc: *x', '{"a":1,"b":2,"c":2}'],
  ['a: |\n  x\n  \ty\n', '{"a":"x\\n\\ty\\n"}'],
  ['{\n\t"a": 1\n}', '{"a":1}'],
  ['\ufeffa: 1', '{"a":1}'],
  ['a: |\r\n  x\r\n  y\r\n', '{"a":"x\\ny\\n"}'],
  ['.hidden: ""\n"": x', '{".hidden":"","":"x"}'],
  ['__proto__: {a: 1}\nconstructor: 1', '{"__proto__":{"a":1},"constructor":1}'],
])('parses %j as %s, like the API server', (text, json) => {
  expect(getProblems(`${text}\n`).filter(({ severity }) => severity === 'error')).toEqual([])
  expect(JSON.stringify(sortKeys(firstValue(`${text}\n`)))).toBe(
    JSON.stringify(sortKeys(JSON.parse(json, reviveBigInt))),
  )
})

/** Reads 64-bit integers that a JavaScript number cannot represent exactly as bigints. */
function reviveBigInt(_key: string, value: unknown, context?: { readonly source?: string }): unknown {
  const source = context?.source ?? ''
  return typeof value === 'number' &&
    /^-?\d{16,19}$|^1844674407370955161\d$/.test(source) &&
    !Number.isSafeInteger(value)
    ? BigInt(source)
    : value
}

function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value)
      .map(([name, field]) => [name, sortKeys(field)] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  )
}

it.each([
  ['a: no', 'note', 1, 4, /reads no as false.*for a string/],
  ['on: 1', 'warning', 1, 1, /key on as "true"/],
  ['a: 0644', 'note', 1, 4, /reads 0644 as 420/],
  ['a: 08', 'warning', 1, 4, /not a valid octal number/],
  ['a:\n  b: 1\n  c: 2\n  b: 3', 'error', 4, 3, /Duplicate key "b" on lines 2 and 4/],
  ['a:\n\tb: c', 'error', 2, 1, /tabs in indentation/],
  ['-\ta', 'error', 1, 2, /tabs in indentation/],
  ['a: |\n \tx', 'error', 2, 2, /tabs in indentation/],
  ['a: "x" // c', 'error', 1, 8, /a comment begins with #/],
  ['a: b: c', 'error', 1, 5, /contain a colon/],
  ['a: [1\nb: 2', 'error', 2, 2, /closing bracket/],
  ['a: {{ .Values.x }}\nb: c: d', 'error', 1, 4, /template that has not been rendered/],
  ['a: *x', 'error', 1, 4, /^No anchor/],
  ['a: &a [*a]', 'error', 1, 8, /contains itself/],
  ['<<: 5', 'error', 1, 5, /can be merged/],
  ['? [a]\n: b', 'error', 1, 3, /must be a string/],
  ['a: !!int x', 'error', 1, 4, /not a valid !!int/],
  ['a: !!binary "?"', 'error', 1, 4, /not valid base64/],
  ['a: !!binary /v8A', 'error', 1, 4, /not UTF-8 text/],
  ['a: .nan', 'error', 1, 4, /not a valid JSON number/],
  ['a: x\rb: y', 'error', 1, 5, /carriage return/],
  ['a: \u0001', 'error', 1, 4, /control character/],
  ['%YAML 1.2\n---\na: 1', 'error', 1, 1, /YAML 1.1/],
  ['a: 1\r\n...\r\n# c\r\nb: 2', 'error', 4, 1, /kubectl would ignore/],
  ['a: "on {{ $labels.pod }}"\nb: c: d', 'error', 2, 5, /contain a colon/],
  ['metadata: {namespace: no}', 'error', 1, 23, /namespace must be a string/],
  ['{apiVersion: v1, kind: List, items: [{a: 1}]}', 'error', 1, 38, /items\[0\] is not a Kubernetes object/],
  ['a:\n  b: "x\n    y\n    z', 'error', 2, 6, /quote is never closed/],
  ['a:\u00a0b\nc: d', 'error', 1, 3, /no-break space/],
  ['```yaml\na: b', 'error', 1, 1, /Markdown/],
  ['{a: 1}\n{a: 2}', 'error', 2, 1, /kubectl would ignore/],
  ['- a', 'error', 1, 1, /found a list/],
  ['a: 1\n...\nb: 2', 'error', 3, 1, /kubectl would ignore/],
] as const)('reports %j with severity %s at line %i, column %i', (text, severity, line, column, message) => {
  expect(getProblems(`${text}\n`)).toContainEqual(
    expect.objectContaining({ severity, line, column, message: expect.stringMatching(message) }),
  )
})

it.each([
  ['labels:\n    a: yes', 'error', /label a must be a string, but yes is read as a boolean/],
  ['labels:\n    a: 1', 'error', /label a must be a string, but 1 is read as a number. Quote the value: "1"/],
  ['annotations: {bool: true}', 'error', /annotation bool must be a string/],
  ['annotations: {list: [a]}', 'error', /annotation list must be a string, not a list/],
  ['annotations: {foo: x, bar: }', 'note', /annotation bar has no value/],
  ['labels: {"": x}', 'error', /label key must not be empty/],
] as const)('reports the metadata %j with severity %s', (fields, severity, message) => {
  expect(getProblems(`${configMapHeader}  ${fields}\n`)).toContainEqual(
    expect.objectContaining({ severity, message: expect.stringMatching(message) }),
  )
})

it('reads a null label as an empty string and keeps the other labels', () => {
  const text = `${configMapHeader}  labels:\n    a: x\n    b:\n    node-role.kubernetes.io/worker: ""\n`
  expect(parseManifest(text).documents[0]?.object?.metadata.labels).toEqual({
    a: 'x',
    b: '',
    'node-role.kubernetes.io/worker': '',
  })
})

it.each([
  [
    'an alias bomb',
    [
      'a0: &a0 [x, x, x, x, x, x, x, x, x]',
      ...Array.from(
        { length: 10 },
        (_, index) => `a${index + 1}: &a${index + 1} [${Array(9).fill(`*a${index}`).join(', ')}]`,
      ),
    ].join('\n'),
  ],
  [
    'a chain of 2,000 merges',
    [
      'a0: &a0 {k: 1}',
      ...Array.from(
        { length: 2000 },
        (_, index) => `a${index + 1}: &a${index + 1} {<<: *a${index}, k${index}: 1}`,
      ),
    ].join('\n'),
  ],
  ['deep flow nesting', `a: ${'['.repeat(100_000)}`],
  ['deep block nesting', Array.from({ length: 5000 }, (_, index) => `${' '.repeat(index)}a:`).join('\n')],
])('rejects %s', (_name, text) => {
  const { documents, problems } = parseManifest(text)
  expect(problems.some(({ severity }) => severity === 'error')).toBe(true)
  expect(documents[0]?.object ?? null).toBeNull()
})

it('skips empty and null documents and expands Lists', () => {
  const item = (name: string): string => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`
  const text = `# first\n---\n---\nnull\n---\n${configMapHeader}---\napiVersion: v1\nkind: List\nitems: [${item('b')}, ${item('c')}]\n`
  const { documents, problems } = parseManifest(text)
  expect(problems).toEqual([])
  expect(documents.map(({ isEmpty }) => isEmpty)).toEqual(
    [true, true, true, false, false].slice(-documents.length),
  )
  expect(expandLists(documents).map(({ object, path }) => [object.metadata.name, path])).toEqual([
    ['a', []],
    ['b', ['items', 0]],
    ['c', ['items', 1]],
  ])
})

it.each([
  ['UTF-8 with a BOM', [0xef, 0xbb, 0xbf, 0x61, 0x3a, 0x20, 0x31]],
  ['UTF-16 LE with a BOM', [0xff, 0xfe, 0x61, 0, 0x3a, 0, 0x20, 0, 0x31, 0]],
  ['UTF-16 BE with a BOM', [0xfe, 0xff, 0, 0x61, 0, 0x3a, 0, 0x20, 0, 0x31]],
  ['UTF-16 LE without a BOM', [0x61, 0, 0x3a, 0, 0x20, 0, 0x31, 0]],
])('round-trips %s', (_name, bytes) => {
  const { text, encoding } = decodeText(Uint8Array.from(bytes))
  expect(text).toBe('a: 1')
  expect([...encodeText(text, encoding)]).toEqual(bytes)
})

it('caps the number of reported problems', () => {
  const text = Array.from({ length: 5000 }, (_, index) => `k${index}: yes`).join('\n')
  expect(parseManifest(text).problems.length).toBeLessThan(500)
})

it('fills in the kind and metadata of typed list items', () => {
  const { documents } = parseManifest('{apiVersion: v1, kind: PodList, items: [{}]}')
  expect(expandLists(documents).map(({ object }) => object)).toEqual([
    { apiVersion: 'v1', kind: 'Pod', metadata: {} },
  ])
})

it('round-trips strings that look like numbers', () => {
  const characters = ['', ...'01_-+.ex']
  const pairs = characters.flatMap(a => characters.map(b => a + b))
  const texts = ['7'.repeat(64), ...new Set(pairs.flatMap(a => pairs.map(b => a + b)))]
  expect(parseManifest(printYaml({ texts })).documents[0]?.value).toEqual({ texts })
})

it('offers a fix that replaces tabs in indentation but preserves tabs in content', () => {
  const text = 'make: |\n  all:\n  \techo\nb:\n\tc: 1\n\td: 2\n'
  const edits = parseManifest(text).problems[0]?.fix?.edits ?? []
  expect(applyEdits(text, edits)).toBe('make: |\n  all:\n  \techo\nb:\n  c: 1\n  d: 2\n')
})
