import { at, type Fields, fieldsOf, isMapping, type Json } from '#shared/kube/index.ts'
import { findDecodeErrors } from './decode.ts'
import { type FieldProblem, unknownField } from './problem.ts'
import { createResolver, readStructural } from './structuralSchema.ts'

const prefix = 'io.k8s.apimachinery.pkg.apis.meta.v1'
const stringSchema = { type: 'string' }
const booleanSchema = { type: 'boolean' }
const timeSchema = { $ref: `#/components/schemas/${prefix}.Time` }
const stringMapSchema = { type: 'object', additionalProperties: stringSchema }
const uidSchema = { $ref: '#/components/schemas/io.k8s.apimachinery.pkg.types.UID' }
const int64Schema = { type: 'integer', format: 'int64' }
const listSchema = (name: string) => ({
  type: 'array',
  items: { $ref: `#/components/schemas/${prefix}.${name}` },
})

/** The ObjectMeta schema, which CRDs do not include. Source: apimachinery, `meta/v1/types.go`. */
const schemas: Fields = {
  'io.k8s.apimachinery.pkg.types.UID': stringSchema,
  [`${prefix}.ManagedFieldsOperationType`]: stringSchema,
  [`${prefix}.Time`]: { type: 'string', format: 'date-time' },
  [`${prefix}.FieldsV1`]: { type: 'object' },
  [`${prefix}.OwnerReference`]: {
    type: 'object',
    properties: {
      apiVersion: stringSchema,
      kind: stringSchema,
      name: stringSchema,
      uid: uidSchema,
      controller: booleanSchema,
      blockOwnerDeletion: booleanSchema,
    },
  },
  [`${prefix}.ManagedFieldsEntry`]: {
    type: 'object',
    properties: {
      manager: stringSchema,
      operation: { $ref: `#/components/schemas/${prefix}.ManagedFieldsOperationType` },
      apiVersion: stringSchema,
      time: timeSchema,
      fieldsType: stringSchema,
      fieldsV1: { $ref: `#/components/schemas/${prefix}.FieldsV1` },
      subresource: stringSchema,
    },
  },
  [`${prefix}.ObjectMeta`]: {
    type: 'object',
    properties: {
      name: stringSchema,
      generateName: stringSchema,
      namespace: stringSchema,
      selfLink: stringSchema,
      uid: uidSchema,
      resourceVersion: stringSchema,
      generation: int64Schema,
      creationTimestamp: timeSchema,
      deletionTimestamp: timeSchema,
      deletionGracePeriodSeconds: int64Schema,
      labels: stringMapSchema,
      annotations: stringMapSchema,
      ownerReferences: listSchema('OwnerReference'),
      finalizers: { type: 'array', items: stringSchema },
      managedFields: listSchema('ManagedFieldsEntry'),
    },
  },
}

const objectMetaSchema = readStructural({ $ref: `${prefix}.ObjectMeta` }, createResolver(schemas))

/** Returns the decoding errors in an object's metadata. */
export function findMetadataErrors(metadata: unknown): readonly FieldProblem[] {
  // The decoder sees only the metadata, so its paths lack the `metadata.` prefix.
  const errors = findDecodeErrors(objectMetaSchema, metadata)
  return errors.map(error => (error.stage === 'strict' ? unknownField(`metadata.${error.field}`) : error))
}

export function dropMalformedMetadata(metadata: Json): Json {
  if (!isMapping(metadata)) return metadata
  const isDecodable = ([name, value]: [string, Json]): boolean =>
    findMetadataErrors({ [name]: value }).every(({ stage }) => stage !== 'decode')
  return Object.fromEntries((Object.entries(metadata) as [string, Json][]).filter(isDecodable))
}

/** Drops unknown and empty fields, as re-encoding in Go does. */
export function normalizeMetadata(metadata: Json): Json {
  if (!isMapping(metadata)) return metadata
  const result: Record<string, Json> = Object.create(null)
  for (const [name, value] of Object.entries(metadata) as [string, Json][])
    if (objectMetaSchema.properties.get(name) && !isEmpty(value)) result[name] = value
  return result
}

function isEmpty(value: Json): boolean {
  if (value === null || value === '' || value === 0) return true
  return typeof value === 'object' && Object.keys(value).length === 0
}

/** Returns an empty object if the metadata is missing or malformed. */
export function metadataOf(object: unknown): Fields {
  return fieldsOf(at(object, 'metadata'))
}
