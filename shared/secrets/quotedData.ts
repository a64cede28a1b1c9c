/** Recognizes Secret data in a message by its form, because its values are usually not known. */
import { type Fields, isMapping, mapStrings } from '#shared/kube/index.ts'
import { hiddenValueText } from './masks.ts'

// In each pattern, a quotation can be escaped several times, or cut off by the end of the message.

/** The API server echoes the whole live object when a patch fails to decode. */
const patchEchoPattern = /(?:^ "" is invalid: )?patch: Invalid value: (?:"(?:[^"\\]|\\.)*"|\\*["{].*)/gs
const jsonDataPattern = /\b((?:string)?data(\\*)":\s*)\{(?!\})(?:.*?(?<![\\:\s])\2"\s*\}|.*)/gis
/** Go maps, YAML and the excerpts of older JSON decoders have no reliable end. */
const openEndedPattern =
  /(?<=\b|\\n)((?:string)?data\\*"?:(?= ?map\[|(?:\n|\\+n) )|error found in #\d+ byte of ).*/is
const hintPattern = /patch: Invalid value|secret|stringData/i

export function maskQuotedSecrets(message: string): string {
  return maskExcerpt(message, message)
}

/** Masks part of a message. The words that identify a Secret can be outside that part. */
export function maskExcerpt(excerpt: string, message: string): string {
  if (!hintPattern.test(message)) return excerpt
  const masked = excerpt
    .replace(patchEchoPattern, 'patch: Invalid value')
    .replace(jsonDataPattern, `$1${hiddenValueText}`)
    .replace(openEndedPattern, `$1${hiddenValueText}`)
  // Server-side apply echoes a value that has the wrong type.
  return message.includes('/v1, Kind=Secret)') ? masked.replace(/, got .*/s, '') : masked
}

/** The start of a masked message, as far as it is certain to equal the original. */
export function getTextBeforeMask(masked: string): string {
  const [visible = ''] = masked.split(hiddenValueText)
  return visible.replace(/(?<=patch: Invalid value).*/s, '')
}

/** Where controllers repeat errors: in Events, in any status, in policy reports and in Tables. */
const messageFields = ['message', 'note', 'status', 'results', 'rows', 'cells'] as const

/** Returns the same object if none of its messages quotes a Secret. */
export function maskMessages<Value extends Fields>(object: Value): Value {
  let masked = object
  for (const field of messageFields)
    if (quotesSecret(object[field], 0))
      masked = { ...masked, [field]: mapStrings(object[field], maskQuotedSecrets) }
  return masked
}

/** Argo CD's messages are among the deepest, at status.operationState.syncResult.resources[].message. */
const maxMessageDepth = 8

function quotesSecret(value: unknown, depth: number): boolean {
  if (typeof value === 'string') return maskQuotedSecrets(value) !== value
  if (depth === maxMessageDepth || !(isMapping(value) || Array.isArray(value))) return false
  return Object.values(value).some(child => quotesSecret(child, depth + 1))
}
