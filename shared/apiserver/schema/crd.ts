import { type Fields, isMapping, type JsonObject, ownValue } from '#shared/kube/index.ts'
import type { CustomKind } from './customKind.ts'
import { CustomResource } from './customResource.ts'
import { getDeprecationWarning } from './deprecation.ts'
import { readScale } from './scale.ts'
import { readStructural, type Structural } from './structural.ts'

export interface CrdOptions {
  /** The API server's minor version. */
  readonly minor: number
}

/** Caches compiled rules by CRD object, which is stable across traces. */
const cache = new WeakMap<object, Map<string, CustomKind | null>>()

/** Returns null if the CRD is malformed or does not define the version. */
export function readCustomKind(
  crd: object,
  version: string,
  options: CrdOptions = { minor: 36 },
): CustomKind | null {
  const versions = cache.get(crd) ?? new Map<string, CustomKind | null>()
  cache.set(crd, versions)
  const key = `${options.minor}/${version}`
  const cached = versions.get(key)
  if (cached !== undefined) return cached
  const customKind = readVersion(crd, version, options)
  versions.set(key, customKind)
  return customKind
}

function readVersion(crd: object, version: string, { minor }: CrdOptions): CustomKind | null {
  const spec = getObject(crd as Fields, 'spec')
  const rawVersions = ownValue(spec, 'versions')
  const versions = Array.isArray(rawVersions) ? rawVersions.filter(isMapping) : []
  const crdVersion = versions.find(item => ownValue(item, 'name') === version)
  const [group, kind] = [ownValue(spec, 'group'), ownValue(getObject(spec, 'names'), 'kind')]
  if (crdVersion === undefined || typeof group !== 'string' || typeof kind !== 'string') return null
  const subresources = getObject(crdVersion, 'subresources')
  const conversion = ownValue(getObject(spec, 'conversion'), 'strategy') === 'Webhook' ? 'Webhook' : 'None'
  const storageVersion = versions.find(item => ownValue(item, 'storage') === true) ?? crdVersion
  return new CustomResource({
    kind: { group, version, kind },
    isNamespaced: ownValue(spec, 'scope') === 'Namespaced',
    hasStatus: isMapping(ownValue(subresources, 'status')),
    scale: readScale(subresources),
    conversion,
    versions: versions.flatMap(item => {
      const name = ownValue(item, 'name')
      return typeof name === 'string' ? [name] : []
    }),
    deprecation: getDeprecationWarning({ group, kind, crdVersion, versions }),
    schema: readSchema(crdVersion),
    storage: storageVersion === crdVersion || conversion === 'Webhook' ? null : readSchema(storageVersion),
    preservesUnknown: ownValue(spec, 'preserveUnknownFields') === true,
    minor,
  })
}

const readSchema = (version: Fields): Structural =>
  readStructural(getObject(getObject(version, 'schema'), 'openAPIV3Schema'))

function getObject(fields: Fields, name: string): Fields {
  const value = ownValue(fields, name)
  return isMapping(value) ? value : {}
}

/** Converts an object to another version. Returns null if it is unknown or needs a webhook. */
export function convertCustomResource(
  custom: CustomKind,
  object: JsonObject,
  version: string,
): JsonObject | null {
  if (!custom.versions.includes(version)) return null
  if (custom.conversion === 'Webhook' && version !== custom.kind.version) return null
  return { ...object, apiVersion: `${custom.kind.group}/${version}` }
}
