import { type MergeSchema, ShapeResolver } from '#shared/apiserver/patch/shapeResolver.ts'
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
import { createDecoder, type Decoder, resourceFields } from './decoder.ts'
import { documentationKeywords, normalizeConversion, normalizeSchema } from './normalize.ts'

/** What determines how a version treats objects. Versions that behave alike share one instance. */
export interface VersionModel {
  readonly schema: StructuralSchema
  readonly shape: MergeSchema | null
  readonly prune: Decoder
  readonly decode: Decoder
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
    models.set(stringOf(version.name), model ?? createModel(json, options))
  }
  const { strategy, service, url } = normalizeConversion(at(crd, 'spec'))
  return {
    models,
    served: versions.filter(({ served }) => served === true).map(({ name }) => stringOf(name)),
    storage: stringOf(versions.find(({ storage }) => storage === true)?.name),
    webhook: strategy === 'Webhook' ? { service, url } : null,
  }
}

function createModel(json: Fields, options: VersionModel['options']): VersionModel {
  const schema = readStructural(json)
  return {
    schema,
    options,
    shape: new ShapeResolver({ root: options.isPruned ? withResourceFields(json, true) : {} }).get('root'),
    prune: createDecoder(schema, { prunes: options.isPruned, defaults: false }),
    decode: createDecoder(schema, { prunes: options.isPruned, defaults: true }),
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
    properties.push(...resourceFields.map(name => [name, {}]))
  return {
    ...json,
    properties: Object.fromEntries(properties),
    items: withResourceFields(json.items),
    additionalProperties: withResourceFields(json.additionalProperties),
  }
}

/** Prunes an object, as after a conversion. */
export const pruneObject = (object: JsonObject, model: VersionModel): JsonObject =>
  objectOf(model.prune(object))

/** Prunes and defaults an object, as when it is read from etcd or from a request. */
export const decodeObject = (object: JsonObject, model: VersionModel): JsonObject =>
  objectOf(model.decode(object))
