import { type MergeSchema, ShapeResolver } from '#shared/apiserver/patch/shapeResolver.ts'
import { coerceEmbedded } from '#shared/apiserver/schema/coerce.ts'
import { withoutNulls, withSchemaDefaults } from '#shared/apiserver/schema/defaults.ts'
import { prune } from '#shared/apiserver/schema/prune.ts'
import { readStructural, type StructuralSchema } from '#shared/apiserver/schema/structuralSchema.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isEqual,
  isMapping,
  type JsonObject,
  objectOf,
  objectsAt,
  stringOf,
} from '#shared/kube/index.ts'
import { documentationKeywords, normalizeConversion, normalizeSchema } from './normalize.ts'

/** What determines how a version treats objects. Versions that behave alike share one instance. */
export interface VersionModel {
  readonly schema: StructuralSchema
  readonly shape: MergeSchema | null
  readonly options: { readonly hasStatus: boolean; readonly scale: unknown; readonly isPruned: boolean }
}

/** A CRD before or after a change. */
export interface Revision {
  readonly models: ReadonlyMap<string, VersionModel>
  readonly served: readonly string[]
  readonly storage: string
  /** The address of the conversion webhook, or null if there is none. */
  readonly webhook: Fields | null
}

export function readRevision(crd: Fields, previous?: Revision): Revision {
  const versions = objectsAt(crd, 'spec', 'versions')
  const models = new Map<string, VersionModel>()
  for (const version of versions) {
    const json = normalizeSchema(at(version, 'schema', 'openAPIV3Schema'), documentationKeywords)
    const options = {
      hasStatus: isMapping(at(version, 'subresources', 'status')),
      scale: at(version, 'subresources', 'scale'),
      isPruned: at(crd, 'spec', 'preserveUnknownFields') !== true,
    }
    const model = [...models.values(), ...(previous?.models.values() ?? [])].find(
      other => isEqual(other.options, options) && isEqual(other.schema.json, json),
    )
    const shapes = new ShapeResolver({ root: options.isPruned ? withResourceFields(json, true) : {} })
    models.set(
      stringOf(version.name),
      model ?? { schema: readStructural(json), shape: shapes.get('root'), options },
    )
  }
  const { strategy, service, url } = normalizeConversion(at(crd, 'spec'))
  return {
    models,
    served: versions.filter(({ served }) => served === true).map(({ name }) => stringOf(name)),
    storage: stringOf(versions.find(({ storage }) => storage === true)?.name),
    webhook: strategy === 'Webhook' ? { service, url } : null,
  }
}

/** Declares the fields that server-side apply accepts in every resource. */
function withResourceFields(json: unknown, isRoot = false): unknown {
  if (!isMapping(json)) return json
  const properties = Object.entries(fieldsOf(json.properties)).map(([name, child]) => [
    name,
    withResourceFields(child),
  ])
  if (isRoot || json['x-kubernetes-embedded-resource'])
    properties.push(['apiVersion', {}], ['kind', {}], ['metadata', {}])
  return {
    ...json,
    properties: Object.fromEntries(properties),
    items: withResourceFields(json.items),
    additionalProperties: withResourceFields(json.additionalProperties),
  }
}

/** Prunes an object, as after a conversion. */
export function pruneObject(object: JsonObject, { schema, options }: VersionModel): JsonObject {
  if (!options.isPruned || isDecoded(object, schema, true)) return object
  return objectOf(coerceEmbedded(withoutNulls(prune(object, schema).value, schema), schema).value)
}

/** Prunes and defaults an object, as when it is read from etcd or from a request. */
export function decodeObject(object: JsonObject, model: VersionModel): JsonObject {
  if (isDecoded(object, model.schema, true)) return object
  return objectOf(withSchemaDefaults(pruneObject(object, model), model.schema))
}

/** True only if there is nothing to prune or default. This avoids four copies of most objects. */
function isDecoded(value: unknown, schema: StructuralSchema | null | undefined, isRoot = false): boolean {
  if (!schema || schema.isEmbeddedResource) return false
  if (Array.isArray(value)) return value.every(item => isDecoded(item, schema.items))
  if (!isMapping(value)) return value !== null || schema.isNullable
  const { properties } = schema
  for (const name in value) {
    if (isRoot && (name === 'apiVersion' || name === 'kind' || name === 'metadata')) continue
    if (!isDecoded(value[name], properties.get(name) ?? schema.additional)) return false
  }
  return properties.names.every(
    name => Object.hasOwn(value, name) || properties.get(name)?.default === undefined,
  )
}
