import { expect, it } from 'vitest'
import { pick, seededRandom } from '#test/support/random.ts'
import { formatCel } from './celFormat.ts'
import { tokenizeCel } from './celTokens.ts'

const format = (source: string) =>
  formatCel(tokenizeCel(source))
    .map(piece => (typeof piece === 'string' ? piece : piece.text))
    .join('')
const significantTokens = (source: string) =>
  tokenizeCel(source)
    .filter(({ type }) => type !== 'space')
    .map(({ text }) => text)

it('breaks a long expression at its weakest operator, and indents a macro’s body', () => {
  const source =
    "object.kind != 'Pod' || object.spec.containers.all(c, has(c.securityContext) && has(c.securityContext.allowPrivilegeEscalation) && c.securityContext.?privileged.orValue(false) == false)"
  expect(format(source).split('\n')).toEqual([
    "object.kind != 'Pod' ||",
    'object.spec.containers.all(c,',
    '  has(c.securityContext) &&',
    '  has(c.securityContext.allowPrivilegeEscalation) &&',
    '  c.securityContext.?privileged.orValue(false) == false',
    ')',
  ])
})

it.each([
  ['a short expression', 'a  &&  b'],
  ['an indented expression', 'a ||\n    b'],
  ['a comment', `${'a && '.repeat(40)}b // why\n&& c`],
  ['unbalanced brackets', `(${'a && '.repeat(40)}b`],
  ['deep nesting', `${'('.repeat(5000)}a${')'.repeat(5000)}`],
])('leaves %s as it is', (_, source) => expect(format(source)).toBe(source))

it('changes only the white space between tokens', () => {
  const random = seededRandom(53)
  const leaves = [
    'object.spec.?hostNetwork.orValue(false)',
    "'a ||  (b'",
    'x[?0]',
    "name in ['a', 'b']",
    '"""two\n  lines"""',
    '1.5e3',
  ]
  const generate = (depth: number): string => {
    if (depth === 0) return pick(random, leaves)
    const next = () => generate(Math.floor(random() * depth))
    const forms = [
      () => `${next()} || ${next()}&&${next()}`,
      () => `items.all(item,\n${next()})`,
      () => `(${next()} ? ${next()} : ${next()})`,
      () => `{'key': ${next()}, 'other': [${next()}, ${next()}]}`,
    ]
    return pick(random, forms)()
  }
  const sources = Array.from({ length: 300 }, () => generate(6))
  for (const source of sources) expect(significantTokens(format(source))).toEqual(significantTokens(source))
  expect(sources.filter(source => format(source) !== source).length).toBeGreaterThan(50)
})
