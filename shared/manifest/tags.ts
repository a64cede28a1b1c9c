import { plainScalar } from './scalars.ts'

export const standardTagPrefix = 'tag:yaml.org,2002:'

/**
 * Resolves a tagged scalar like kubectl: `!!binary` is decoded and unknown tags yield strings.
 * @param onError called if the text is not valid for the tag
 */
export function taggedScalar(text: string, tag: string, refuse: (message: string) => void): unknown {
  if (!tag.startsWith(standardTagPrefix)) return text
  const name = tag.slice(standardTagPrefix.length)
  if (name === 'binary') return decodedBase64(text, refuse)
  if (!resolved.has(name)) return text
  const value = plainScalar(text)
  if (typeOf(value) === name || (name === 'float' && typeof value === 'number')) return value
  if (name === 'float' && typeof value === 'bigint') return Number(value)
  if (name === 'timestamp') return text
  refuse(`The value is not a valid !!${name}.`)
  return text
}

const resolved: ReadonlySet<string> = new Set(['bool', 'int', 'float', 'null', 'timestamp'])

function typeOf(value: unknown): string {
  if (value === null) return 'null'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'bigint') return 'int'
  return typeof value === 'number' ? (Number.isInteger(value) ? 'int' : 'float') : 'str'
}

const base64 = /^[A-Za-z0-9+/]*={0,2}$/

function decodedBase64(text: string, refuse: (message: string) => void): string {
  const digits = text.replace(/[\r\n]/g, '')
  if (digits.length % 4 !== 0 || !base64.test(digits)) {
    refuse('The !!binary value is not valid base64.')
    return text
  }
  const bytes = Uint8Array.from(atob(digits), character => character.charCodeAt(0))
  const decoded = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)
  // Go replaces invalid UTF-8 with U+FFFD, which would silently corrupt the value.
  if (decoded.includes('\ufffd'))
    refuse(
      'The !!binary value is not UTF-8 text and would be corrupted. Remove the tag if the field takes base64.',
    )
  return decoded
}
