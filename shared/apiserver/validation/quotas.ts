import { stringsOf } from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import { qualifiedName } from './formats.ts'
import {
  allowsOvercommit,
  computeResources,
  containerResourceName,
  isQuotaResource,
  resourceName,
  resourceQuantity,
} from './resources.ts'
import {
  compareAsQuantity,
  each,
  eachEntry,
  forbidden,
  invalidIf,
  isSame,
  onUpdate,
  optional,
  type Result,
  type Rule,
  sameRuleFor,
  unique,
  validate,
  when,
  withDefault,
} from './rules.ts'

const existsOnlyScopes = [
  'Terminating',
  'NotTerminating',
  'BestEffort',
  'NotBestEffort',
  'CrossNamespacePodAffinity',
]
const knownScopes = [...existsOnlyScopes, 'PriorityClass', 'VolumeAttributesClass']

function scopeApplies(scope: string, resource: string): boolean {
  if (!isQuotaResource(resource) || !knownScopes.includes(scope)) return true
  if (scope === 'VolumeAttributesClass')
    return ['persistentvolumeclaims', 'requests.storage'].includes(resource)
  return resource === 'pods' || (scope !== 'BestEffort' && computeResources.test(resource))
}

function validateScopes(list: Field, names: readonly string[]): Result {
  const scopes = new Set(names)
  const resources = list.root.get('spec.hard').keys
  return [
    knownScopes.some(scope => scopes.has(scope) && resources.some(name => !scopeApplies(scope, name))) &&
      list.invalid('unsupported scope applied to resource'),
    knownScopes.some(scope => scopes.has(scope) && scopes.has(`Not${scope}`)) &&
      list.invalid('conflicting scopes'),
  ]
}

/** The API server reports these problems without the index of the expression. */
function validateScopeExpression(expression: Field): Result {
  const { path } = expression.parent
  const field = (name: string): Field => expression.withPath(path).get(name)
  const [scope, operator, values] = [field('scopeName'), field('operator'), field('values')]
  return [
    !scope.is(...knownScopes) && scope.invalid('unsupported scope'),
    scope.is(...existsOnlyScopes) &&
      !operator.is('Exists') &&
      operator.invalid(
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity",
      ),
    operator.is('In', 'NotIn')
      ? values.isEmpty &&
        values.required("must be at least one value when `operator` is 'In' or 'NotIn' for scope selector")
      : operator.is('Exists', 'DoesNotExist')
        ? !values.isEmpty &&
          values.invalid("must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector")
        : operator.invalid('not a valid selector operator'),
  ]
}

const sortedUnique = (list: unknown): readonly string[] => [...new Set(stringsOf(list))].sort()

export const resourceQuota: Rule = {
  spec: {
    hard: eachEntry(name => [
      resourceName(name),
      field =>
        !name.includes('/') &&
        !isQuotaResource(name) &&
        field.invalid('must be a standard resource for quota', name),
      resourceQuantity(name),
    ]),
    scopes: [
      invalidIf(list => list.items.some(scope => !scope.is(...knownScopes)), 'unsupported scope'),
      list => validateScopes(list, stringsOf(list.value)),
      withDefault(
        [],
        onUpdate(
          invalidIf(
            ({ value, old }) => !isSame(sortedUnique(value), sortedUnique(old)),
            'field is immutable',
          ),
        ),
      ),
    ],
    'scopeSelector.matchExpressions': [
      each(validateScopeExpression),
      list =>
        validateScopes(
          list,
          list.items.map(item => item.get('scopeName').text),
        ),
    ],
  },
}

/**
 * Each row is [lower field, higher field, field that gets the error, field whose value is shown, message].
 */
const limitOrderRules = [
  ['min', 'max', 'min', 'min', 'min value %s is greater than max value %s'],
  [
    'min',
    'defaultRequest',
    'defaultRequest',
    'defaultRequest',
    'min value %s is greater than default request value %s',
  ],
  [
    'defaultRequest',
    'max',
    'defaultRequest',
    'defaultRequest',
    'default request value %s is greater than max value %s',
  ],
  [
    'defaultRequest',
    'default',
    'defaultRequest',
    'defaultRequest',
    'default request value %s is greater than default limit value %s',
  ],
  ['min', 'default', 'default', 'min', 'min value %s is greater than default value %s'],
  ['default', 'max', 'default', 'max', 'default value %s is greater than max value %s'],
] as const

const limitFields = 'max min default defaultRequest maxLimitRequestRatio'

function validateLimitValues(limit: Field, name: string): Result {
  const entry = (field: string): Field => limit.get(field).entry(name)
  const [ratio, request, defaultLimit] = [
    entry('maxLimitRequestRatio'),
    entry('defaultRequest'),
    entry('default'),
  ]
  const asNumber = ({ quantity }: Field): number =>
    quantity === null ? Number.NaN : Number(quantity.unscaled) * 10 ** quantity.exponent
  const maxMinRatio = asNumber(entry('max')) / asNumber(entry('min'))
  return [
    limitOrderRules.map(
      ([low, high, errorField, valueField, template]) =>
        compareAsQuantity(entry(low).value, entry(high).value) > 0 &&
        entry(errorField).invalid(
          template.replace('%s', entry(low).text).replace('%s', entry(high).text),
          entry(valueField).value,
        ),
    ),
    asNumber(ratio) < 1 && ratio.invalid(`ratio ${ratio.text} is less than 1`),
    // The margin absorbs floating-point error.
    asNumber(ratio) - maxMinRatio > 1e-9 &&
      ratio.invalid(`ratio ${ratio.text} is greater than max/min = ${maxMinRatio.toFixed(6)}`),
    !allowsOvercommit(name) &&
      Math.abs(compareAsQuantity(request.value, defaultLimit.value)) > 0 &&
      request.invalid(
        `default value ${defaultLimit.text} must equal to defaultRequest value ${request.text} in ${name}`,
      ),
  ]
}

function validateLimitRangeItem(limit: Field): Result {
  const type = limit.get('type')
  const names = new Set(limitFields.split(' ').flatMap(field => limit.get(field).keys))
  const nameRule = type.is('Pod', 'Container') ? containerResourceName : resourceName
  return [
    validate(sameRuleFor(limitFields, eachEntry(nameRule)), limit),
    type.is('Pod') &&
      validate(
        sameRuleFor(
          'default defaultRequest',
          optional(forbidden("may not be specified when `type` is 'Pod'")),
        ),
        limit,
      ),
    type.is('PersistentVolumeClaim') &&
      !limit.get('min').has('storage') &&
      !limit.get('max').has('storage') &&
      limit
        .get('limits')
        .required('either minimum or maximum storage value is required, but neither was provided'),
    [...names].map(name => validateLimitValues(limit, name)),
  ]
}

const limitTypeRule = when(
  type => validate(qualifiedName, type).length > 0 || type.text.includes('/'),
  qualifiedName,
  invalidIf(
    type => !type.is('Pod', 'Container', 'PersistentVolumeClaim'),
    'must be a standard limit type or fully qualified',
  ),
)

export const limitRange: Rule = {
  'spec.limits': [each([{ type: limitTypeRule }, validateLimitRangeItem]), unique('type')],
}
