import { resolveFieldPath } from '#shared/apiserver/schema/fieldPath.ts'
import { omitValue, tooMany } from '#shared/apiserver/schema/problem.ts'
import { readStructural } from '#shared/apiserver/schema/structuralSchema.ts'
import type { Field } from '#shared/apiserver/validation/field.ts'
import { matching } from '#shared/apiserver/validation/formats.ts'
import {
  type Check,
  each,
  invalidIf,
  optional,
  type Result,
  type Rule,
  reportedAt,
  required,
  validate,
} from '#shared/apiserver/validation/rules.ts'
import { at, byteLength, isEqual, listAt } from '#shared/kube/index.ts'
import { label } from './names.ts'
import { getSchemaOptions, type SchemaOptions, validateRootWithStatus, validateSchema } from './schemas.ts'

function deprecationWarning(field: Field): Result {
  if (!field.parent.has('deprecated')) return field.invalid('can only be set for deprecated versions')
  const index = field.text.search(/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u)
  return [
    byteLength(field.text) > 256 && field.invalid('must be <= 256 characters long'),
    field.isEmpty && field.invalid('must not be an empty string'),
    index >= 0 &&
      field.invalid(
        `must only contain printable UTF-8 characters; non-printable character found at index ${byteLength(field.text.slice(0, index))}`,
      ),
  ]
}

const jsonPath = matching(/^\./, 'must be a simple json path starting with .')
const pathUnder =
  (pattern: RegExp, parent: string): Check =>
  field =>
    jsonPath(field) || matching(pattern, `should be a json path under ${parent}`)(field)

const scale: Rule = {
  specReplicasPath: required(pathUnder(/^\.spec\./, '.spec')),
  statusReplicasPath: required(pathUnder(/^\.status\./, '.status')),
  labelSelectorPath: optional(pathUnder(/^\.(spec|status)\./, 'either .spec or .status')),
}

const listedIn = (values: string): Check =>
  invalidIf(field => !field.is(...values.split(',')), `must be one of ${values}`)
const columnTypes = 'boolean,date,integer,number,string'

const printerColumn: Rule = {
  name: required(),
  type: required(listedIn(columnTypes), `must be one of ${columnTypes}`),
  format: listedIn('byte,date,date-time,double,float,int32,int64,password'),
  jsonPath: reportedAt(({ parent }) => `${parent.path}.JSONPath`, required(jsonPath)),
}

const maxSelectableFields = 8

function validateSelectableFields(list: Field, schema: unknown, isUnchanged: boolean): Result {
  const paths = new Set<string>()
  function validatePath(field: Field): Result {
    const target = resolveFieldPath(field.text, readStructural(schema), false)
    if ('error' in target) return field.invalid(`is an invalid path: ${target.error}`)
    return [
      /^metadata($|[.[])/.test(target.path) && field.invalid('must not point to fields in metadata'),
      !['string', 'boolean', 'integer'].includes(target.type) &&
        field.invalid(
          'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
        ),
      paths.size === paths.add(target.path).size && field.duplicate(),
    ]
  }
  return [
    each({ jsonPath: required(validatePath) })(list),
    paths.size > maxSelectableFields && !isUnchanged && tooMany(list.path, paths.size, maxSelectableFields),
  ]
}

/** Validates the named parts of one version, or those that all `versions` share, under the path of `owner`. */
function validateParts(
  owner: Field,
  versions: readonly Field[],
  parts: readonly string[],
  options: SchemaOptions,
): Result {
  const isShared = owner.path === 'spec'
  const version = owner.withValue(versions[0]?.value)
  const stored = listAt(owner.root.old, 'spec', 'versions').find(old =>
    version.get('name').is(at(old, 'name')),
  )
  const isUnchanged = (part: string): boolean => isEqual(version.get(part).value, at(stored, part))
  const schema = parts.includes('schema') ? version.get('schema.openAPIV3Schema').value : undefined
  const noSchemaMessage = isShared
    ? 'may only be set when validations.schema is included'
    : 'may only be set when `version.schema.openAPIV3Schema` is not included'
  const rules: Readonly<Record<string, Rule>> = {
    schema: reportedAt(({ path }) => (isShared ? 'spec.validation' : path), {
      openAPIV3Schema: root => [
        versions.some(item => item.get('subresources').has('status')) && validateRootWithStatus(root),
        validateSchema(root, options, isUnchanged('schema')),
      ],
    }),
    subresources: { scale },
    additionalPrinterColumns: each(printerColumn),
    selectableFields: list =>
      schema
        ? validateSelectableFields(list, schema, isUnchanged('selectableFields'))
        : list.invalid(noSchemaMessage, ''),
  }
  return parts.map(part => validate(rules[part] ?? [], version.get(part)))
}

/** Legacy CRDs may lack schemas, unless a served version prunes unknown fields. */
function validateSchemaPresence(version: Field, spec: Field): Result {
  const schema = version.get('schema.openAPIV3Schema')
  if (schema.isSet) return false
  if (listAt(spec.old, 'versions').every(old => at(old, 'schema', 'openAPIV3Schema')))
    return schema.required()
  const isPruned = version.get('served').is(true) && !spec.has('preserveUnknownFields')
  return isPruned && schema.required('because otherwise all fields are pruned')
}

/** The API server reports a part that is equal in all versions once, under `spec`. */
export function validateVersions(spec: Field): Result {
  const list = spec.get('versions')
  const versions = list.items
  const options = getSchemaOptions(spec)
  const parts = ['schema', 'subresources', 'additionalPrinterColumns', 'selectableFields']
  const sharedParts = parts.filter(part =>
    versions.every(version => isEqual(version.get(part).value, versions[0]?.get(part).value)),
  )
  const ownParts = parts.filter(part => !sharedParts.includes(part))
  const versionNames = versions.map(version => version.get('name').text)
  return [
    versions.map(version => validateSchemaPresence(version, spec)),
    each([
      { name: label, deprecationWarning },
      version => validateParts(version, [version], ownParts, options),
    ])(list),
    // The API server also prints every version with its schema.
    new Set(versionNames).size < versions.length &&
      list.invalid('must contain unique version names', omitValue),
    versions.filter(version => version.get('storage').is(true)).length !== 1 &&
      list.invalid('must have exactly one version marked as storage version', omitValue),
    optional(label)(spec.get('version').withValue(versionNames[0])),
    validateParts(spec, versions, sharedParts, options),
  ]
}
