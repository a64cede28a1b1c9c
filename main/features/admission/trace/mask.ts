import type { Trace } from '#shared/apiserver/request/types.ts'
import {
  fieldsOf,
  isMapping,
  type KubeObject,
  mapStrings,
  stringsOf,
  textAt,
  tryParseJson,
} from '#shared/kube/index.ts'
import { FragmentMatcher } from './fragmentMatcher.ts'

/** Masking shorter values would hide ordinary words. */
const minValueLength = 4
const maskedText = '(hidden: Secret value)'
/** A temporary placeholder, since a Secret value could itself be a substring of `maskedText`. */
const placeholder = '\u{F0000}'

export type MaskSecret = (object: KubeObject) => KubeObject

/**
 * Masks the Secrets in a trace, and any text that contains their values.
 * @param inputs all objects that the trace was computed from
 */
export function maskTrace(trace: Trace, inputs: Iterable<KubeObject>, maskSecret: MaskSecret): Trace {
  const values = new Set<string>()
  for (const object of trace.objects) collectSecretValues(object, values)
  for (const object of inputs) collectSecretValues(object, values)
  if (values.size === 0) return trace
  const maskText = createTextMasker(values)
  // Expression results are already masked. This covers messages from the API server and webhooks.
  const mask = ({ objects, pods, ...rest }: Trace): Trace => ({
    ...(mapStrings(rest, maskText) as typeof rest),
    objects: maskObjects(objects, maskSecret, maskText),
    // The Pod is built from the mutated workload, so even its first version may contain Secret values.
    ...(pods === undefined
      ? {}
      : { pods: { ...mask(pods), objects: mapStrings(pods.objects, maskText) as Trace['objects'] } }),
  })
  return mask(trace)
}

/** The first object is the submitted one. Later ones may contain values that a mutation took from a Secret. */
function maskObjects(
  objects: Trace['objects'],
  maskSecret: MaskSecret,
  maskText: (text: string) => string,
): Trace['objects'] {
  const submittedTexts = new Set<string>()
  return objects.map((object, index) => {
    const redacted = isSecretObject(object) ? maskSecret(object as unknown as KubeObject) : maskToken(object)
    if (index === 0)
      mapStrings(redacted, text => {
        submittedTexts.add(text)
        return text
      })
    const result =
      index === 0
        ? redacted
        : mapStrings(redacted, text => (submittedTexts.has(text) ? text : maskText(text)))
    return result as Trace['objects'][number]
  })
}

/** Masks Secret values in every string of a value. */
export function maskSecretsIn<Value>(value: Value, inputs: Iterable<KubeObject>): Value {
  const values = new Set<string>()
  for (const object of inputs) collectSecretValues(object, values)
  return values.size === 0 ? value : (mapStrings(value, createTextMasker(values)) as Value)
}

/** Whether an object contains a credential that must be masked. */
export function containsCredential(object: unknown): boolean {
  return isSecretObject(object) || findToken(object) !== null
}

function isSecretObject(object: unknown): boolean {
  return isMapping(object) && object.kind === 'Secret' && object.apiVersion === 'v1'
}

/** For kinds in authentication.k8s.io: the field that contains `token`. */
const tokenParentFields = new Map([
  ['TokenRequest', 'status'],
  ['TokenReview', 'spec'],
])

function findToken(object: unknown): { readonly parentField: string; readonly token: string } | null {
  if (!isMapping(object) || !String(object.apiVersion).startsWith('authentication.k8s.io/')) return null
  const parentField = tokenParentFields.get(String(object.kind))
  const parent = parentField === undefined ? undefined : object[parentField]
  if (parentField === undefined || !isMapping(parent) || typeof parent.token !== 'string') return null
  return parent.token === '' ? null : { parentField, token: parent.token }
}

function maskToken(object: unknown): unknown {
  const tokenField = findToken(object)
  if (tokenField === null || !isMapping(object)) return object
  const parent = object[tokenField.parentField]
  return { ...object, [tokenField.parentField]: { ...(isMapping(parent) ? parent : {}), token: maskedText } }
}

const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration'

function collectSecretValues(object: unknown, values: Set<string>): void {
  const tokenField = findToken(object)
  if (tokenField !== null) values.add(tokenField.token)
  if (!isMapping(object) || !isSecretObject(object)) return
  // The last applied configuration contains earlier values.
  const applied = tryParseJson(textAt(object, 'metadata', 'annotations', lastAppliedAnnotation) || 'null')
  if (isMapping(applied)) collectDataValues({ ...applied, apiVersion: 'v1', kind: 'Secret' }, values)
  collectDataValues(object, values)
}

function collectDataValues(object: Readonly<Record<string, unknown>>, values: Set<string>): void {
  for (const value of stringsOf(Object.values(fieldsOf(object.data))))
    values.add(value).add(Buffer.from(value, 'base64').toString('utf8'))
  for (const value of stringsOf(Object.values(fieldsOf(object.stringData))))
    values.add(value).add(Buffer.from(value).toString('base64'))
}

function createTextMasker(values: ReadonlySet<string>): (text: string) => string {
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
    return fragmentMatcher.replace(replaced).replaceAll(placeholder, maskedText)
  }
}
