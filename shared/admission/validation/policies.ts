import type { Field } from '#shared/apiserver/validation/field.ts'
import {
  labelSelector,
  pathSegment,
  qualifiedName,
  singleLine,
  stringFormat,
} from '#shared/apiserver/validation/formats.ts'
import {
  type Check,
  each,
  eachDistinct,
  forbidden,
  invalidIf,
  nonBlank,
  oneOf,
  optional,
  type Result,
  type Rule,
  reportDuplicate,
  reportedAt,
  required,
  sameRuleFor,
  validate,
  when,
  withDefault,
} from '#shared/apiserver/validation/rules.ts'
import { reservedWords } from '#shared/cel/index.ts'
import {
  byteLength,
  dns1035LabelErrors,
  dnsSubdomainErrors,
  type Fields,
  fieldsOf,
  isEqual,
  listOf,
  parseApiVersion,
  stringOf,
} from '#shared/kube/index.ts'
import { compilesAs, type ExpressionContext, matchConditionsRule, withTrimmedValue } from './expressions.ts'
import { resourceRule } from './rules.ts'

const maxAuditAnnotations = 20
const maxValueExpressionBytes = 5 * 1024

function collectExpressions(spec: Fields): ReadonlySet<string> {
  const expressions = new Set<string>()
  for (const listName of ['matchConditions', 'validations', 'auditAnnotations', 'mutations'])
    for (const item of listOf(spec[listName])) {
      const { expression, messageExpression, valueExpression, applyConfiguration, jsonPatch } = fieldsOf(item)
      const patchExpressions = [fieldsOf(applyConfiguration).expression, fieldsOf(jsonPatch).expression]
      for (const text of [expression, messageExpression, valueExpression, ...patchExpressions])
        expressions.add(stringOf(text))
    }
  return expressions
}

const invalidName = (field: Field, errors: readonly string[], name: string, prefix = ''): Result =>
  errors.length > 0 && field.invalid(prefix + errors.join(','), name)

function validateParamApiVersion(field: Field): Result {
  const { group, version } = parseApiVersion(field.text)
  if (version.includes('/')) return field.invalid(`unexpected GroupVersion string: ${field.text}`)
  return [
    group !== '' && invalidName(field, dnsSubdomainErrors(group), group),
    version === ''
      ? field.invalid('version must be specified')
      : invalidName(field, dns1035LabelErrors(version), version),
  ]
}

function validateParamKind(field: Field): Result {
  const errors = dns1035LabelErrors(field.text.toLowerCase())
  return invalidName(field, errors, field.text, 'may have mixed case, but should otherwise match: ')
}

const namedResourceRules = each([{ resourceNames: eachDistinct(pathSegment) }, resourceRule])

const matchResources: Rule = {
  matchPolicy: oneOf('Equivalent', 'Exact'),
  ...sameRuleFor('namespaceSelector objectSelector', labelSelector),
  ...sameRuleFor('resourceRules excludeResourceRules', namedResourceRules),
}

/** Mutating policies do not support DELETE. The API server reports this without indexes. */
const mutatingOperations: Check = match => {
  const operation = reportedAt(
    () => `${match.path}.resourceRules.operations`,
    oneOf('*', 'CONNECT', 'CREATE', 'UPDATE'),
  )
  return validate({ resourceRules: each({ operations: each(operation) }) }, match)
}

const celIdentifier = invalidIf(
  ({ text }) => !/^[_a-zA-Z]\w*$/.test(text) || reservedWords.has(text),
  'must be a valid CEL identifier',
)

const variableRule = (context: ExpressionContext): Rule => [
  nonBlank('name', celIdentifier),
  nonBlank('expression', field => {
    const result = compilesAs('variable', context)(field)
    context.variables.push([field.parent.get('name').text, field.text])
    return result
  }),
]

const nonBlankIfSet = (check: Check): Check =>
  optional(field =>
    field.text.trim() === '' ? field.invalid('must be non-empty if specified') : check(field),
  )

const validationRule = (context: ExpressionContext): Rule => [
  nonBlank('expression', compilesAs('validation', context)),
  {
    messageExpression: nonBlankIfSet(compilesAs('messageExpression', context)),
    message: nonBlankIfSet(singleLine),
    reason: oneOf('Forbidden', 'Invalid', 'RequestEntityTooLarge'),
  },
]

function validateAnnotationKey(key: Field): Result {
  const name = key.root.get('metadata.name').text
  return name === ''
    ? key.invalid('requires metadata.name be non-empty')
    : qualifiedName(key.withValue(`${name}/${key.text}`))
}

const auditAnnotationRule = (context: ExpressionContext): Rule => [
  { key: withDefault('', validateAnnotationKey) },
  nonBlank('valueExpression', field =>
    byteLength(field.text.trim()) > maxValueExpressionBytes
      ? field.required(`must not exceed ${maxValueExpressionBytes} bytes in length`)
      : compilesAs('auditAnnotation', context)(field),
  ),
]

function mutationRule(context: ExpressionContext): Rule {
  const patchRule = (type: string, name: 'jsonPatch' | 'applyConfiguration', otherField: string): Rule =>
    when(field => field.get('patchType').is(type), {
      [name]: required(
        { expression: withTrimmedValue(required(compilesAs(name, context))) },
        `must be specified when patchType is ${type}`,
      ),
      [otherField]: (field: Field) =>
        field.invalid(`must not be specified when patchType is ${type}`, `{${otherField}}`),
    })
  return [
    { patchType: required(oneOf('ApplyConfiguration', 'JSONPatch')) },
    patchRule('JSONPatch', 'jsonPatch', 'applyConfiguration'),
    patchRule('ApplyConfiguration', 'applyConfiguration', 'jsonPatch'),
  ]
}

function createPolicyRule(
  object: Field,
  isMutating: boolean,
  createSpecRule: (context: ExpressionContext) => Rule,
): Rule {
  const spec = object.get('spec')
  const [paramKind, conditions] = [spec.get('paramKind'), spec.get('matchConditions')]
  const isUnchanged = isEqual(paramKind.value, paramKind.old) && isEqual(conditions.value, conditions.old)
  const context: ExpressionContext = {
    hasParams: paramKind.isSet,
    // Mutating policies can refer to `variables` even if they declare none.
    hasVariables: isMutating || !spec.get('variables').isEmpty,
    variables: [],
    storedExpressions: collectExpressions(fieldsOf(spec.old)),
  }
  const commonRule: Rule = {
    failurePolicy: oneOf('Fail', 'Ignore'),
    paramKind: { apiVersion: required(validateParamApiVersion), kind: required(validateParamKind) },
    matchConstraints: required([
      matchResources,
      { resourceRules: required() },
      isMutating ? mutatingOperations : [],
    ]),
    matchConditions: isUnchanged ? [] : matchConditionsRule(context),
    variables: each(variableRule(context)),
  }
  return { spec: withDefault({}, [commonRule, createSpecRule(context)]) }
}

export const validatingPolicy = (object: Field): Rule =>
  createPolicyRule(object, false, context =>
    when(
      spec => spec.get('validations').isEmpty && spec.get('auditAnnotations').isEmpty,
      sameRuleFor(
        'validations auditAnnotations',
        required([], 'validations or auditAnnotations must contain at least one item'),
      ),
      {
        validations: each(validationRule(context)),
        auditAnnotations: [
          invalidIf(
            list => list.items.length > maxAuditAnnotations,
            `must not have more than ${maxAuditAnnotations} auditAnnotations`,
          ),
          eachDistinct(auditAnnotationRule(context), { key: withDefault('', reportDuplicate) }, 'key'),
        ],
      },
    ),
  )

export const mutatingPolicy = (object: Field): Rule =>
  createPolicyRule(object, true, context => ({
    mutations: required(each(mutationRule(context)), 'mutations must contain at least one item'),
    reinvocationPolicy: required(oneOf('IfNeeded', 'Never')),
  }))

function validateNameOrSelector(ref: Field): Result {
  const exclusive = forbidden('name and selector are mutually exclusive')
  const hasName = !ref.get('name').isEmpty
  if (!ref.has('selector')) return !hasName && ref.required('one of name or selector must be specified')
  return validate({ name: optional(exclusive), selector: [labelSelector, hasName ? exclusive : []] }, ref)
}

const bindingRule: Rule = {
  policyName: required(stringFormat(dnsSubdomainErrors)),
  paramRef: [validateNameOrSelector, { parameterNotFoundAction: required(oneOf('Deny', 'Allow')) }],
  matchResources,
}

const validationActions: Rule = [
  required(eachDistinct(oneOf('Audit', 'Deny', 'Warn')), 'at least one validation action is required'),
  invalidIf(
    ({ value }) => ['Deny', 'Warn'].every(action => listOf(value).includes(action)),
    'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
  ),
]

export const validatingBinding: Rule = { spec: withDefault({}, [bindingRule, { validationActions }]) }

export const mutatingBinding: Rule = {
  spec: withDefault({}, [bindingRule, { matchResources: mutatingOperations }]),
}
