import type { Field } from '#shared/apiserver/validation/field.ts'
import {
  findDuplicates,
  forbidden,
  invalidIf,
  oneOf,
  type Result,
  type Rule,
  validate,
} from '#shared/apiserver/validation/rules.ts'
import { isMapping, listOf } from '#shared/kube/index.ts'
import {
  embeddedResource,
  isMetaField,
  listKeys,
  listType,
  mapType,
  pathTo,
  preserveUnknown,
  type SchemaNode,
} from './schemaNodes.ts'
import { mustBe } from './structural.ts'

const unsupportedKeywords = [
  'id',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
  '$ref',
]

/** If a schema fails this rule, the API server skips the checks of its structure, defaults and CEL rules. */
export const supportedKeywords: Rule = {
  ...Object.fromEntries(unsupportedKeywords.map(name => [name, forbidden(`${name} is not supported`)])),
  items: field =>
    Array.isArray(field.value) && field.forbidden('items must be a schema object and not an array'),
  [preserveUnknown]: invalidIf(field => field.is(false), 'must be true or undefined'),
}

export const isSupported = ({ field }: SchemaNode): boolean =>
  !field.has('$schema') && validate(supportedKeywords, field).length === 0

function validateMapList(list: Field): Result {
  const [items, keys, type] = [list.get('items'), list.get(listKeys), list.get('items.type')]
  const condition = `if parent array's ${listType} is map`
  const noKeys = keys.isEmpty && keys.required(`must not be empty if ${listType} is map`)
  if (!isMapping(items.value)) return [noKeys, items.required(`must have a schema if ${listType} is map`)]
  if (!type.is('object')) return [noKeys, type.invalid(`must be object ${condition}`, type.text)]
  return [
    noKeys,
    keys.items.map(({ text }) => {
      const key = items.get('properties').entry(text)
      if (!key.isSet) return keys.invalid('entries must all be names of item properties')
      return (
        key.get('type').is('array', 'object') &&
        key.get('type').invalid(`must be a scalar type ${condition}`, 'object')
      )
    }),
    findDuplicates(keys.items).map(() => keys.invalid('must not contain duplicate entries')),
  ]
}

function validateSetItems(list: Field): Result {
  if (!list.get(listType).is('set')) return false
  const items = list.get('items')
  const [type, asList, asMap] = [items.get('type'), items.get(listType), items.get(mapType)]
  const detail = `must be atomic as item of a list with ${listType}=set`
  if (type.is('array')) return !asList.is(undefined, 'atomic') && asList.invalid(detail)
  return type.is('object') && !asMap.is('atomic') && asMap.invalid(detail, asList.value ?? null)
}

function validateItemIdentity(list: Field): Result {
  const [type, items] = [list.get(listType), list.get('items')]
  if (!type.is('set', 'map')) return false
  const prefix = `this property is in ${listKeys}, so it`
  const validateKey = ({ text }: Field): Result => {
    const key = items.get('properties').entry(text)
    const isOptional = key.isSet && !key.has('default') && !listOf(items.get('required').value).includes(text)
    return [
      isOptional && key.get('default').required(`${prefix} must have a default or be a required property`),
      key.has('nullable') && key.get('nullable').forbidden(`${prefix} cannot be nullable`),
    ]
  }
  return [
    validate({ nullable: forbidden(`cannot be nullable when ${listType} is ${type.text}`) }, items),
    type.is('map') && list.get(listKeys).items.map(validateKey),
  ]
}

/** An update skips each of these rules if any schema of the stored CRD fails it. */
export const ratchetedRules: readonly Rule[] = [
  { type: oneOf('array', 'boolean', 'integer', 'number', 'object', 'string') },
  validateSetItems,
  validateItemIdentity,
]

export const keywordValues: Rule = {
  type: type =>
    type.is('null') && type.forbidden('type cannot be set to null, use nullable as an alternative'),
  uniqueItems: forbidden('uniqueItems cannot be set to true since the runtime complexity becomes quadratic'),
  additionalProperties: field =>
    field.parent.has('properties') &&
    !field.is(true) &&
    field.forbidden('additionalProperties and properties are mutual exclusive'),
  [mapType]: [
    ({ parent }) => mustBe('object', `${mapType} is specified`)(parent.get('type')),
    oneOf('atomic', 'granular'),
  ],
  [listType]: [
    ({ parent }) => mustBe('array', `${listType} is specified`)(parent.get('type')),
    oneOf('atomic', 'set', 'map'),
    type => type.is('map') && validateMapList(type.parent),
  ],
  [listKeys]: ({ parent }) => mustBe('map', `${listKeys} is non-empty`)(parent.get(listType)),
}

/** The restrictions inside the `apiVersion`, `kind` and `metadata` of a resource. */
export function metaFieldRule(node: SchemaNode): Rule {
  const path = pathTo(node)
  const depth = path.findIndex(isMetaField)
  if (depth < 0) return []
  const isInMap = path.slice(depth).some(({ keyword }) => keyword === 'additionalProperties')
  const position = isInMap
    ? 'inside additionalProperties applying to object metadata'
    : `in top-level ${path[1]?.name}`
  return {
    default: isInMap || depth === 1 ? forbidden(`must not be set ${position}`) : [],
    [embeddedResource]: forbidden('must not be used inside of resource meta'),
  }
}
