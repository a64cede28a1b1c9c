/** Creates a seeded pseudorandom number generator (mulberry32). */
export function createRandom(seed: number): () => number {
  let state = seed >>> 0
  return () => {
    state = (state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}

type Kind =
  | 'int'
  | 'uint'
  | 'double'
  | 'text'
  | 'bool'
  | 'list'
  | 'map'
  | 'dyn'
  | 'optional'
  | 'duration'
  | 'time'

const kinds: readonly Kind[] = [
  ...(['int', 'int', 'text', 'text', 'bool', 'list', 'list', 'dyn', 'dyn'] as const),
  ...(['uint', 'double', 'map', 'optional', 'duration', 'time'] as const),
]

const leaves: Readonly<Record<Kind, readonly string[]>> = {
  int: ['0', '1', '-1', '2', '3', '7', '9223372036854775807', '-9223372036854775808', '0x10'],
  uint: ['0u', '1u', '3u', '18446744073709551615u'],
  double: ['0.0', '1.0', '-1.5', '2.5', '1e3', '1e300'],
  text: ["''", "'a'", "'web'", "'ä😀'", "'1'", "'1h'", '"x y"', "r'\\d'"],
  bool: ['true', 'false'],
  list: ['[]', '[1, 2, 3]', "['a', 'b']", '[1.5]', '[[1], []]', '[true, false]'],
  map: ['{}', "{'a': 1}", "{'a': 1, 'b': 2}", "{1: 'x'}", "{'m': {'n': [1]}}"],
  dyn: [
    ...['object', 'object.spec', 'object.spec.replicas', 'object.spec.list', 'object.spec.names'],
    ...['object.spec.text', 'object.spec.nothing', 'object.spec.missing', 'object.spec.ratio', 'oldObject'],
    ...['object.spec.containers', 'object.metadata.labels', 'object.spec.paused', 'object.spec.single'],
    ...['object.spec.mixed', 'object.spec.nested', 'dyn(1)', "dyn('a')", 'dyn([1])', 'dyn(null)'],
  ],
  optional: [
    'optional.none()',
    'optional.of(1)',
    "optional.of('a')",
    'object.?spec',
    'object.spec.?replicas',
    'object.?missing',
  ],
  duration: ["duration('1h')", "duration('-1.5s')", "duration('0s')"],
  time: ["timestamp('2026-01-02T03:04:05Z')", 'timestamp(0)', "timestamp('2024-02-29T12:00:00+02:00')"],
}

const infixOperators: readonly string[] = [
  '+',
  '-',
  '*',
  '/',
  '%',
  '==',
  '!=',
  '<',
  '<=',
  '>',
  '>=',
  'in',
  '&&',
  '||',
]
const quantifiers = ['all', 'exists', 'exists_one', 'filter', 'map'] as const
const zones = ["'UTC'", "'Europe/Berlin'", "'-03:30'"]

/** Generates random CEL expressions, most of which are well typed. */
export class ExpressionGenerator {
  readonly #random: () => number
  /** Variables bound by the enclosing macros. */
  readonly #variables: string[] = []

  constructor(seed: number) {
    this.#random = createRandom(seed)
  }

  /** @param depth the maximum nesting depth of operators */
  expression(depth = 4): string {
    return this.#generate(this.#pick(kinds), depth)
  }

  #pick<T>(items: readonly T[]): T {
    const picked = items[Math.floor(this.#random() * items.length)]
    if (picked === undefined) throw new Error('Cannot pick from an empty list.')
    return picked
  }

  #chance(probability: number): boolean {
    return this.#random() < probability
  }

  #generate(requestedKind: Kind, depth: number): string {
    const kind = this.#chance(0.03) ? this.#pick(kinds) : requestedKind
    if (this.#variables.length > 0 && this.#chance(0.25)) return this.#pick(this.#variables)
    if (depth <= 0 || this.#chance(0.15)) return this.#pick(leaves[kind])
    return this.#chance(0.12) ? this.#generic(kind, depth - 1) : this.#operation(kind, depth - 1)
  }

  /** Generates an expression form that works for any type. */
  #generic(kind: Kind, depth: number): string {
    switch (Math.floor(this.#random() * 6)) {
      case 0:
        return `(${this.#generate('bool', depth)} ? ${this.#generate(kind, depth)} : ${this.#generate(kind, depth)})`
      case 1:
        return `[${this.#generate(kind, depth)}][${this.#pick(['0', '0', '1', this.#generate('int', depth)])}]`
      case 2:
        return `{'k': ${this.#generate(kind, depth)}}.${this.#pick(['k', 'k', 'j'])}`
      case 3:
        return `optional.of(${this.#generate(kind, depth)}).orValue(${this.#generate(kind, depth)})`
      case 4:
        return `dyn(${this.#generate(kind, depth)})`
      default:
        return `(${this.#generate(kind, depth)})`
    }
  }

  #operation(kind: Kind, depth: number): string {
    const operand = (operandKind: Kind): string => this.#generate(operandKind, depth)
    switch (kind) {
      case 'int':
        return this.#pick([
          () => `(${operand('int')} ${this.#pick(infixOperators.slice(0, 5))} ${operand('int')})`,
          () => `-(${operand('int')})`,
          () => `size(${operand(this.#pick(['text', 'list', 'map', 'dyn']))})`,
          () => `${operand('list')}.size()`,
          () => `int(${operand(this.#pick(['text', 'double', 'uint', 'dyn', 'duration']))})`,
          () =>
            `${operand('time')}.${this.#pick(['getHours', 'getMonth', 'getDayOfYear'])}(${this.#pick(['', ...zones])})`,
          () => `${operand('duration')}.getSeconds()`,
        ])()
      case 'uint':
        return this.#pick([
          () => `(${operand('uint')} ${this.#pick(infixOperators.slice(0, 5))} ${operand('uint')})`,
          () => `uint(${operand('int')})`,
        ])()
      case 'double':
        return this.#pick([
          () => `(${operand('double')} ${this.#pick(infixOperators.slice(0, 4))} ${operand('double')})`,
          () => `double(${operand('int')})`,
        ])()
      case 'text':
        return this.#pick([
          () => `(${operand('text')} + ${operand('text')})`,
          () => `string(${operand(this.#pick(['int', 'double', 'bool', 'duration', 'time', 'dyn']))})`,
        ])()
      case 'bool':
        return this.#boolean(depth)
      case 'list':
        return this.#list(depth)
      case 'map':
        return this.#pick([
          () => `{${operand('text')}: ${operand('int')}}`,
          () => `{${operand('text')}: ${operand('dyn')}, 'z': ${operand('dyn')}}`,
          () => `{?'o': ${operand('optional')}}`,
          () => this.#macro('transformMap', operand('list'), 'int', depth),
        ])()
      case 'dyn':
        return this.#pick([
          () => `dyn(${operand(this.#pick(kinds))})`,
          () => `${operand('dyn')}.${this.#pick(['spec', 'list', 'name', 'missing', 'replicas'])}`,
          () => `${operand('dyn')}[${operand(this.#pick(['int', 'text', 'dyn']))}]`,
          () => `(${operand('dyn')} ${this.#pick(infixOperators)} ${operand(this.#pick(kinds))})`,
        ])()
      case 'optional':
        return this.#pick([
          () => `${operand('dyn')}.?${this.#pick(['spec', 'list', 'missing'])}`,
          () => `${operand('list')}[?${operand('int')}]`,
          () => `${operand('optional')}.or(${operand('optional')})`,
          () => `optional.ofNonZeroValue(${operand(this.#pick(kinds))})`,
          () => this.#macro('optMap', operand('optional'), 'int', depth),
          () => `${operand('list')}.${this.#pick(['first', 'last'])}()`,
        ])()
      case 'duration':
        return this.#pick([
          () => `(${operand('duration')} ${this.#pick(['+', '-'])} ${operand('duration')})`,
          () => `(${operand('time')} - ${operand('time')})`,
        ])()
      case 'time':
        return `(${operand('time')} ${this.#pick(['+', '-'])} ${operand('duration')})`
    }
  }

  #boolean(depth: number): string {
    const operand = (operandKind: Kind): string => this.#generate(operandKind, depth)
    const sharedKind = this.#pick(kinds)
    return this.#pick([
      () => `(${operand('bool')} ${this.#pick(['&&', '||'])} ${operand('bool')})`,
      () => `!(${operand('bool')})`,
      () => `(${operand(sharedKind)} ${this.#pick(['==', '!=', '<', '>='])} ${operand(sharedKind)})`,
      () => `(${operand(sharedKind)} in ${operand('list')})`,
      () => `(${operand('text')} in ${operand('map')})`,
      () => `has(${operand('dyn')}.${this.#pick(['spec', 'missing', 'list'])})`,
      () =>
        `${operand('text')}.${this.#pick(['contains', 'startsWith', 'endsWith', 'matches'])}(${operand('text')})`,
      () => this.#macro(this.#pick(quantifiers.slice(0, 3)), operand('list'), 'bool', depth),
      () => `${operand('optional')}.hasValue()`,
    ])()
  }

  #list(depth: number): string {
    const operand = (operandKind: Kind): string => this.#generate(operandKind, depth)
    const kind = this.#pick(kinds)
    return this.#pick([
      () => `[${operand(kind)}, ${operand(kind)}]`,
      () => `(${operand('list')} + ${operand('list')})`,
      () => `[?${operand('optional')}]`,
      () => this.#macro('map', operand('list'), kind, depth),
      () => this.#macro('filter', operand('list'), 'bool', depth),
      () => this.#macro('transformList', operand('list'), kind, depth),
    ])()
  }

  #macro(name: string, range: string, body: Kind, depth: number): string {
    const hasTwoVariables = name.startsWith('transform')
    const variables = hasTwoVariables ? ['i', 'v'] : [this.#pick(['x', 'y'])]
    this.#variables.push(...variables)
    const source = `${range}.${name}(${variables.join(', ')}, ${this.#generate(body, depth)})`
    this.#variables.length -= variables.length
    return source
  }
}
