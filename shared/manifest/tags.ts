import { resolvePlainScalar } from './scalars.ts'

export const standardTagPrefix = 'tag:yaml.org,2002:'

/**
 * Resolves a tagged scalar like kubectl: `!!binary` is decoded and unknown tags yield strings.
 * @param onError called if the text is not valid for the tag
 */
export function resolveTaggedScalar(text: string, tag: string, onError: (message: string) => void): unknown {
  if (!tag.startsWith(standardTagPrefix)) return text
  const name = tag.slice(standardTagPrefix.length)
  if (name === 'binary') return decodeBase64(text, onError)
  if (!resolvableTags.has(name)) return text
  const value = resolvePlainScalar(text)
  if (yamlTypeOf(value) === name || (name === 'float' && typeof value === 'number')) return value
  if (name === 'float' && typeof value === 'bigint') return Number(value)
  if (name === 'timestamp') return text
  onError(`The value is not a valid !!${name}.`)
  return text
}

const resolvableTags: ReadonlySet<string> = new Set(['bool', 'int', 'float', 'null', 'timestamp'])

function yamlTypeOf(value: unknown): string {
  if (value === null) return 'null'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'bigint') return 'int'
  return typeof value === 'number' ? (Number.isInteger(value) ? 'int' : 'float') : 'str'
}

const base64Pattern = /^[A-Za-z0-9+/]*={0,2}$/

function decodeBase64(text: string, onError: (message: string) => void): string {
  const encoded = text.replace(/[\r\n]/g, '')
  if (encoded.length % 4 !== 0 || !base64Pattern.test(encoded)) {
    onError('The !!binary value is not valid base64.')
    return text
  }
  const bytes = Uint8Array.from(atob(encoded), character => character.charCodeAt(0))
  const decoded = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)
  // Go replaces invalid UTF-8 with U+FFFD, which would silently corrupt the value.
  if (decoded.includes('\ufffd'))
    onError(
      'The !!binary value is not UTF-8 text and would be corrupted. Remove the tag if the field takes base64.',
    )
  return decoded
}
