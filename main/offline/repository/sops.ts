import { needsDecryption, sopsMarker } from '#main/platform/secrets/index.ts'
import { fieldsOf, mapValues } from '#shared/kube/index.ts'
import { digestOf } from './objects.ts'
import type { BuiltObject } from './types.ts'

/** Valid for every type of Secret, including those that must hold JSON. */
const placeholder = '{}'

/** Removes the metadata of SOPS, and marks the encrypted values as unknown. */
export function markEncrypted(built: BuiltObject): BuiltObject {
  if (!needsDecryption(built.object)) return built
  const { sops: _sops, ...object } = built.object
  const { data, stringData, ...rest } = object
  const digest = digestOf(object, built.unknown)
  const message = 'Its values are encrypted with SOPS, so they are unknown.'
  if (object.kind !== 'Secret' || built.unknown !== undefined || JSON.stringify(rest).includes(sopsMarker))
    return { ...built, object, unknown: { scope: 'object', message, digest } }
  const values = mapValues({ ...fieldsOf(data), ...fieldsOf(stringData) }, () => btoa(placeholder))
  return { ...built, object: { ...rest, data: values }, unknown: { scope: 'secretData', message, digest } }
}
