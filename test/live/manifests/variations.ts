import { isMapping } from '#shared/kube/index.ts'
import type { SeededRandom } from '../patchRandom.ts'

/** Unquoted scalars whose type depends on the YAML dialect. */
const ambiguousScalars =
  `y N yes No ON off yEs true False ~ null NULL nULL 0 -0 +1 007 0644 089 0o17 0O17 0x1F -0x1f 0X1F 0b101
  -0b11 0b-1 1_000 1__0 _1 0_8 1e3 1E+3 12e03 1e 1e400 1e21 1e-7 1.0 1.10 .5 -.5 .5_0 ._5 5. 1.2.3 1:30 22:22 3.14159265358979
  9007199254740993 9223372036854775807 -9223372036854775808 123456789012345678901234567890 2001-01-01
  2001-01-01T00:00:00Z 100m 1Gi = a#b a:b -x --flag=1 http://example.com:80/a`.split(/\s+/)

const sampleStrings = ['one', 'two three', 'Grüße', '日本語', '😀', 'a-b', 'x.y/z', "it's", 'a\\b']
const punctuation = [
  ...'#:-?,[]{}&*!|>%@`"\' \t\n\n\n',
  ': ',
  ' #',
  '  ',
  '\n\n',
  '---',
  '...',
  '<<',
  '{{ a }}',
]
const unprintableChars = [...'\r\0\x1b\x7f\u0085\u00a0\u2028\u2029\ufeff\uffff']
const escapes = String.raw`\n \t \\ \" \0 \e \x41 \u00e9 \U0001F600 \N \_ \L \P`.split(' ')
const taggedScalars = [
  '!!str 5',
  '!!int "0x10"',
  '!!float 1',
  '!!bool "yes"',
  '!!binary aGk=',
  '!custom 5',
  '! 5',
  '!!str ',
]

const repeatUpTo = <T>(random: SeededRandom, max: number, make: (index: number) => T): T[] =>
  Array.from({ length: 1 + random.below(max) }, (_, index) => make(index))

/** Generates a string that a naive YAML printer would corrupt. */
export function trickyString(random: SeededRandom): string {
  if (random.isOneIn(3)) return random.pick(ambiguousScalars)
  return repeatUpTo(random, 5, () =>
    random.pick(
      random.pick([
        sampleStrings,
        sampleStrings,
        punctuation,
        punctuation,
        ambiguousScalars,
        unprintableChars,
      ]),
    ),
  ).join('')
}

/** A placeholder that `StyledWriter` replaces with a random scalar. */
const anyScalar = Symbol('any scalar')

function randomShape(random: SeededRandom, depth: number): unknown {
  if (depth === 0 || random.isOneIn(3)) return anyScalar
  if (random.isOneIn(3)) return repeatUpTo(random, 3, () => randomShape(random, depth - 1))
  const key = (index: number): string =>
    index === 0 && random.isOneIn(4) ? random.pick(ambiguousScalars) : `k${index}`
  return Object.fromEntries(repeatUpTo(random, 4, index => [key(index), randomShape(random, depth - 1)]))
}

/** A fixture with an extra `variation` field, written with random quoting, indentation, anchors and scalars. */
export function createVariation(
  random: SeededRandom,
  fixture: Readonly<Record<string, unknown>>,
  name: string,
): string {
  const object = {
    ...fixture,
    metadata: { name },
    variation: repeatUpTo(random, 3, () => randomShape(random, 3)),
  }
  const root = random.isOneIn(6) ? { apiVersion: 'v1', kind: 'List', items: [object] } : object
  const body = new StyledWriter(random).document(root)
  const start = random.pick(['', '', '---\n', '# comment\n--- # comment\n', '\ufeff', '---\n---\n', '\n\n'])
  const text = start + body + random.pick(['\n', '\n', '', '\n\n', '\n...\n', '\n---\n', '\n# end'])
  return random.isOneIn(6) ? text.replaceAll('\n', '\r\n') : text
}

/** Inserts or deletes a few characters to simulate typos. */
export function withTypos(random: SeededRandom, text: string): string {
  const characters = [...text]
  repeatUpTo(random, 2, () => {
    const typo = random.isOneIn(4) ? '' : random.pick(random.isOneIn(10) ? unprintableChars : punctuation)
    characters.splice(random.below(characters.length), random.below(3), typo)
  })
  return characters.join('')
}

class StyledWriter {
  readonly #random: SeededRandom
  readonly #anchors: string[] = []
  readonly #mapAnchors: string[] = []

  constructor(random: SeededRandom) {
    this.#random = random
  }

  document(root: object): string {
    return this.#random.isOneIn(10) ? this.#flow(root, 0) : this.#block(root, this.#random.pick([0, 0, 0, 2]))
  }

  #block(value: object, column: number): string {
    const random = this.#random
    const indent = ' '.repeat(column)
    const lines = Object.entries(value).map(([key, child]) => {
      if (Array.isArray(value)) return `${indent}-${this.#child(child, column, true)}`
      const label = random.isOneIn(25)
        ? `? ${key}\n${indent}`
        : this.#string(key) + random.pick(['', '', ' '])
      return `${indent}${label}:${this.#child(child, column, false)}`
    })
    if ('k1' in value && random.isOneIn(2)) {
      const sources = repeatUpTo(random, 2, () => random.pick(['{k1: merged, m: 1}', ...this.#mapAnchors]))
      const position = sources.some(source => source.startsWith('*'))
        ? lines.length
        : random.below(lines.length)
      lines.splice(
        position,
        0,
        `${indent}<<: ${sources.length === 1 ? sources[0] : `[${sources.join(', ')}]`}`,
      )
    }
    return lines.join(random.pick(['\n', '\n', '\n', '\n\n', '\n# comment\n', `\n${indent}\n`]))
  }

  /** The text after a colon or a dash. */
  #child(value: unknown, column: number, isItem: boolean): string {
    const random = this.#random
    if (value === anyScalar && this.#anchors.length > 0 && random.isOneIn(6))
      return ` ${random.pick(this.#anchors)}`
    const isAnchored = random.isOneIn(6)
    const childColumn = column + 2 + random.below(3)
    let text: string
    if (typeof value === 'object' && value !== null && Object.keys(value).length > 0 && !random.isOneIn(5)) {
      const block = this.#block(
        value,
        Array.isArray(value) && !isItem ? random.pick([column, childColumn]) : childColumn,
      )
      text = isItem && !isAnchored && random.isOneIn(2) ? block.slice(column + 1) : `\n${block}`
    } else if (value === anyScalar && random.isOneIn(4)) text = ` ${this.#blockScalar(column)}`
    else
      text =
        random.pick([' ', ' ', '   ', `\n${' '.repeat(childColumn)}`]) +
        this.#flow(value, childColumn) +
        random.pick(['', '', ' ', '\t# comment'])
    if (!isAnchored) return text
    const name = `a${this.#anchors.length}`
    this.#anchors.push(`*${name}`)
    if (isMapping(value)) this.#mapAnchors.push(`*${name}`)
    return ` &${name}${text}`
  }

  #flow(value: unknown, column: number): string {
    const random = this.#random
    if (value === anyScalar) return this.#scalar(column)
    if (typeof value === 'string') return this.#string(value)
    if (typeof value !== 'object' || value === null) return String(value)
    const parts = Object.entries(value).map(
      ([key, child]) => (Array.isArray(value) ? '' : `${this.#string(key)}: `) + this.#flow(child, column),
    )
    const comma = random.pick([', ', ',', `,\n${' '.repeat(random.below(column + 2))}`, ', # comment\n'])
    const body = parts.join(comma) + (parts.length > 0 && random.isOneIn(5) ? comma : '')
    return Array.isArray(value) ? `[${body}]` : `{${body}}`
  }

  #string(text: string): string {
    const plain = /^[\w./+-]+$/.test(text) && !/^null$/i.test(text) ? [text, text, text] : []
    return this.#random.pick([...plain, JSON.stringify(text), `'${text.replaceAll("'", "''")}'`])
  }

  #scalar(column: number): string {
    const random = this.#random
    const wrap = (minIndent: number): string =>
      random.pick(['\n', ' \n', '\n\n']) + ' '.repeat(minIndent + random.below(column + 2))
    const quoted = (extra: readonly string[]): string =>
      repeatUpTo(random, 6, () =>
        random.pick([random.pick(extra), 'word', ' ', ': ', ' # ', '}', wrap(0)]),
      ).join('')
    return random.pick([
      () => random.pick(ambiguousScalars),
      () => random.pick(ambiguousScalars),
      () => random.pick(taggedScalars),
      () => repeatUpTo(random, 3, () => random.pick(sampleStrings)).join(wrap(column)),
      () => `'${quoted(["''", '"', '\\', '\t'])}'`,
      () => `"${quoted([...escapes, "'", '\\\n  ', '\\ '])}"`,
    ])()
  }

  #blockScalar(column: number): string {
    const random = this.#random
    const step = 1 + random.below(4)
    const options = [random.pick(['', '-', '+']), random.pick(['', '', String(step)])]
    const header =
      random.pick(['|', '>']) +
      random.pick([options, options.toReversed()]).join('') +
      random.pick(['', ' # comment'])
    const lines = [
      'first',
      ...repeatUpTo(random, 4, () =>
        random.pick([...sampleStrings, '', '', ' ', '  more', '\ttab', '# text', 'a: b ', '---']),
      ),
    ]
    return [
      header,
      ...random.pick([[], [], ['']]),
      ...lines.map(line => ' '.repeat(column + step) + line),
    ].join('\n')
  }
}
