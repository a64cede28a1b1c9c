import { CelError } from '../values/value.ts'

/** A `%` directive in a format string. */
export interface Clause {
  readonly verb: 's' | 'd' | 'f' | 'e' | 'b' | 'x' | 'X' | 'o'
  /** Null if no precision is specified. */
  readonly precision: number | null
}

export interface Placed {
  readonly clause: Clause
  /** The index of the clause's argument. */
  readonly index: number
}

const hexFault = 'only integers, byte buffers, and strings can be formatted as hex'

/** Error messages for an argument of the wrong type. */
export const clauseFaults: Readonly<Record<Clause['verb'], string>> = {
  s: 'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
  d: 'decimal clause can only be used on integers',
  f: 'fixed-point clause can only be used on doubles',
  e: 'scientific clause can only be used on doubles',
  b: 'only integers and bools can be formatted as binary',
  x: hexFault,
  X: hexFault,
  o: 'octal clause can only be used on integers',
}

/**
 * Tokenizes a format string, ending with an error if it is malformed or has too few arguments. Which error
 * takes precedence differs between compile time and run time.
 */
export function* readTemplate(
  template: string,
  size: number,
  looks: 'whenCompiled' | 'whenRun',
): Generator<string | Placed | CelError> {
  let [at, index] = [0, 0]
  while (at < template.length) {
    const percent = template.indexOf('%', at)
    if (percent < 0) return yield template.slice(at)
    yield template.slice(at, percent)
    if (template.charAt(percent + 1) === '%') {
      yield '%'
      at = percent + 2
      continue
    }
    const ended = percent + 1 >= template.length ? new CelError('unexpected end of string') : null
    const lacking = index >= size ? new CelError(`index ${index} out of range`) : null
    const fault = looks === 'whenRun' ? (lacking ?? ended) : (ended ?? lacking)
    if (fault !== null) return yield fault
    const read = readClause(template.slice(percent + 1))
    if (typeof read === 'string') return yield new CelError(`could not parse formatting clause: ${read}`)
    yield { clause: read.clause, index }
    index += 1
    at = percent + 1 + read.length
  }
}

/** Returns an error message if the clause is invalid. */
function readClause(text: string): { readonly clause: Clause; readonly length: number } | string {
  const digits = /^\.([0-9]*)/.exec(text)?.[1]
  const behind = digits === undefined ? 0 : digits.length + 1
  const wrongPrecision = (why: string): string => `error while parsing precision: ${why}`
  if (digits !== undefined && behind >= text.length)
    return wrongPrecision('could not find end of precision specifier')
  const precision = digits === undefined ? null : Number(digits)
  const fault =
    digits === '' ? 'invalid syntax' : precision !== null && precision > 2 ** 63 ? 'value out of range' : null
  if (fault !== null)
    return wrongPrecision(
      `error while converting precision to integer: strconv.Atoi: parsing "${digits}": ${fault}`,
    )
  const verb = text.charAt(behind)
  if (isVerb(verb)) return { clause: { verb, precision }, length: behind + 1 }
  // For a multibyte character, the API server reports only the first byte.
  const [byte = 0] = new TextEncoder().encode(text.slice(behind, behind + 2))
  return `unrecognized formatting clause "${String.fromCharCode(byte)}"`
}

const isVerb = (text: string): text is Clause['verb'] =>
  text !== '' && text in clauseFaults && text.length === 1
