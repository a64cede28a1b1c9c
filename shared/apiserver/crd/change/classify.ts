import { childPath } from '#shared/apiserver/schema/structuralSchema.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isEqual,
  isMapping,
  listOf,
  objectAt,
  objectsAt,
  stringOf,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import type { CrdChange } from '../types.ts'
import { resourceFields } from './decoder.ts'
import {
  compareFields,
  compareKeyword,
  compareMembers,
  type Difference,
  describeChange,
  difference,
  subtract,
} from './keywords.ts'
import { normalizeConversion, normalizeSchema, omitEmpty } from './normalize.ts'

type SchemaChange = Omit<CrdChange, 'version'>

/** Lists the differences between the specs of two CRDs. Either may lack the API server's defaults. */
export function classifyCrdChanges(before: Fields, after: Fields): readonly CrdChange[] {
  return [
    ...compareFields(readSpec(before), readSpec(after), compareSpecField).map(change => ({
      version: '',
      path: '',
      ...change,
    })),
    ...compareFields(readVersions(before), readVersions(after), (version, old, next) =>
      compareVersion(version, old, next).map(change => ({ version, path: '', ...change })),
    ),
  ]
}

function readSpec(crd: Fields): Fields {
  const spec = objectAt(crd, 'spec')
  const kind = textAt(spec, 'names', 'kind')
  const names = { singular: kind.toLowerCase(), listKind: `${kind}List`, ...omitEmpty(spec.names) }
  return omitEmpty({ ...spec, names, conversion: normalizeConversion(spec), versions: null })
}

const readVersions = (crd: Fields): Fields =>
  Object.fromEntries(objectsAt(crd, 'spec', 'versions').map(version => [stringOf(version.name), version]))

function compareSpecField(name: string, old: unknown, next: unknown): Difference | readonly Difference[] {
  if (name === 'names')
    return compareFields(fieldsOf(old), fieldsOf(next), (field, from, to) => {
      if (field === 'shortNames') return compareMembers('shortName', 'short name', from, to)
      if (field === 'categories') return compareMembers('category', 'category', from, to)
      return difference('nameChanged', true, describeChange(`names.${field}`, from, to))
    })
  if (name === 'conversion')
    return compareFields(fieldsOf(old), fieldsOf(next), (field, from, to) => {
      if (field !== 'caBundle')
        return difference('conversionChanged', true, describeChange(`conversion ${field}`, from, to))
      // Manifests usually leave the CA bundle to an injector.
      return to === undefined ? [] : difference('caBundleChanged', false, 'conversion caBundle changed')
    })
  const isKnown = ['scope', 'group', 'preserveUnknownFields'].includes(name)
  return difference(isKnown ? `${name}Changed` : 'unknownChange', true, describeChange(name, old, next))
}

function compareVersion(version: string, before: unknown, after: unknown): readonly Difference[] {
  const storageChange = difference('storageVersionChanged', false, `${version} becomes the storage version`)
  if (after === undefined) return [difference('versionRemoved', true, `version ${version} removed`)]
  if (before === undefined)
    return [
      difference('versionAdded', false, `version ${version} added`),
      ...(at(after, 'storage') ? [storageChange] : []),
    ]
  return compareFields<Difference>(omitEmpty(before), omitEmpty(after), (name, old, next) => {
    switch (name) {
      case 'schema':
        return compareFields(fieldsOf(old), fieldsOf(next), (field, from, to) =>
          field === 'openAPIV3Schema'
            ? compareSchemas(normalizeSchema(from), normalizeSchema(to))
            : difference('unknownChange', true, describeChange(`schema.${field}`, from, to)),
        )
      case 'served':
        return next
          ? difference('versionServed', false, `${version} is now served`)
          : difference('versionUnserved', true, `${version} is no longer served`)
      case 'storage':
        return next ? storageChange : []
      case 'deprecated':
        return next
          ? difference('versionDeprecated', false, `${version} is deprecated`)
          : difference('versionUndeprecated', false, `${version} is no longer deprecated`)
      case 'deprecationWarning':
        return difference('deprecationWarningChanged', false, describeChange(name, old, next))
      case 'subresources':
        return compareFields(omitEmpty(old), omitEmpty(next), compareSubresource)
      case 'selectableFields':
        return compareMembers('selectableField', 'selectable field', readJsonPaths(old), readJsonPaths(next))
      case 'additionalPrinterColumns':
        return isEqual(readColumns(old), readColumns(next))
          ? []
          : difference('printerColumnsChanged', false, 'printer columns changed')
      default:
        return difference('unknownChange', true, describeChange(name, old, next))
    }
  })
}

const readJsonPaths = (fields: unknown): unknown => listOf(fields).map(field => textAt(field, 'jsonPath'))

const readColumns = (columns: unknown): unknown =>
  listOf(columns).map(column => ({ priority: 0, ...omitEmpty(column) }))

function compareSubresource(name: string, old: unknown, next: unknown): Difference {
  // With a status subresource, writes to the object itself no longer change the status.
  if (old === undefined) return difference('subresourceAdded', name !== 'scale', `${name} subresource added`)
  if (next === undefined) return difference('subresourceRemoved', true, `${name} subresource removed`)
  return difference('subresourceChanged', true, describeChange(`${name} subresource`, old, next))
}

/** Compares two normalized schemas. */
export function compareSchemas(before: Fields, after: Fields, path = ''): readonly SchemaChange[] {
  const atField = (name: string, change: Difference): SchemaChange => ({
    path: childPath(path, name),
    ...change,
  })
  return compareFields(before, after, (keyword, old, next): readonly SchemaChange[] => {
    if (keyword === 'properties')
      return compareFields(fieldsOf(old), fieldsOf(next), (name, from, to) => {
        if (from && to) return compareSchemas(fieldsOf(from), fieldsOf(to), childPath(path, name))
        // Every object has these fields, whether or not the schema declares them.
        if (path === '' && resourceFields.includes(name)) {
          const implicit = { type: at(from ?? to, 'type') }
          return compareSchemas(fieldsOf(from ?? implicit), fieldsOf(to ?? implicit), name)
        }
        if (to)
          return atField(
            name,
            difference('fieldAdded', keepsUndeclared(before) || path === 'metadata', 'field added'),
          )
        return keepsUndeclared(after) || path === 'metadata'
          ? atField(
              name,
              difference('fieldUndeclared', true, 'field removed from the schema, but not pruned'),
            )
          : atField(name, difference('fieldRemoved', true, 'field removed'))
      })
    if (keyword === 'required')
      return [
        ...stringsOf(subtract(next, old)).map(name =>
          atField(name, difference('requiredAdded', true, 'field is now required')),
        ),
        ...stringsOf(subtract(old, next)).map(name =>
          atField(name, difference('requiredRemoved', false, 'field is now optional')),
        ),
      ]
    if ((keyword === 'items' || keyword === 'additionalProperties') && isMapping(old) && isMapping(next))
      return compareSchemas(old, next, `${path}[*]`)
    if (keyword === 'items' && before.type !== after.type) return []
    return [compareKeyword(keyword, old, next)].flat().map(change => ({ path, ...change }))
  })
}

const keepsUndeclared = (schema: Fields): boolean =>
  Boolean(schema['x-kubernetes-preserve-unknown-fields'] || schema.additionalProperties)
