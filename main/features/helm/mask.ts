/** Hides Helm values and Secret data. Keys stay visible, and a diff still shows which of them changed. */
import { at, isEqual, isMapping, listOf, mapValues, textAt } from '#shared/kube/index.ts'

export const hiddenText = '(hidden)'
const hiddenChangedText = '(hidden, changed)'
const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration'
/** Ignores case, because a manifest with a misspelled field still contains the credentials. */
const dataFieldPattern = /^(string)?data$/i

export type Mask = (value: unknown, previous?: unknown) => unknown

/**
 * Hides every scalar and list.
 * @param previous the other side of a diff. Values that differ from it are marked as changed.
 */
export function maskValues(value: unknown, previous?: unknown): unknown {
  if (isMapping(value)) return mapValues(value, (field, key) => maskValues(field, at(previous, key)))
  return previous === undefined || isEqual(value, previous) ? hiddenText : hiddenChangedText
}

/** Hides the data of every Secret in a value, including Secrets inside Lists and custom resources. */
export function maskSecrets(value: unknown, previous?: unknown): unknown {
  if (Array.isArray(value)) return value.map((item, index) => maskSecrets(item, listOf(previous)[index]))
  if (!isMapping(value)) return value
  // The items of a typed list can omit their kind.
  if (value.kind === 'SecretList') return { ...value, items: maskValues(value.items, at(previous, 'items')) }
  return mapValues(value, (field, key) => {
    const isSecret = key === lastAppliedKey || (value.kind === 'Secret' && dataFieldPattern.test(key))
    return (isSecret ? maskValues : maskSecrets)(field, at(previous, key))
  })
}

/** Whether a value has a Secret, even one without data. */
export function containsSecret(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return /^Secret(List)?$/.test(textAt(value, 'kind')) || Object.values(value).some(containsSecret)
}

/** The data of every Secret in a value, both plain and in base64. */
export function collectSecretValues(value: unknown, isInSecret = false, dataField = ''): readonly string[] {
  if (typeof value === 'object' && value !== null) {
    const isSecret = isInSecret || /^Secret(List)?$/.test(textAt(value, 'kind'))
    return Object.entries(value).flatMap(([key, item]) =>
      collectSecretValues(item, isSecret, dataField || (isSecret && dataFieldPattern.test(key) ? key : '')),
    )
  }
  if (dataField === '' || value === null) return []
  const text = String(value)
  const isEncoded = /^data$/i.test(dataField)
  return [text, isEncoded ? Buffer.from(text, 'base64').toString() : Buffer.from(text).toString('base64')]
}
