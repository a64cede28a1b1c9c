import {
  documentationKeywords,
  normalizeConversion,
  normalizeSchema,
  omitEmpty,
} from '#shared/apiserver/crd/change/normalize.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isEqual,
  isMapping,
  type KubeObject,
  listAt,
  listOf,
  textAt,
} from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { toSet } from './part.ts'

const unorderedKeywords = ['required', 'enum', 'x-kubernetes-validations', 'x-kubernetes-list-map-keys']

/** Keeps what the API server enforces or serves. Drops descriptions, the CA bundle and defaults. */
export function normalizeCrd({ spec }: KubeObject): Fields {
  const { singular, listKind, shortNames, categories, ...names } = omitEmpty(at(spec, 'names'))
  const { caBundle: _caBundle, ...conversion } = normalizeConversion(spec)
  const kind = textAt(names, 'kind')
  const versions = listAt(spec, 'versions').map(version => {
    const {
      schema,
      additionalPrinterColumns,
      selectableFields,
      deprecationWarning: _warning,
      subresources,
      ...rest
    } = fieldsOf(version)
    return omitEmpty({
      ...rest,
      ...(Object.keys(fieldsOf(subresources)).length > 0 && { subresources }),
      selectableFields: toSet(listOf(selectableFields)),
      additionalPrinterColumns: toSet(
        listOf(additionalPrinterColumns).map(column =>
          omitEmpty({ ...fieldsOf(column), description: null, priority: at(column, 'priority') || null }),
        ),
      ),
      schema: {
        openAPIV3Schema: sortKeywords(normalizeSchema(at(schema, 'openAPIV3Schema'), documentationKeywords)),
      },
    })
  })
  return {
    spec: omitEmpty({
      ...fieldsOf(spec),
      conversion: conversion.strategy === 'None' ? null : conversion,
      names: omitEmpty({
        ...names,
        singular: singular !== kind.toLowerCase() && singular,
        listKind: listKind !== `${kind}List` && listKind,
        shortNames: toSet(listOf(shortNames)),
        categories: toSet(listOf(categories)),
      }),
      versions: versions.sort((a, b) => (textAt(a, 'name') < textAt(b, 'name') ? -1 : 1)),
    }),
  }
}

/** Changes a normalized schema in place. */
function sortKeywords(schema: Record<string, unknown>): Fields {
  for (const keyword of unorderedKeywords)
    if (Array.isArray(schema[keyword])) schema[keyword] = toSet(schema[keyword])
  for (const child of childrenOf(schema).values()) sortKeywords(child)
  return schema
}

/** The schemas of properties, list items and map values, by path suffix. */
function childrenOf({ properties, items, additionalProperties }: Fields): ReadonlyMap<string, Fields> {
  const children = new Map(
    Object.entries(fieldsOf(properties)).map(([name, child]) => [`.${name}`, fieldsOf(child)]),
  )
  if (isMapping(items)) children.set('[]', items)
  if (isMapping(additionalProperties)) children.set('{}', additionalProperties)
  return children
}

type FieldPaths = Record<'lacking' | 'extra' | 'changed', Set<string>>

/** A field that differs in several versions counts once, and a missing object counts as one field. */
function compareSchemas(reference: Fields, schema: Fields, path: string, paths: FieldPaths): void {
  const keywordsOf = ({ properties: _properties, items: _items, ...keywords }: Fields): Fields => ({
    ...keywords,
    additionalProperties: keywords.additionalProperties === true,
  })
  if (!isEqual(keywordsOf(reference), keywordsOf(schema))) paths.changed.add(path)
  const [expected, actual] = [childrenOf(reference), childrenOf(schema)]
  for (const [suffix, child] of expected) {
    const other = actual.get(suffix)
    if (other === undefined) paths.lacking.add(path + suffix)
    else compareSchemas(child, other, path + suffix, paths)
  }
  for (const suffix of actual.keys()) if (!expected.has(suffix)) paths.extra.add(path + suffix)
}

/** Describes the versions and fields. Returns both CRDs without them, for describing the other settings. */
export function describeCrds(
  reference: Fields,
  crd: Fields,
): { phrases: readonly string[]; rest: readonly [Fields, Fields] } {
  const versionsOf = (content: Fields): ReadonlyMap<string, Fields> =>
    new Map(listAt(content, 'spec', 'versions').map(version => [textAt(version, 'name'), fieldsOf(version)]))
  const [expected, actual] = [versionsOf(reference), versionsOf(crd)]
  const common = [...expected.keys()].filter(name => actual.has(name))
  const paths: FieldPaths = { lacking: new Set(), extra: new Set(), changed: new Set() }
  const schemaOf = (version: unknown): Fields => fieldsOf(at(version, 'schema', 'openAPIV3Schema'))
  for (const name of common)
    compareSchemas(schemaOf(expected.get(name)), schemaOf(actual.get(name)), '', paths)
  const toRest = (content: Fields, versions: ReadonlyMap<string, Fields>): Fields => ({
    ...fieldsOf(content.spec),
    versions: null,
    'storage version': [...versions.keys()].find(name => versions.get(name)?.storage),
    ...Object.fromEntries(
      common.flatMap(name =>
        Object.entries({ served: false, ...versions.get(name), schema: null, storage: null }).map(
          ([field, value]) => [`${name} ${field}`, value],
        ),
      ),
    ),
  })
  const phrases = [
    ...[...expected.keys()].flatMap(name => (actual.has(name) ? [] : `lacks version ${name}`)),
    ...[...actual.keys()].flatMap(name => (expected.has(name) ? [] : `extra version ${name}`)),
    withExample(`lacks ${pluralize(paths.lacking.size, 'field')}`, [...paths.lacking]),
    withExample(pluralize(paths.extra.size, 'extra field'), [...paths.extra]),
    withExample(pluralize(paths.changed.size, 'field differs', 'fields differ'), [...paths.changed]),
  ]
  return { phrases: phrases.filter(Boolean), rest: [toRest(reference, expected), toRest(crd, actual)] }
}

/** Adds the first path to a phrase. Empty if there are no paths. */
export function withExample(phrase: string, [first, ...others]: readonly string[]): string {
  if (first === undefined) return ''
  return `${phrase} (${first.replace(/^\./, '') || 'root'}${others.length > 0 ? ', …' : ''})`
}
