import { errorMessage } from '#shared/errors/index.ts'
import { type Settings, settingsSchema } from '#shared/ipc/index.ts'
import { isMapping } from '#shared/kube/index.ts'
import { nearestName } from '#shared/text/index.ts'
import { readText } from './file.ts'
import { describeSyntaxError } from './syntaxError.ts'

/** Read-only contexts and typed confirmation. Falling back to the defaults would remove these restrictions. */
export const writeRestrictionKeys = ['protectedContexts', 'protectedIds', 'confirmTyping'] as const

export interface SettingsFile {
  /** The whole file, including unknown keys and invalid values. Null if it is missing or malformed. */
  readonly raw: Readonly<Record<string, unknown>> | null
  readonly valid: Partial<Settings>
  readonly invalidKeys: readonly string[]
  /** Why the settings in `writeRestrictionKeys` could not be read, or null if they were. */
  readonly error: string | null
}

export function readSettings(file: string): SettingsFile {
  let text: string | null
  try {
    text = readText(file)
  } catch (error) {
    return emptyResult(`The file cannot be opened (${errorMessage(error)}).`)
  }
  if (text === null) return emptyResult(null)
  if (text.trim() === '') return emptyResult('The file is empty.')
  // `decodeText` turns undecodable bytes into lone surrogates.
  if (/\p{Surrogate}/u.test(text)) return emptyResult('The file is not valid UTF-8 or UTF-16.')
  let raw: unknown
  try {
    raw = JSON.parse(text)
  } catch (error) {
    return emptyResult(describeSyntaxError(text, errorMessage(error)))
  }
  if (!isMapping(raw)) return emptyResult('The file does not contain a JSON object.')
  const knownKeys = Object.keys(raw).filter(isSetting)
  const invalidKeys = knownKeys.filter(key => !settingsSchema.shape[key].safeParse(raw[key]).success)
  const valid = Object.fromEntries(
    knownKeys.filter(key => !invalidKeys.includes(key)).map(key => [key, raw[key]]),
  )
  const error = validateContextIds(raw.protectedIds) ?? validateKeys(text, invalidKeys)
  return { raw, valid, invalidKeys, error }
}

function emptyResult(error: string | null): SettingsFile {
  return { raw: null, valid: {}, invalidKeys: [], error }
}

function isSetting(key: string): key is keyof Settings {
  return Object.hasOwn(settingsSchema.shape, key)
}

function validateContextIds(ids: unknown): string | null {
  if (!Array.isArray(ids)) return null
  const issue = settingsSchema.shape.protectedIds.safeParse(ids).error?.issues[0]
  if (issue?.code !== 'invalid_format') return null
  return `${JSON.stringify(ids[Number(issue.path[0])])} in "protectedIds" is not a context ID. ${issue.message}`
}

function validateKeys(text: string, invalidKeys: readonly string[]): string | null {
  const invalidKey = writeRestrictionKeys.find(key => invalidKeys.includes(key))
  if (invalidKey !== undefined) return `"${invalidKey}" must be a list of strings.`
  const seen = new Set<string>()
  let topLevelKey = ''
  for (const { key, depth } of scanJsonKeys(text)) {
    if (depth === 1) {
      // JSON.parse keeps the last duplicate, so a default empty list could override the user's entry.
      if (seen.has(key)) return `The key ${JSON.stringify(key)} appears more than once.`
      seen.add(key)
      topLevelKey = key
    }
    if (depth > 1 && writeRestrictionKeys.some(name => name === key))
      return `The key "${key}" is inside ${JSON.stringify(topLevelKey)}. Move it to the top level.`
    // Other nested keys of known settings are user data, such as context IDs.
    if (isSetting(topLevelKey) || !resemblesRestrictionKey(key)) continue
    return `The key ${JSON.stringify(depth === 1 ? key : `${topLevelKey}.${key}`)} is misspelled or from a newer version. The supported keys are ${writeRestrictionKeys.join(', ')}.`
  }
  return null
}

function resemblesRestrictionKey(key: string): boolean {
  return /protect|read.?only|confirm.?typ/i.test(key) || nearestName(key, writeRestrictionKeys) !== null
}

/** The object keys of valid JSON text in order, including duplicates. */
function* scanJsonKeys(text: string): Generator<{ readonly key: string; readonly depth: number }> {
  let depth = 0
  for (const [token, quoted, colon] of text.matchAll(/("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]/g)) {
    if (quoted === undefined) depth += token === '{' ? 1 : -1
    else if (colon !== undefined) yield { key: JSON.parse(quoted), depth }
  }
}
