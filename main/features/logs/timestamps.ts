const asciiZero = 0x30
const maxTimestampLength = 48

/** A line's timestamp, from the node's clock. */
export interface LineTime {
  /** Length of the timestamp and the space after it, or 0 if the line has none. */
  readonly prefixLength: number
  /** Whole seconds since the epoch. */
  readonly second: number
  readonly nanosecond: number
}

const noTimestamp: LineTime = { prefixLength: 0, second: 0, nanosecond: 0 }

/** Parses log timestamps. Caches the current hour, which consecutive lines usually share. */
export class TimestampParser {
  /** The cached hour as the number YYYYMMDDHH, and its start in epoch seconds. */
  #hourKey = -1
  #hourStart = 0

  /** Parses the kubelet's RFC 3339 prefix, such as `2026-01-02T03:04:05.123Z`. The fraction is optional. */
  parse(bytes: Uint8Array): LineTime {
    // Check the `-`, `T` and `:` separators.
    if (bytes.length < 21 || bytes[4] !== 0x2d || bytes[10] !== 0x54 || bytes[13] !== 0x3a) return noTimestamp
    const dayKey =
      parseDigits(bytes, 0, 4) * 1e6 + parseDigits(bytes, 5, 2) * 1e4 + parseDigits(bytes, 8, 2) * 100
    const key = dayKey + parseDigits(bytes, 11, 2)
    const secondsIntoHour = parseDigits(bytes, 14, 2) * 60 + parseDigits(bytes, 17, 2)
    if (!Number.isFinite(key) || !Number.isFinite(secondsIntoHour)) return noTimestamp
    if (key !== this.#hourKey) this.#cacheHour(key, bytes)
    return this.#parseSuffix(bytes, this.#hourStart + secondsIntoHour)
  }

  #cacheHour(key: number, bytes: Uint8Array): void {
    this.#hourKey = key
    const date = [parseDigits(bytes, 0, 4), parseDigits(bytes, 5, 2) - 1, parseDigits(bytes, 8, 2)] as const
    this.#hourStart = Date.UTC(...date, parseDigits(bytes, 11, 2)) / 1000
  }

  /** Parses the fraction (0x2e is `.`), the zone (0x5a `Z`, 0x2b `+`, 0x2d `-`) and the trailing space. */
  #parseSuffix(bytes: Uint8Array, second: number): LineTime {
    let index = 19
    let nanosecond = 0
    if (bytes[index] === 0x2e) {
      let scale = 100_000_000
      for (index++; isDigit(bytes[index]); index++) {
        nanosecond += ((bytes[index] ?? asciiZero) - asciiZero) * scale
        scale = Math.floor(scale / 10)
      }
    }
    const zoneByte = bytes[index]
    let offsetSeconds = 0
    if (zoneByte === 0x5a) index++
    else if (zoneByte === 0x2b || zoneByte === 0x2d) {
      const offsetMinutes = parseDigits(bytes, index + 1, 2) * 60 + parseDigits(bytes, index + 4, 2)
      offsetSeconds = offsetMinutes * (zoneByte === 0x2d ? -60 : 60)
      index += 6
    } else return noTimestamp
    // An empty line may have no space after the timestamp.
    const isTerminated = index === bytes.length || bytes[index] === 0x20
    if (!isTerminated || index > maxTimestampLength || !Number.isFinite(offsetSeconds)) return noTimestamp
    const prefixLength = index === bytes.length ? index : index + 1
    return { prefixLength, second: second - offsetSeconds, nanosecond }
  }
}

function isDigit(byte: number | undefined): boolean {
  return byte !== undefined && byte >= asciiZero && byte <= 0x39
}

/** Returns NaN if any byte is not a digit. */
function parseDigits(bytes: Uint8Array, from: number, count: number): number {
  let value = 0
  for (let index = from; index < from + count; index++) {
    const byte = bytes[index]
    if (!isDigit(byte)) return Number.NaN
    value = value * 10 + ((byte ?? asciiZero) - asciiZero)
  }
  return value
}
