import { CelError } from '../values/value.ts'

/** A `%` directive in a format string. */
export interface Clause {
  readonly verb: 's' | 'd' | 'f' | 'e' | 'b' | 'x' | 'X' | 'o'
  /** Null if no precision is specified. */
  readonly precision: number | null
}

export interface IndexedClause {
  readonly clause: Clause
  /** The index of the clause's argument. */
  readonly index: number
}

const hexTypeError = 'only integers, byte buffers, and strings can be formatted as hex'

/** Error messages for an argument of the wrong type. */
export const clauseTypeErrors: Readonly<Record<Clause['verb'], string>> = {
  s: 'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
  d: 'decimal clause can only be used on integers',
  f: 'fixed-point clause can only be used on doubles',
  e: 'scientific clause can only be used on doubles',
  b: 'only integers and bools can be formatted as binary',
  x: hexTypeError,
  X: hexTypeError,
  o: 'octal clause can only be used on integers',
}

/**
 * Tokenizes a format string, ending with an error if it is malformed or has too few arguments. Which error
 * takes precedence differs between compile time and run time.
 */
export function* tokenizeFormat(
  template: string,
  argumentCount: number,
  phase: 'compile' | 'runtime',
): Generator<string | IndexedClause | CelError> {
  let [offset, index] = [0, 0]
  while (offset < template.length) {
    const percentIndex = template.indexOf('%', offset)
    if (percentIndex < 0) return yield template.slice(offset)
    yield template.slice(offset, percentIndex)
    if (template.charAt(percentIndex + 1) === '%') {
      yield '%'
      offset = percentIndex + 2
      continue
    }
    const endError = percentIndex + 1 >= template.length ? new CelError('unexpected end of string') : null
    const argumentError = index >= argumentCount ? new CelError(`index ${index} out of range`) : null
    const error = phase === 'runtime' ? (argumentError ?? endError) : (endError ?? argumentError)
    if (error !== null) return yield error
    const parsed = parseClause(template.slice(percentIndex + 1))
    if (typeof parsed === 'string') return yield new CelError(`could not parse formatting clause: ${parsed}`)
    yield { clause: parsed.clause, index }
    index += 1
    offset = percentIndex + 1 + parsed.length
  }
}

/** Returns an error message if the clause is invalid. */
function parseClause(text: string): { readonly clause: Clause; readonly length: number } | string {
  const digits = /^\.([0-9]*)/.exec(text)?.[1]
  const verbOffset = digits === undefined ? 0 : digits.length + 1
  const precisionError = (detail: string): string => `error while parsing precision: ${detail}`
  if (digits !== undefined && verbOffset >= text.length)
    return precisionError('could not find end of precision specifier')
  const precision = digits === undefined ? null : Number(digits)
  const error =
    digits === '' ? 'invalid syntax' : precision !== null && precision > 2 ** 63 ? 'value out of range' : null
  if (error !== null)
    return precisionError(
      `error while converting precision to integer: strconv.Atoi: parsing "${digits}": ${error}`,
    )
  const verb = text.charAt(verbOffset)
  if (isVerb(verb)) return { clause: { verb, precision }, length: verbOffset + 1 }
  // For a multibyte character, the API server reports only the first byte.
  const [byte = 0] = new TextEncoder().encode(text.slice(verbOffset, verbOffset + 2))
  return `unrecognized formatting clause "${String.fromCharCode(byte)}"`
}

const isVerb = (text: string): text is Clause['verb'] =>
  text !== '' && text in clauseTypeErrors && text.length === 1
