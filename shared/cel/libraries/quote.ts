import { shortEscapes } from '#shared/text/index.ts'

/** Quotes a CEL string literal. Only characters that have a short escape are escaped. */
export function quoteCel(text: string): string {
  return `"${text.replace(/["\\\x07\b\f\n\r\t\v]/g, character => shortEscapes.get(character) ?? character)}"`
}
