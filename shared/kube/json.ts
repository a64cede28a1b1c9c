/**
 * JSON with whole numbers of 64 bits, which Kubernetes has and a double has not: beyond 2^53 they are bigints.
 * Any field of any object may hold one, so `JSON.stringify` itself is taught to write their digits, by the hook
 * that the language has for it (tc39/proposal-json-parse-with-source), and no caller has to think of it.
 */
Object.defineProperty(BigInt.prototype, 'toJSON', {
  configurable: true,
  value(this: bigint) {
    return (JSON as JSON & { rawJSON(text: string): unknown }).rawJSON(String(this))
  },
})

/** 2^53 has 16 digits. A reviver makes parsing several times slower, so it is handed in only where they stand. */
const longNumber = /(?<![\w".])\d{16}/

/** `JSON.parse` without a digit lost: for all that is compared or may be written back. @throws SyntaxError */
export function parseExact(text: string): unknown {
  try {
    return longNumber.test(text) ? JSON.parse(text, exact) : JSON.parse(text)
  } catch (error) {
    // A reviver takes fewer levels than a server: one object of thousands of them must not hide a whole list.
    if (error instanceof RangeError) return JSON.parse(text)
    throw error
  }
}

/** The same numbers are bigints as in YAML (`shared/manifest`), so that a printed object reads as itself. */
function exact(_key: string, value: unknown, { source = '' } = {}): unknown {
  if (Number.isSafeInteger(value) || !/^-?\d+$/.test(source)) return value
  const whole = BigInt(source)
  return whole >= -(2n ** 63n) && whole < 2n ** 64n ? whole : value
}

/** Returns undefined for invalid JSON. */
export function tryParseJson(text: string, parse: (text: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text)
  } catch {
    return undefined
  }
}

export const tryParseExact = (text: string): unknown => tryParseJson(text, parseExact)
