import { isMapping } from '#shared/kube/index.ts'
import type { Draw } from '../patchRandom.ts'

/** Unquoted scalars whose type depends on the YAML dialect. */
const ambiguous =
  `y N yes No ON off yEs true False ~ null NULL nULL 0 -0 +1 007 0644 089 0o17 0O17 0x1F -0x1f 0X1F 0b101
  -0b11 0b-1 1_000 1__0 _1 0_8 1e3 1E+3 12e03 1e 1e400 1e21 1e-7 1.0 1.10 .5 -.5 .5_0 ._5 5. 1.2.3 1:30 22:22 3.14159265358979
  9007199254740993 9223372036854775807 -9223372036854775808 123456789012345678901234567890 2001-01-01
  2001-01-01T00:00:00Z 100m 1Gi = a#b a:b -x --flag=1 http://example.com:80/a`.split(/\s+/)

const words = ['one', 'two three', 'Grüße', '日本語', '😀', 'a-b', 'x.y/z', "it's", 'a\\b']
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
const unprintable = [...'\r\0\x1b\x7f\u0085\u00a0\u2028\u2029\ufeff\uffff']
const escapes = String.raw`\n \t \\ \" \0 \e \x41 \u00e9 \U0001F600 \N \_ \L \P`.split(' ')
const tagged = [
  '!!str 5',
  '!!int "0x10"',
  '!!float 1',
  '!!bool "yes"',
  '!!binary aGk=',
  '!custom 5',
  '! 5',
  '!!str ',
]

const several = <T>(draw: Draw, max: number, make: (index: number) => T): T[] =>
  Array.from({ length: 1 + draw.below(max) }, (_, index) => make(index))

/** Generates a string that a naive YAML printer would corrupt. */
export function awkwardString(draw: Draw): string {
  if (draw.isOneIn(3)) return draw.of(ambiguous)
  return several(draw, 5, () =>
    draw.of(draw.of([words, words, punctuation, punctuation, ambiguous, unprintable])),
  ).join('')
}

/** A placeholder that `StyledWriter` replaces with a random scalar. */
const anyScalar = Symbol('any scalar')

function randomShape(draw: Draw, depth: number): unknown {
  if (depth === 0 || draw.isOneIn(3)) return anyScalar
  if (draw.isOneIn(3)) return several(draw, 3, () => randomShape(draw, depth - 1))
  const key = (index: number): string => (index === 0 && draw.isOneIn(4) ? draw.of(ambiguous) : `k${index}`)
  return Object.fromEntries(several(draw, 4, index => [key(index), randomShape(draw, depth - 1)]))
}

/** A fixture with an extra `variation` field, written with random quoting, indentation, anchors and scalars. */
export function variationOf(draw: Draw, fixture: Readonly<Record<string, unknown>>, name: string): string {
  const object = { ...fixture, metadata: { name }, variation: several(draw, 3, () => randomShape(draw, 3)) }
  const root = draw.isOneIn(6) ? { apiVersion: 'v1', kind: 'List', items: [object] } : object
  const body = new StyledWriter(draw).document(root)
  const start = draw.of(['', '', '---\n', '# comment\n--- # comment\n', '\ufeff', '---\n---\n', '\n\n'])
  const text = start + body + draw.of(['\n', '\n', '', '\n\n', '\n...\n', '\n---\n', '\n# end'])
  return draw.isOneIn(6) ? text.replaceAll('\n', '\r\n') : text
}

/** Inserts or deletes a few characters to simulate typos. */
export function withTypos(draw: Draw, text: string): string {
  const characters = [...text]
  several(draw, 2, () => {
    const typo = draw.isOneIn(4) ? '' : draw.of(draw.isOneIn(10) ? unprintable : punctuation)
    characters.splice(draw.below(characters.length), draw.below(3), typo)
  })
  return characters.join('')
}

class StyledWriter {
  readonly #draw: Draw
  readonly #anchors: string[] = []
  readonly #mapAnchors: string[] = []

  constructor(draw: Draw) {
    this.#draw = draw
  }

  document(root: object): string {
    return this.#draw.isOneIn(10) ? this.#flow(root, 0) : this.#block(root, this.#draw.of([0, 0, 0, 2]))
  }

  #block(value: object, column: number): string {
    const draw = this.#draw
    const indent = ' '.repeat(column)
    const lines = Object.entries(value).map(([key, child]) => {
      if (Array.isArray(value)) return `${indent}-${this.#child(child, column, true)}`
      const label = draw.isOneIn(25) ? `? ${key}\n${indent}` : this.#string(key) + draw.of(['', '', ' '])
      return `${indent}${label}:${this.#child(child, column, false)}`
    })
    if ('k1' in value && draw.isOneIn(2)) {
      const sources = several(draw, 2, () => draw.of(['{k1: merged, m: 1}', ...this.#mapAnchors]))
      const at = sources.some(source => source.startsWith('*')) ? lines.length : draw.below(lines.length)
      lines.splice(at, 0, `${indent}<<: ${sources.length === 1 ? sources[0] : `[${sources.join(', ')}]`}`)
    }
    return lines.join(draw.of(['\n', '\n', '\n', '\n\n', '\n# comment\n', `\n${indent}\n`]))
  }

  /** The text after a colon or a dash. */
  #child(value: unknown, column: number, isItem: boolean): string {
    const draw = this.#draw
    if (value === anyScalar && this.#anchors.length > 0 && draw.isOneIn(6))
      return ` ${draw.of(this.#anchors)}`
    const isAnchored = draw.isOneIn(6)
    const inner = column + 2 + draw.below(3)
    let text: string
    if (typeof value === 'object' && value !== null && Object.keys(value).length > 0 && !draw.isOneIn(5)) {
      const block = this.#block(value, Array.isArray(value) && !isItem ? draw.of([column, inner]) : inner)
      text = isItem && !isAnchored && draw.isOneIn(2) ? block.slice(column + 1) : `\n${block}`
    } else if (value === anyScalar && draw.isOneIn(4)) text = ` ${this.#blockScalar(column)}`
    else
      text =
        draw.of([' ', ' ', '   ', `\n${' '.repeat(inner)}`]) +
        this.#flow(value, inner) +
        draw.of(['', '', ' ', '\t# comment'])
    if (!isAnchored) return text
    const name = `a${this.#anchors.length}`
    this.#anchors.push(`*${name}`)
    if (isMapping(value)) this.#mapAnchors.push(`*${name}`)
    return ` &${name}${text}`
  }

  #flow(value: unknown, column: number): string {
    const draw = this.#draw
    if (value === anyScalar) return this.#scalar(column)
    if (typeof value === 'string') return this.#string(value)
    if (typeof value !== 'object' || value === null) return String(value)
    const parts = Object.entries(value).map(
      ([key, child]) => (Array.isArray(value) ? '' : `${this.#string(key)}: `) + this.#flow(child, column),
    )
    const comma = draw.of([', ', ',', `,\n${' '.repeat(draw.below(column + 2))}`, ', # comment\n'])
    const body = parts.join(comma) + (parts.length > 0 && draw.isOneIn(5) ? comma : '')
    return Array.isArray(value) ? `[${body}]` : `{${body}}`
  }

  #string(text: string): string {
    const plain = /^[\w./+-]+$/.test(text) && !/^null$/i.test(text) ? [text, text, text] : []
    return this.#draw.of([...plain, JSON.stringify(text), `'${text.replaceAll("'", "''")}'`])
  }

  #scalar(column: number): string {
    const draw = this.#draw
    const wrap = (least: number): string =>
      draw.of(['\n', ' \n', '\n\n']) + ' '.repeat(least + draw.below(column + 2))
    const quoted = (extra: readonly string[]): string =>
      several(draw, 6, () => draw.of([draw.of(extra), 'word', ' ', ': ', ' # ', '}', wrap(0)])).join('')
    return draw.of([
      () => draw.of(ambiguous),
      () => draw.of(ambiguous),
      () => draw.of(tagged),
      () => several(draw, 3, () => draw.of(words)).join(wrap(column)),
      () => `'${quoted(["''", '"', '\\', '\t'])}'`,
      () => `"${quoted([...escapes, "'", '\\\n  ', '\\ '])}"`,
    ])()
  }

  #blockScalar(column: number): string {
    const draw = this.#draw
    const step = 1 + draw.below(4)
    const options = [draw.of(['', '-', '+']), draw.of(['', '', String(step)])]
    const header =
      draw.of(['|', '>']) + draw.of([options, options.toReversed()]).join('') + draw.of(['', ' # comment'])
    const lines = [
      'first',
      ...several(draw, 4, () =>
        draw.of([...words, '', '', ' ', '  more', '\ttab', '# text', 'a: b ', '---']),
      ),
    ]
    return [header, ...draw.of([[], [], ['']]), ...lines.map(line => ' '.repeat(column + step) + line)].join(
      '\n',
    )
  }
}
