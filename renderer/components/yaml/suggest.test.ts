import { expect, it } from 'vitest'
import { getLineContext, type Lines } from './outline.ts'
import { getFieldHint, getSuggestions } from './suggest.ts'

const schema = {
  root: 'Deployment',
  schemas: {
    Deployment: {
      type: 'object',
      properties: {
        apiVersion: { type: 'string' },
        kind: { type: 'string' },
        spec: { $ref: '#/components/schemas/Spec' },
      },
    },
    Spec: {
      type: 'object',
      required: ['selector'],
      properties: {
        replicas: { type: 'integer', format: 'int32', description: 'Number of desired pods.', default: 1 },
        paused: { type: 'boolean' },
        selector: { type: 'object', properties: { matchLabels: { type: 'object' } } },
        containers: { type: 'array', items: { $ref: '#/components/schemas/Container' } },
      },
    },
    Container: {
      type: 'object',
      required: ['name'],
      properties: {
        name: { type: 'string' },
        imagePullPolicy: { type: 'string', enum: ['Always', 'IfNotPresent', 'Never'] },
        args: { type: 'array', items: { type: 'string' } },
      },
    },
  },
}

const getSchema = (apiVersion: string, kind: string) =>
  apiVersion === 'apps/v1' && kind === 'Deployment' ? schema : null

/** Splits text into lines and locates the `|` cursor marker. */
function parseCursor(text: string): {
  readonly lines: Lines
  readonly lineNumber: number
  readonly column: number
} {
  const before = text.slice(0, text.indexOf('|'))
  const lines = text.replace('|', '').split('\n')
  return {
    lines: { count: lines.length, line: lineNumber => lines[lineNumber - 1] ?? '' },
    lineNumber: before.split('\n').length,
    column: before.length - before.lastIndexOf('\n') - 1,
  }
}

const header = 'apiVersion: apps/v1\nkind: Deployment\n'

it.each([
  [`${header}spec:\n  |`, ['selector', 'replicas', 'paused', 'containers']],
  [`${header}spec:\n  replicas: 1\n  pa|`, ['selector', 'paused', 'containers']],
  [`${header}spec:\n  containers:\n  - |`, ['name', 'imagePullPolicy', 'args']],
  [`${header}spec:\n  containers:\n    - name: a\n      |\n    - args: []\n`, ['imagePullPolicy', 'args']],
  [
    `${header}spec:\n  containers:\n  - name: a\n    args:\n    - x\n  - |\n`,
    ['name', 'imagePullPolicy', 'args'],
  ],
  [`${header}spec:\n  paused: |`, ['true', 'false']],
  [`${header}spec:\n  containers:\n  - imagePullPolicy: If|`, ['Always', 'IfNotPresent', 'Never']],
  ['a: 1\n|', ['apiVersion', 'kind', 'metadata', 'spec']],
  [`${header}---\n|`, ['apiVersion', 'kind', 'metadata', 'spec']],
  [`|\n${header}spec:\n`, []],
])('for %j, suggests %j', (text, labels) => {
  const { lines, lineNumber, column } = parseCursor(text)
  const suggestions = getSuggestions(lines, lineNumber, column, getSchema)
  const sorted = [...(suggestions?.options ?? [])].sort((a, b) => b.rank - a.rank)
  expect(sorted.map(({ label }) => label)).toEqual(labels)
})

it.each([`${header}spec:\n  # pa|`, `${header}spec: {pa|}`, `${header}spec:\n  replicas: 1|`])(
  'suggests nothing for %j',
  text => {
    const { lines, lineNumber, column } = parseCursor(text)
    expect(getSuggestions(lines, lineNumber, column, getSchema)).toBeNull()
  },
)

it('inserts an indented line after object and list fields', () => {
  const { lines, lineNumber, column } = parseCursor(`${header}spec:\n  |`)
  const texts = getSuggestions(lines, lineNumber, column, getSchema)?.options.map(({ text }) => text)
  expect(texts).toEqual(['replicas: ', 'paused: ', 'selector:\n    ', 'containers:\n  - '])
})

it('documents a key with its path, type and default', () => {
  const { lines, lineNumber, column } = parseCursor(`${header}spec:\n  repl|icas: 1\n`)
  expect(getFieldHint(lines, lineNumber, column, getSchema)).toEqual({
    title: 'spec.replicas',
    type: 'integer (int32)',
    text: 'Number of desired pods.\nDefault: 1',
    from: 2,
    to: 10,
  })
})

it('finds the path in invalid YAML at the end of a long list', () => {
  const items = Array.from({ length: 20_000 }, (_, index) => `  - name: c${index}\n    args: [x]`).join('\n')
  const { lines, lineNumber, column } = parseCursor(`${header}spec:\n  containers:\n${items}\n    |x: [\n`)
  expect(getLineContext(lines, lineNumber, column).path).toEqual(['spec', 'containers', '[]'])
})
