import { expect, it, vi } from 'vitest'
import { reportBudget } from '#test/support/budget.ts'
import { JsonSplitter } from './splitJson.ts'
import type { SplitSink } from './splitSink.ts'
import { YamlSplitter } from './splitYaml.ts'

type SplitEvent = readonly [type: string, text: string, line: number]

function split(format: 'json' | 'yaml', text: string, chunkSize: number, maxBytes = 1000): SplitEvent[] {
  const events: SplitEvent[] = []
  const sink: SplitSink = {
    onValue: (bytes, line) => events.push(['value', bytes.toString(), line]),
    onItem: (bytes, line) => events.push(['item', bytes.toString(), line]),
    onListEnd: (bytes, line) => events.push(['listEnd', bytes.toString(), line]),
    onProblem: (line, message) => events.push(['problem', message.split(/[;:.]/)[0] ?? '', line]),
    onLog: () => void events.push(['log', '', 0]),
  }
  const splitter = format === 'json' ? new JsonSplitter(sink, maxBytes) : new YamlSplitter(sink, maxBytes)
  const bytes = Buffer.from(text)
  for (let offset = 0; offset < bytes.length; offset += chunkSize)
    splitter.push(Buffer.from(bytes.subarray(offset, offset + chunkSize)))
  splitter.end()
  return events
}

const truncatedMessage = 'The JSON value that starts on this line is incomplete'

const cases: readonly (readonly [
  label: string,
  format: 'json' | 'yaml',
  text: string,
  events: readonly SplitEvent[],
])[] = [
  [
    'concatenated values',
    'json',
    '{"a":1}{"b":"}"}\n{"c":[{}]}',
    [
      ['value', '{"a":1}', 1],
      ['value', '{"b":"}"}', 1],
      ['value', '{"c":[{}]}', 2],
    ],
  ],
  [
    'list items',
    'json',
    '{"kind":"List",\n"items":[\n{"x":"\\"]"},\n{"y":[1]}\n],"z":1}',
    [
      ['item', '{"x":"\\"]"}', 3],
      ['item', '{"y":[1]}', 4],
      ['listEnd', '{"kind":"List",\n"items":[],"z":1}', 1],
    ],
  ],
  [
    'a value with a nested items field',
    'json',
    '{"spec":{"items":[{"a":1}]}}',
    [['value', '{"spec":{"items":[{"a":1}]}}', 1]],
  ],
  [
    'a value containing the string "items"',
    'json',
    '{"a":"items","b":[{"c":1}]}',
    [['value', '{"a":"items","b":[{"c":1}]}', 1]],
  ],
  [
    'a top-level array',
    'json',
    '[{"a":1},{"b":2}]',
    [
      ['item', '{"a":1}', 1],
      ['item', '{"b":2}', 1],
      ['listEnd', '{}', 1],
    ],
  ],
  [
    'a truncated item',
    'json',
    '{"items":[{"a":1},\n{"b":',
    [
      ['item', '{"a":1}', 1],
      ['problem', truncatedMessage, 2],
      ['listEnd', '{}', 1],
    ],
  ],
  ['a truncated value', 'json', '\n{"a":"', [['problem', truncatedMessage, 2]]],
  [
    'values with invalid text between them',
    'json',
    '{"a":1}\ngarbage\nmore\n{"b":1}\n',
    [
      ['value', '{"a":1}', 1],
      ['problem', 'Invalid JSON', 2],
      ['value', '{"b":1}', 4],
    ],
  ],
  [
    'logs among the values',
    'json',
    '{"a":1}\n==== START logs for container c of pod a/b ====\n{"not":"an object"\n==== END logs for container c of pod a/b ====\n{"b":1}',
    [
      ['value', '{"a":1}', 1],
      ['log', '', 0],
      ['value', '{"b":1}', 5],
    ],
  ],
  [
    'flow style with comments',
    'json',
    '{ # a "brace {\n a: {b: "c"},\n}\n---\n{a: 1}',
    [
      ['value', '{ # a "brace {\n a: {b: "c"},\n}', 1],
      ['value', '{a: 1}', 5],
    ],
  ],
  [
    'documents',
    'yaml',
    '# first\na: 1\n---\nb: |\n  ---\n  x\n...\n--- # again\nc: 1\n',
    [
      ['value', '# first\na: 1\n', 1],
      ['value', 'b: |\n  ---\n  x\n', 4],
      ['value', 'c: 1\n', 9],
    ],
  ],
  [
    'a document that starts on the separator line',
    'yaml',
    '--- {a: 1}\n--- {b: 1}\n',
    [
      ['value', ' {a: 1}\n', 1],
      ['value', ' {b: 1}\n', 2],
    ],
  ],
  [
    'items of a list as kubectl writes it',
    'yaml',
    'apiVersion: v1\nitems:\n- a: 1\n  b:\n  - 2\n\n- c: |\n    - x\nkind: List\n',
    [
      ['item', '- a: 1\n  b:\n  - 2\n\n', 3],
      ['item', '- c: |\n    - x\n', 7],
      ['listEnd', 'apiVersion: v1\nitems:\nkind: List\n', 1],
    ],
  ],
  [
    'indented items',
    'yaml',
    'kind: List\nitems: # all\n  # one\n  - a: 1\n  - b: 1\n',
    [
      ['item', '  - a: 1\n', 4],
      ['item', '  - b: 1\n', 5],
      ['listEnd', 'kind: List\nitems: # all\n', 1],
    ],
  ],
  ['an empty list', 'yaml', 'kind: List\nitems: []\n', [['value', 'kind: List\nitems: []\n', 1]]],
  [
    'logs among the documents',
    'yaml',
    'a: 1\n==== START logs for container c of pod a/b ====\n--- x\n==== END logs for container c of pod a/b ====\nb: 1',
    [
      ['log', '', 0],
      ['value', 'a: 1\n', 1],
      ['value', 'b: 1', 5],
    ],
  ],
]

it.each(cases)('splits %s (%s) at any chunk size', (label, format, text, events) => {
  for (const chunkSize of [1, 2, 3, 7, 1000]) {
    const actual = split(format, text, chunkSize)
    if (label.startsWith('logs') && format === 'yaml') actual.sort()
    expect(actual, `chunk size ${chunkSize}`).toEqual(
      label.startsWith('logs') && format === 'yaml' ? [...events].sort() : events,
    )
  }
})

it.each([
  ['json', 'document', `{"a":"${'x'.repeat(200)}"}{"b":1}`, '{"b":1}'],
  ['json', 'list item', `{"items":[{"a":"${'x'.repeat(200)}"},{"b":1}]}`, '{"b":1}'],
  ['yaml', 'document', `a: ${'x'.repeat(200)}\n---\nb: 1\n`, 'b: 1\n'],
  ['yaml', 'list item', `items:\n- a: ${'x'.repeat(200)}\n- b: 1\n`, '- b: 1\n'],
] as const)('skips an oversized %s %s and continues', (format, _label, text, next) => {
  for (const chunkSize of [1, 50, 1000]) {
    const events = split(format, text, chunkSize, 100)
    expect(events[0]).toEqual([
      'problem',
      expect.stringContaining('it is larger than the limit'),
      expect.any(Number),
    ])
    expect(events[1]?.[1]).toBe(next)
  }
})

it('reports a 500 MB line once, without buffering it', () => {
  const sink: SplitSink = {
    onValue: vi.fn(),
    onItem: vi.fn(),
    onListEnd: vi.fn(),
    onProblem: vi.fn(),
    onLog: vi.fn(),
  }
  const splitter = new YamlSplitter(sink, 1000)
  const chunk = Buffer.alloc(1024 * 1024, 'x')
  const before = process.memoryUsage().arrayBuffers
  for (let index = 0; index < 500; index++) splitter.push(Buffer.from(chunk))
  splitter.end()
  expect(sink.onProblem).toHaveBeenCalledOnce()
  reportBudget('snapshot.endless-line', (process.memoryUsage().arrayBuffers - before) / 2 ** 20, 'MiB', 400)
})
