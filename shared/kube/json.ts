/**
 * Any Kubernetes field can contain an int64, which is parsed as a bigint above 2^53. This hook lets plain
 * `JSON.stringify` serialize them (see tc39/proposal-json-parse-with-source).
 */
Object.defineProperty(BigInt.prototype, 'toJSON', {
  configurable: true,
  value(this: bigint) {
    return (JSON as JSON & { rawJSON(text: string): unknown }).rawJSON(String(this))
  },
})

/** 2^53 has 16 digits. A reviver is several times slower, so use one only if this matches. */
const longNumberPattern = /(?<![\w".])\d{16}/

/**
 * `JSON.parse` that preserves int64 values. Use it for data that is compared or written back.
 * @throws SyntaxError
 */
export function parseJsonExact(text: string): unknown {
  try {
    return longNumberPattern.test(text) ? JSON.parse(text, reviveBigInt) : JSON.parse(text)
  } catch (error) {
    // A reviver overflows the stack on deep nesting, and one such object must not fail a whole list.
    if (error instanceof RangeError) return JSON.parse(text)
    throw error
  }
}

/** Uses the same bigint range as the YAML parser, so printed objects round-trip. */
function reviveBigInt(_key: string, value: unknown, { source = '' } = {}): unknown {
  if (Number.isSafeInteger(value) || !/^-?\d+$/.test(source)) return value
  const integer = BigInt(source)
  return integer >= -(2n ** 63n) && integer < 2n ** 64n ? integer : value
}

/** Returns undefined for invalid JSON. */
export function tryParseJson(text: string, parse: (text: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text)
  } catch {
    return undefined
  }
}

export const tryParseJsonExact = (text: string): unknown => tryParseJson(text, parseJsonExact)
