import { type Fields, isMapping, type JsonObject, ownValue } from '#shared/kube/index.ts'
import type { CustomKind } from './customKind.ts'
import { CustomResource } from './customResource.ts'
import { deprecationOf } from './deprecation.ts'
import { readScale } from './scale.ts'
import { readStructural, type Structural } from './structural.ts'

export interface DefinitionOptions {
  /** The API server's minor version. */
  readonly minor: number
}

/** Caches compiled rules by CRD object, which is stable across traces. */
const known = new WeakMap<object, Map<string, CustomKind | null>>()

/** Returns null if the CRD is malformed or does not define the version. */
export function readDefinition(
  definition: object,
  version: string,
  options: DefinitionOptions = { minor: 36 },
): CustomKind | null {
  const versions = known.get(definition) ?? new Map<string, CustomKind | null>()
  known.set(definition, versions)
  const key = `${options.minor}/${version}`
  const before = versions.get(key)
  if (before !== undefined) return before
  const read = readVersion(definition, version, options)
  versions.set(key, read)
  return read
}

function readVersion(definition: object, version: string, { minor }: DefinitionOptions): CustomKind | null {
  const spec = inside(definition as Fields, 'spec')
  const listed = ownValue(spec, 'versions')
  const versions = Array.isArray(listed) ? listed.filter(isMapping) : []
  const wanted = versions.find(one => ownValue(one, 'name') === version)
  const [group, kind] = [ownValue(spec, 'group'), ownValue(inside(spec, 'names'), 'kind')]
  if (wanted === undefined || typeof group !== 'string' || typeof kind !== 'string') return null
  const subresources = inside(wanted, 'subresources')
  const conversion = ownValue(inside(spec, 'conversion'), 'strategy') === 'Webhook' ? 'Webhook' : 'None'
  const stored = versions.find(one => ownValue(one, 'storage') === true) ?? wanted
  return new CustomResource({
    kind: { group, version, kind },
    isNamespaced: ownValue(spec, 'scope') === 'Namespaced',
    hasStatus: isMapping(ownValue(subresources, 'status')),
    scale: readScale(subresources),
    conversion,
    versions: versions.flatMap(one => {
      const name = ownValue(one, 'name')
      return typeof name === 'string' ? [name] : []
    }),
    deprecation: deprecationOf({ group, kind, wanted, versions }),
    schema: schemaOf(wanted),
    storage: stored === wanted || conversion === 'Webhook' ? null : schemaOf(stored),
    preservesUnknown: ownValue(spec, 'preserveUnknownFields') === true,
    minor,
  })
}

const schemaOf = (version: Fields): Structural =>
  readStructural(inside(inside(version, 'schema'), 'openAPIV3Schema'))

function inside(fields: Fields, name: string): Fields {
  const value = ownValue(fields, name)
  return isMapping(value) ? value : {}
}

/** Converts an object to another version. Returns null if it is unknown or needs a webhook. */
export function convertible(custom: CustomKind, object: JsonObject, version: string): JsonObject | null {
  if (!custom.versions.includes(version)) return null
  if (custom.conversion === 'Webhook' && version !== custom.kind.version) return null
  return { ...object, apiVersion: `${custom.kind.group}/${version}` }
}
