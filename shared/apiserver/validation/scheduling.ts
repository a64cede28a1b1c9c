import { labelValueErrors } from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import { dnsLabel, labelSelector, labelValue, qualifiedName, selectorOperator } from './formats.ts'
import {
  atLeast,
  between,
  type Check,
  each,
  findDuplicates,
  oneOf,
  type Result,
  type Rule,
  reportedAt,
  required,
  sameRuleFor,
  sinceVersion,
  validate,
  withDefault,
} from './rules.ts'

function validateNodeRequirement(requirement: Field): Result {
  if (!requirement.get('operator').is('Gt', 'Lt')) return selectorOperator(requirement)
  const values = requirement.get('values')
  return (
    values.items.length !== 1 &&
    values.required("must be specified single value when `operator` is 'Lt' or 'Gt'")
  )
}

const nodeSelectorTerm = (values: Rule): Rule => ({
  matchExpressions: each([validateNodeRequirement, { key: qualifiedName, values }]),
})

const weight = between(1, 100, 'must be in the range 1-100')

const podAffinityTerm: Rule = {
  ...sameRuleFor('labelSelector namespaceSelector', labelSelector),
  namespaces: each(reportedAt(name => `${name.parent.parent.path}.namespace`, dnsLabel)),
  topologyKey: [required([], 'can not be empty'), qualifiedName],
}

export const affinity: Rule = {
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: required(
        each(nodeSelectorTerm(sinceVersion(36, each(labelValue)))),
        'must have at least one node selector term',
      ),
    },
    preferredDuringSchedulingIgnoredDuringExecution: each({ weight, preference: nodeSelectorTerm([]) }),
  },
  ...sameRuleFor('podAffinity podAntiAffinity', {
    requiredDuringSchedulingIgnoredDuringExecution: each(podAffinityTerm),
    preferredDuringSchedulingIgnoredDuringExecution: each({ weight, podAffinityTerm }),
  }),
}

function validateToleration(field: Field): Result {
  const [operator, effect, value] = [field.get('operator'), field.get('effect'), field.get('value').text]
  const errors = operator.is('Equal', undefined) ? labelValueErrors(value) : []
  return [
    validate(qualifiedName, field.get('key')),
    !field.has('key') &&
      !operator.is('Exists') &&
      operator.invalid(
        'operator must be Exists when `key` is empty, which means "match all values and all keys"',
        operator.text,
      ),
    field.has('tolerationSeconds') &&
      !effect.is('NoExecute') &&
      effect.invalid("effect must be 'NoExecute' when `tolerationSeconds` is set", effect.text),
    errors.length > 0 && operator.invalid(errors.join(';'), value),
    operator.is('Exists') &&
      value !== '' &&
      operator.invalid("value must be empty when `operator` is 'Exists'", value),
    // A feature gate enables Lt and Gt.
    !operator.is('Lt', 'Gt') && validate(oneOf('Equal', 'Exists'), operator),
    validate(oneOf('NoSchedule', 'PreferNoSchedule', 'NoExecute'), effect),
  ]
}

export const tolerations: Check = each(validateToleration)

const positive = atLeast(1, 'must be greater than zero')
const spreadKey = (item: Field): string =>
  `{${item.get('topologyKey').text}, ${item.get('whenUnsatisfiable').text}}`

export const topologySpreadConstraints: Rule = [
  each({
    maxSkew: withDefault(0, positive),
    topologyKey: required([], 'can not be empty'),
    whenUnsatisfiable: oneOf('DoNotSchedule', 'ScheduleAnyway'),
    minDomains: [
      positive,
      field => {
        const action = field.parent.get('whenUnsatisfiable').text
        return (
          action !== 'DoNotSchedule' &&
          field.invalid(`can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`)
        )
      },
    ],
    ...sameRuleFor('nodeAffinityPolicy nodeTaintsPolicy', oneOf('Honor', 'Ignore')),
    labelSelector,
  }),
  // The API server reports the earlier of two equal constraints.
  list =>
    findDuplicates(list.items.toReversed(), spreadKey).map(item =>
      item.get('{topologyKey, whenUnsatisfiable}').duplicate(spreadKey(item)),
    ),
]
