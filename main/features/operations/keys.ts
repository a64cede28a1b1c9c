import { isDeepStrictEqual } from 'node:util'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { AppError } from '#shared/errors/index.ts'
import type { KeySummary } from '#shared/ipc/index.ts'
import { at, isMapping, type KubeObject } from '#shared/kube/index.ts'
import { decodeUtf8 } from '#shared/text/index.ts'
import { validateDataKeys } from './metadata.ts'
import { type Planner, patchRequest, planForTargets } from './requests.ts'
import { assertOperationSupported, operationError, type Target } from './targets.ts'

/** The total size of all values. Source: MaxSecretSize in kubernetes/pkg/apis/core. */
const maxDataBytes = 1024 * 1024

/** New values by key. Null removes the key. */
type KeyChanges = Readonly<Record<string, Uint8Array | null>>

/**
 * Lists the keys by name with their size and format, but without values.
 * @throws AppError unless the target is a ConfigMap or Secret
 */
export function listDataKeys(target: Target): readonly KeySummary[] {
  const isSecret = target.kind === 'Secret'
  return [...decodeValues(target)]
    .map(([key, bytes]) => ({
      key,
      bytes: bytes.byteLength,
      format: decodeUtf8(bytes) === null ? ('binary' as const) : ('text' as const),
      isSecret,
    }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
}

/** @throws AppError `gone` if the key does not exist */
export function getDataValue(target: Target, key: string): Uint8Array {
  const value = decodeValues(target).get(key)
  if (value !== undefined) return value
  const resource = formatObjectName(target.kind, target.ref)
  const message = `Key ${JSON.stringify(key)} not found in ${resource}.`
  throw new AppError({ kind: 'gone', resource, message })
}

function decodeValues({ kind, ref, object }: Target): ReadonlyMap<string, Uint8Array> {
  if (ref.resource.group !== '' || (kind !== 'ConfigMap' && kind !== 'Secret'))
    throw operationError('WrongKind', 'Only ConfigMaps and Secrets have keys.')
  const values = new Map<string, Uint8Array>()
  const decodeField = (field: 'data' | 'binaryData', encoding: 'utf8' | 'base64'): void => {
    const entries = object[field]
    if (!isMapping(entries)) return
    for (const [key, value] of Object.entries(entries))
      values.set(key, new Uint8Array(Buffer.from(typeof value === 'string' ? value : '', encoding)))
  }
  decodeField('data', kind === 'Secret' ? 'base64' : 'utf8')
  if (kind === 'ConfigMap') decodeField('binaryData', 'base64')
  return values
}

/** Sets and removes individual keys, preserving their exact bytes. */
export const planKeys: Planner<'keys'> = async (ctx, targets, { set, expected = {} }) => {
  assertOperationSupported(ctx, 'keys', 'Only ConfigMaps and Secrets have keys.')
  const keys = Object.keys(set)
  if (keys.length === 0) throw operationError('NothingToDo', 'Specify at least one key to set or remove.')
  validateDataKeys(keys)
  return planForTargets(ctx, targets, 'edit keys of', target => {
    validateChanges(target, set)
    const title = `${describeChange(keys, set)} of ${formatObjectName(target.kind, target.ref)}`
    const values = decodeValues(target)
    const [staleKey] =
      Object.entries(expected).find(
        ([key, bytes]) =>
          Object.hasOwn(set, key) && toBase64(bytes) !== toBase64(values.get(key) ?? new Uint8Array()),
      ) ?? []
    if (staleKey !== undefined)
      throw operationError(
        'ConcurrentUpdate',
        `Another client changed the key ${staleKey} after you opened it. Copy your new value, revert your edit, then open the key again.`,
      )
    const dataPatch = target.kind === 'Secret' ? buildSecretPatch(set) : buildConfigMapPatch(target, set)
    const buildPatch = ({ metadata: { resourceVersion } }: KubeObject) => ({
      metadata: { resourceVersion },
      ...dataPatch,
    })
    const pickEditedValues = (object: KubeObject) => [
      object.metadata.uid,
      keys.map(key => [at(object, 'data', key), at(object, 'binaryData', key)]),
    ]
    return patchRequest(target, title, 'merge', buildPatch(target.object), {
      // Allow concurrent changes to other keys. If these keys changed, keep the old resourceVersion to force
      // a conflict.
      refreshBody: live => {
        const isUnchanged = isDeepStrictEqual(pickEditedValues(live), pickEditedValues(target.object))
        return JSON.stringify(buildPatch(isUnchanged ? live : target.object))
      },
    })
  })
}

function describeChange(keys: readonly string[], changes: KeyChanges): string {
  const isRemoval = keys.every(key => changes[key] === null)
  return `${isRemoval ? 'remove' : 'set'} ${keys.slice(0, 5).join(', ')}${keys.length > 5 ? ` and ${keys.length - 5} more` : ''}`
}

/** @throws AppError if the object is immutable, a removed key is missing, or the data is too large */
function validateChanges(target: Target, changes: KeyChanges): void {
  const name = formatObjectName(target.kind, target.ref)
  if (target.object.immutable === true)
    throw operationError('Immutable', `${name} is immutable. To change it, delete and recreate it.`)
  const values = new Map(decodeValues(target))
  const missingKeys = Object.keys(changes).filter(key => changes[key] === null && !values.has(key))
  if (missingKeys.length > 0) throw operationError('NoKey', `${name} has no key ${missingKeys.join(', ')}.`)
  for (const [key, bytes] of Object.entries(changes)) values.set(key, bytes ?? new Uint8Array())
  const totalBytes = [...values.values()].reduce((sum, value) => sum + value.byteLength, 0)
  if (totalBytes > maxDataBytes)
    throw operationError(
      'TooLong',
      `The data in ${name} would be ${totalBytes} bytes. The limit is ${maxDataBytes}.`,
    )
}

function buildSecretPatch(changes: KeyChanges) {
  const entries = Object.entries(changes)
  return { data: Object.fromEntries(entries.map(([key, bytes]) => [key, bytes && toBase64(bytes)])) }
}

/** UTF-8 text goes in `data` and everything else in `binaryData`. A key cannot be in both. */
function buildConfigMapPatch({ object }: Target, changes: KeyChanges) {
  // Without a prototype, `__proto__` is an ordinary key.
  const data: Record<string, string | null> = Object.create(null)
  const binaryData: Record<string, string | null> = Object.create(null)
  const hasKey = (field: string, key: string): boolean => at(object, field, key) !== undefined
  for (const [key, bytes] of Object.entries(changes)) {
    const text = bytes === null ? null : decodeUtf8(bytes)
    if (text !== null || hasKey('data', key)) data[key] = text
    if (bytes !== null && text === null) binaryData[key] = toBase64(bytes)
    else if (hasKey('binaryData', key)) binaryData[key] = null
  }
  return {
    ...(Object.keys(data).length === 0 ? {} : { data }),
    ...(Object.keys(binaryData).length === 0 ? {} : { binaryData }),
  }
}

function toBase64(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64')
}
