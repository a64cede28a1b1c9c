/** Text formatting helpers: byte sizes, pluralization, truncation and Go-style quoting. */
export { formatBytes } from './bytes.ts'
export { findIntendedName, nearestName } from './nearestName.ts'
export { pluralize } from './pluralize.ts'
export { quoteGo, shortEscapes } from './quoteGo.ts'
export {
  capitalize,
  cutText,
  decodeUrlPart,
  decodeUtf8,
  excerpt,
  formatHex,
  hashText,
  splitFilterTerms,
  truncate,
} from './text.ts'
