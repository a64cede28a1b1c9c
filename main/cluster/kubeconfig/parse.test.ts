import { expect, test } from 'vitest'
import { parse as parseYaml } from 'yaml'
import { runSteps } from '#shared/async/index.ts'
import { reportBudget } from '#test/support/budget.ts'
import { decodeText } from './decode.ts'
import { parseKubeconfig } from './parse.ts'
import { parseSimpleYaml } from './simpleYaml.ts'

const basicConfig = `apiVersion: v1
kind: Config
current-context: a
contexts:
- context:
    cluster: c
    user: u
  name: a
clusters:
- cluster:
    server: https://example.test:6443
  name: c
users:
- name: u
  user:
    token: t
`
const parseContextNames = (text: string) => parseKubeconfig(text).contexts.map(({ name }) => name)

test.each([
  ['block style', basicConfig],
  ['CRLF', basicConfig.replaceAll('\n', '\r\n')],
  ['with a document start', `---\n${basicConfig}`],
  ['with comments and blank lines', basicConfig.replaceAll('\n', '\n# c\n\n')],
  ['JSON', JSON.stringify(parseYaml(basicConfig), null, 2)],
  [
    'KYAML',
    `---\n{\n  apiVersion: "v1",\n  kind: "Config",\n  contexts: [{\n    name: "a",\n    context: {cluster: "c", user: "u"},\n  }],\n}\n`,
  ],
  [
    'with anchors and a merge',
    `x: &x\n  cluster: c\ncontexts:\n- name: a\n  context:\n    <<: *x\n    user: u\n`,
  ],
])('parses a kubeconfig: %s', (_name, text) => {
  const parsed = parseKubeconfig(text)
  expect(parsed.problem).toBeUndefined()
  expect(parsed.contexts).toMatchObject([{ name: 'a', fields: { cluster: 'c', user: 'u' } }])
})

test.each([
  ['UTF-8 with a BOM', Buffer.from(`\uFEFF${basicConfig}`)],
  ['UTF-16LE with a BOM', Buffer.from(`\uFEFF${basicConfig}`, 'utf16le')],
  ['UTF-16BE with a BOM', Buffer.from(`\uFEFF${basicConfig}`, 'utf16le').swap16()],
  ['UTF-16LE without a BOM', Buffer.from(basicConfig, 'utf16le')],
  ['UTF-16BE without a BOM', Buffer.from(basicConfig, 'utf16le').swap16()],
])('decodes %s', (_name, bytes) => {
  expect(parseContextNames(decodeText(bytes))).toEqual(['a'])
})

test('keeps names verbatim instead of applying YAML type coercion', () => {
  const rawNames = [
    'no',
    'on',
    '0123',
    '1.10',
    '1e3',
    'null',
    '~',
    'arn:aws:eks:eu:1:cluster/a',
    'föö/ß',
    '🚀',
    'true',
  ]
  const text = `contexts:\n${rawNames.map(name => `- name: ${name}\n  context: {cluster: c}\n`).join('')}`
  expect(parseContextNames(text)).toEqual(rawNames)
})

test.each([
  ['a tab as indentation', 'contexts:\n\t- name: a\n', /^Line 2, column 1: .*tab/],
  ['an unclosed flow sequence', 'contexts: [\n- name: a\n', /^Line \d+, column \d+/],
  ['a code fence', '```yaml\nusers: []\n```', /Markdown code fence/],
  ['a non-breaking space', 'kind:\u00a0Config\nusers: []', /U\+00A0/],
  ['a // comment', '// comment\nusers: []', /start with #/],
])('reports a syntax error for %s', (_name, text, message) => {
  const { problem, contexts, isKubeconfig } = parseKubeconfig(text)
  expect(problem?.message).toMatch(message)
  expect(contexts).toEqual([])
  expect(isKubeconfig).toBe(true)
})

const secret = 'pl4nted-s3cret'
test.each([
  ['an alias without an anchor', `users:\n- name: u\n  user:\n    password: *${secret}\n`],
  ['an alias with an anchor', `users:\n- user: &a *${secret}\n`],
  ['a value that looks like an anchor', `users:\n- user: {password: &${secret} &b x}\n`],
  ['a value that looks like a tag', `users:\n- user:\n    password: !${secret}!x y\n`],
  ['a tag that is not closed', `users:\n- user:\n    password: !<${secret} y\n`],
  ['a directive', `%${secret}\n---\nusers: []\n`],
  ['an invalid escape sequence', `users:\n- user:\n    password: "\\${secret}"\n`],
  ['a value with a colon', `users:\n- user:\n    password: ${secret}: x\n`],
  ['a value that begins with an at sign', `users:\n- user:\n    password: @${secret}\n`],
  ['a value that begins with a backtick', `users:\n- user:\n    password: \`${secret}\n`],
  ['a value that begins with a percent sign', `users:\n- user:\n    password: %${secret}\n`],
  ['an unterminated string', `users:\n- user:\n    password: "${secret}\n`],
  ['text after quotes', `users:\n- user:\n    password: "a" ${secret}\n`],
  ['a line without a colon', `users:\n- user:\n    password: a\n    ${secret}\n    x: y\n`],
  ['an unclosed bracket', `users: [{user: {password: ${secret}}\n`],
  ['an extra bracket', `users: []]${secret}\n`],
  ['a repeated key', `users:\n- ${secret}: 1\n  ${secret}: 2\n`],
  ['an invalid block scalar header', `users:\n- user:\n    password: |${secret}\n`],
  ['invalid JSON', `{"users": [{"user": {"password": "${secret}" x}}]}`],
  ['a bare string', secret],
  ['a second document', `users: []\n---\n${secret}: x\n`],
])('keeps the error short and free of file content for %s', (_name, text) => {
  const { problem } = parseKubeconfig(text)
  // Match the middle of the secret, to also catch a truncated copy.
  expect(problem?.message ?? 'none').not.toContain('nted-s3c')
  expect(JSON.stringify(problem ?? '').length).toBeLessThan(200)
})

test.each([
  ['an alias without an anchor', 'a: *b\n', /aliases: .* no anchor/],
  ['a value that needs quotes', 'a: @b\n', /^Line 1, column 4: .*needs quotes/],
  ['an unterminated string', 'a: "b\n', /^Line \d+, column \d+: .*missing/],
])('reports a custom message for %s', (_name, text, message) => {
  expect(parseKubeconfig(text).problem?.message).toMatch(message)
})

test.each([
  ['arbitrary bytes', 0, 1, 251],
  ['invalid UTF-8', 128, 1, 127],
  ['bytes that begin like UTF-16', 0, 77, 256],
])('reports a short error for a large binary file of %s', (_name, first, step, modulus) => {
  const bytes = Uint8Array.from({ length: 200_000 }, (_item, index) => first + ((index * step) % modulus))
  const { problem, isKubeconfig, contexts } = parseKubeconfig(decodeText(bytes))
  expect(problem?.message).toMatch(/^[\x20-\x7e]{10,120}$/)
  expect([isKubeconfig, contexts]).toEqual([false, []])
})

test('rejects an alias bomb quickly', () => {
  let bomb = 'a0: &a0 [x,x,x,x,x,x,x,x,x]\n'
  for (let i = 1; i < 9; i++)
    bomb += `a${i}: &a${i} [${Array(9)
      .fill(`*a${i - 1}`)
      .join(',')}]\n`
  const start = performance.now()
  const { problem } = parseKubeconfig(`${bomb}contexts: *a8\n`)
  expect(problem?.message).toMatch(/Cannot expand the YAML aliases/)
  reportBudget('kubeconfig.parse', performance.now() - start, 'ms', 2000)
})

test.each([
  ['empty input', '', false],
  ['only a comment', '# x\n', false],
  ['a list', '- a\n', false],
  ['plain text', 'hello there\n', false],
  ['another kind', 'kind: Pod\nmetadata: {}\n', false],
  ['lists of the wrong shape', 'contexts: 5\nclusters: {a: b}\nusers: [1, null, [2]]\n', true],
  [
    'a key called __proto__',
    '__proto__: {contexts: 1}\ncontexts:\n- {name: a, context: {__proto__: {x: 1}}}\n',
    true,
  ],
])('does not throw on %s', (_name, text, isKubeconfig) => {
  expect(parseKubeconfig(text).isKubeconfig).toBe(isKubeconfig)
  expect(({} as Record<string, unknown>).x).toBeUndefined()
})

const edgeCases = [
  basicConfig,
  'a:\n  b: c\n  d:\n  - e\n  - f: g\n    h: i\n',
  'a:\n- b:\n  - c\n  d: e\n',
  'a:\nb: c\n',
  'a: "x # y"\nb: \'it\'\n',
  'a: x # comment\n',
  'a: b\n  c\n',
  'a:\n  b: 1\n c: 2\n',
  'a: [1, 2]\n',
  'a: {}\nb: []\n',
  'a: |\n  text: x\n',
  'a: &x b\nc: *x\n',
  'a: b: c\n',
  'a: b:c\n',
  '- a\n- b\n',
  'a:\n    - b\n    - c: d\n      e: f\n',
  'a:\n- - b\n',
  'a: !!str b\n',
  'a: -x\nb: --y\nc:\n- --z\n- -\n',
  'a: "b\\n"\n',
  "a: 'b''c'\n",
  'a:\n-   b: c\n    d: e\n',
  'a: b\n...\nc: d\n',
  'a: ~\nb: null\nc:\n',
  'a: b\n---\nc: d\n',
  '"a": b\n',
  'a : b\n',
  'a: b\na: c\n',
  'a: @b\n',
  'a: `b`\n',
  'a: %b\n',
  'a: =b\n',
  'a: <<\n',
]
test.each(edgeCases)('the fast parser matches the full parser or returns null: %j', text => {
  const fastResult = runSteps(parseSimpleYaml(text))
  if (fastResult !== null) expect(fastResult.root).toEqual(parseYaml(text, { schema: 'failsafe' }))
})

test('parses kubectl output with the fast parser and records line numbers', () => {
  expect(runSteps(parseSimpleYaml(basicConfig))).not.toBeNull()
  expect(parseKubeconfig(basicConfig).users[0]).toMatchObject({ name: 'u', line: 14 })
  expect(parseKubeconfig(`${basicConfig}x: {}\ny: [1]\n`).users[0]).toMatchObject({ name: 'u', line: 14 })
})

test('preserves long base64 values in plain YAML, quoted YAML and JSON', () => {
  const data = Buffer.alloc(400, 9).toString('base64')
  const yaml = `users:\n- name: u\n  user:\n    client-key-data: ${data}\n`
  const quoted = `users:\n- name: "u"\n  user: {a: 1}\n- name: v\n  user:\n    client-key-data: "${data}"\n`
  expect(parseKubeconfig(yaml).users[0]?.fields).toEqual({ 'client-key-data': data })
  expect(parseKubeconfig(quoted).users[1]?.fields).toEqual({ 'client-key-data': data })
  expect(parseKubeconfig(JSON.stringify(parseYaml(yaml))).users[0]?.fields).toEqual({
    'client-key-data': data,
  })
})

test('reads the first document and warns only if another has content', () => {
  const first = 'kind: Config\ncurrent-context: a\n---\n'
  expect(parseKubeconfig(`${first}# end\n`).problem).toBeUndefined()
  expect(parseKubeconfig(`${first}current-context: b\n`)).toMatchObject({
    currentContext: 'a',
    problem: { message: expect.stringContaining('Line 3: only the first') },
  })
})
