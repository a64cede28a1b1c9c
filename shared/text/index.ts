/** Text formatting helpers: byte sizes, pluralization, truncation and Go-style quoting. */
export { bytesText } from './bytes.ts'
export { counted } from './counted.ts'
export { nearestName } from './nearestName.ts'
export { quoteGo, shortEscapes } from './quoteGo.ts'
export { decodeUrlPart, decodeUtf8, excerpt, filterWords, hexDump, truncate } from './text.ts'
