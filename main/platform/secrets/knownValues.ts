/** Masks the values of Secrets that Gatehouse has read, wherever a text contains them. */
import { fieldsOf, mapStrings, tryParseJson } from '#shared/kube/index.ts'
import { hiddenValueText, replaceSecretData } from '#shared/secrets/index.ts'
import { FragmentMatcher, placeholder } from './fragmentMatcher.ts'

/** Masking shorter values would hide ordinary words. */
const minValueLength = 4

/** The Secret data at any depth of a value, both plain and in base64. */
export function collectSecretValues(source: unknown): ReadonlySet<string> {
  const values = new Set<string>()
  const collect = (root: unknown): unknown =>
    replaceSecretData(root, (value, { type }) => {
      const text = String(value)
      // A copy contains earlier values.
      if (type === 'copy') collect({ kind: 'Secret', ...fieldsOf(tryParseJson(text)) })
      else if (type === 'base64') values.add(text).add(Buffer.from(text, 'base64').toString())
      else values.add(text).add(Buffer.from(text).toString('base64'))
      return value
    })
  collect(source)
  return values
}

/** Masks the Secret data of `sources` in every string of a value. */
export function maskSecretsIn<Value>(value: Value, sources: Iterable<unknown>): Value {
  const values = collectSecretValues([...sources])
  return values.size === 0 ? value : (mapStrings(value, createTextMasker(values)) as Value)
}

export function createTextMasker(values: ReadonlySet<string>): (text: string) => string {
  const candidates = [...values]
    .flatMap(value => [value, JSON.stringify(value).slice(1, -1), value.replaceAll('"', '""'), value.trim()])
    .filter(value => value.length >= minValueLength)
    // Longer values come first, because they may contain shorter ones.
    .sort((a, b) => b.length - a.length)
  const uniqueValues = [...new Set(candidates)]
  const fragmentMatcher = new FragmentMatcher(uniqueValues)
  return text => {
    const replaced = uniqueValues.some(value => text.includes(value))
      ? uniqueValues.reduce((result, value) => result.replaceAll(value, placeholder), text)
      : text
    return fragmentMatcher.replace(replaced).replaceAll(placeholder, hiddenValueText)
  }
}
