/** Decides which release values are safe to show unmasked. */
import { at, isMapping, listOf, mapValues, textAt } from '#shared/kube/index.ts'
import { type Mask, maskObject, maskValues } from './mask.ts'

const secretSubstringPattern =
  /secret|passw|passphrase|passcode|token|credential|(api|access|private)key|licen[cs]e/i
const secretWordPattern =
  /^((db|admin|root|user)?(pass|pwd?)|key|pin(code)?|t?otp|psk|salt|seed|cred|auth|jwt|hmac|dsn)s?$/i
/** Shorter numbers are common, so they are masked only if they equal a whole Secret value. */
const minEmbeddedLength = 3

const isSecretName = (name: string): boolean =>
  secretSubstringPattern.test(name) ||
  name.split(/[^a-zA-Z]|(?<=[a-z])(?=[A-Z])|(?=[A-Z][a-z])/).some(word => secretWordPattern.test(word))

/** The strings that masked objects show in full, and the registry, repository, tag and digest of their images. */
export function collectVisibleStrings(objects: readonly unknown[]): ReadonlySet<string> {
  const strings = new Set<string>()
  const collect = (value: unknown, key: string): void => {
    // A value that equals one of these does so by chance, as the tag `v1` does.
    if (key === 'apiVersion' || key === 'kind') return
    if (typeof value === 'string')
      for (const text of key === 'image' ? splitImage(value) : [value]) strings.add(text)
    else if (Array.isArray(value)) for (const item of value) collect(item, key)
    else if (isMapping(value)) for (const [name, child] of Object.entries(value)) collect(child, name)
  }
  for (const object of objects) collect(maskObject(object), '')
  return strings
}

function splitImage(image: string): readonly string[] {
  const [tagged = '', digest] = image.split('@')
  const tagStart = tagged.lastIndexOf(':')
  const hasTag = tagStart > tagged.lastIndexOf('/')
  const repository = hasTag ? tagged.slice(0, tagStart) : tagged
  const [registry = '', ...path] = repository.split('/')
  return [image, repository, registry, path.join('/'), hasTag && tagged.slice(tagStart + 1), digest].filter(
    (part): part is string => Boolean(part),
  )
}

/**
 * Shows booleans, numbers, null and the `visibleStrings`, unless the key looks sensitive or the value is in
 * `secretValues`.
 */
export function createValueMask(secretValues: readonly string[], visibleStrings: ReadonlySet<string>): Mask {
  const isVisibleString = (value: unknown): boolean =>
    typeof value === 'string' && visibleStrings.has(value) && !secretValues.some(text => text.includes(value))
  const exactValues = new Set(secretValues.map(text => text.trim()))
  const secretNumbers = [...new Set(secretValues.join(' ').match(/\d[\d.e+]{2,}/g))].join(' ')
  const appearsInSecret = (value: number): boolean =>
    String(value).length >= minEmbeddedLength &&
    // Go templates print large numbers as 1.234567e+06.
    [String(value), value.toExponential().replace(/\+(\d)$/, '+0$1')].some(text =>
      secretNumbers.includes(text),
    )
  const mask: Mask = (value, previous) => {
    if (isMapping(value)) {
      const hasSecretName = ['name', 'key', 'kind'].some(field => isSecretName(textAt(value, field)))
      return mapValues(value, (child, key) =>
        (hasSecretName || isSecretName(key) ? maskValues : mask)(child, at(previous, key)),
      )
    }
    // A list with any string is masked as a whole: it can be a command line such as [--pin, 1234].
    if (Array.isArray(value) && value.every(item => typeof item !== 'string'))
      return value.map((item, index) => mask(item, listOf(previous)[index]))
    const isSafe =
      typeof value === 'number'
        ? !appearsInSecret(Math.abs(value))
        : typeof value === 'boolean' || value === null || isVisibleString(value)
    return isSafe && !exactValues.has(String(value)) ? value : maskValues(value, previous)
  }
  return mask
}
