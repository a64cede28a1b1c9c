import type { Field } from './field.ts'
import {
  countOrPercent,
  dnsLabel,
  labelSelector,
  max100Percent,
  pathSegment,
  positiveQuantity,
} from './formats.ts'
import { containerResourceName } from './resources.ts'
import {
  atLeast,
  between,
  type Check,
  each,
  invalidIf,
  oneOf,
  type Result,
  type Rule,
  required,
  sameRuleFor,
  sinceVersion,
  validate,
  when,
  withAssumption,
} from './rules.ts'

const objectReference = sameRuleFor('kind name', required(pathSegment))

function validateTargetApiVersion(target: Field): Result {
  const [version, kind] = [target.get('apiVersion'), target.get('kind')]
  if (version.text.split('/').length > 2)
    return version.invalid(`unexpected GroupVersion string: ${version.text}`)
  const isUnchanged = target.context.isUpdate && version.is(version.old) && kind.is(kind.old)
  const isAllowed = isUnchanged || version.text.indexOf('/') > 0 || kind.is('ReplicationController')
  return !isAllowed && version.invalid('apiVersion must specify API group', version.text)
}

const metricTarget: Rule = {
  type: [
    required([], 'must specify a metric target type'),
    invalidIf(
      type => !type.is('Utilization', 'Value', 'AverageValue'),
      'must be either Utilization, Value, or AverageValue',
    ),
  ],
  ...sameRuleFor('value averageValue', positiveQuantity('must be positive')),
  averageUtilization: atLeast(1, 'must be greater than 0'),
}

const requireEither =
  (first: string, second: string, detail: string): Check =>
  field =>
    !field.has(first) && !field.has(second) && field.get(first).required(detail)

const forbidBoth =
  (first: string, second: string, detail: string): Check =>
  field =>
    field.has(first) && field.has(second) && field.get(first).forbidden(detail)

const metric: Rule = { name: required(pathSegment, 'must specify a metric name') }

const resourceTarget: Rule = [
  metricTarget,
  requireEither(
    'averageUtilization',
    'averageValue',
    'must set either a target raw value or a target utilization',
  ),
  forbidBoth(
    'averageValue',
    'averageUtilization',
    'may not set both a target raw value and a target utilization',
  ),
]

const metricSources: Readonly<Record<string, Rule>> = {
  object: {
    describedObject: objectReference,
    metric,
    target: [
      metricTarget,
      requireEither('averageValue', 'value', 'must set either a target value or averageValue'),
    ],
  },
  external: {
    metric,
    target: [
      metricTarget,
      requireEither('averageValue', 'value', 'must set either a target value for metric or a per-pod target'),
      forbidBoth('value', 'averageValue', 'may not set both a target value for metric and a per-pod target'),
    ],
  },
  pods: {
    metric,
    target: [metricTarget, { averageValue: required([], 'must specify a positive target averageValue') }],
  },
  resource: { name: required([], 'must specify a resource name'), target: resourceTarget },
  containerResource: {
    name: required(name => validate(containerResourceName(name.text), name), 'must specify a resource name'),
    container: required(dnsLabel, 'must specify a container'),
    target: resourceTarget,
  },
}

function validateMetricSpec(spec: Field): Result {
  const type = spec.get('type')
  const sourceNames = Object.keys(metricSources).filter(name => spec.has(name))
  const expectedSource = type.text.charAt(0).toLowerCase() + type.text.slice(1)
  const typeProblems = validate(oneOf('ContainerResource', 'External', 'Object', 'Pods', 'Resource'), type)
  return [
    validate(required([], 'must specify a metric source type'), type),
    typeProblems,
    sourceNames.slice(0, 1).map(name => validate(metricSources[name] ?? [], spec.get(name))),
    typeProblems.length === 0 &&
      !spec.has(expectedSource) &&
      spec.get(expectedSource).required('must populate information for the given metric source'),
    sourceNames.length > 1 &&
      sourceNames.map(
        name =>
          name !== expectedSource && spec.get(name).forbidden('must populate the given metric source only'),
      ),
  ]
}

const atMost = (max: number): Check =>
  between(Number.NEGATIVE_INFINITY, max, `must be less than or equal to ${max}`)
const positive = atLeast(1, 'must be greater than zero')

const scalingRules: Rule = {
  stabilizationWindowSeconds: [atLeast(0, 'must be greater than or equal to zero'), atMost(3600)],
  selectPolicy: oneOf('Disabled', 'Max', 'Min'),
  policies: required(
    each({ type: oneOf('Percent', 'Pods'), value: positive, periodSeconds: [positive, atMost(1800)] }),
    'must specify at least one Policy',
  ),
}

/** Rules for autoscaling/v2. */
export const horizontalPodAutoscaler: Rule = {
  spec: {
    minReplicas: when(
      field => field.is(0),
      withAssumption(
        'Feature gate HPAScaleToZero is assumed to be disabled, which is the default.',
        atLeast(1),
      ),
      atLeast(1),
    ),
    maxReplicas: [
      when(
        field => field.is(0),
        field => field.required('must be set and greater than 0'),
        atLeast(1),
      ),
      invalidIf(
        field => field.number < field.parent.get('minReplicas').number,
        'must be greater than or equal to `minReplicas`',
      ),
    ],
    scaleTargetRef: [objectReference, sinceVersion(36, validateTargetApiVersion)],
    metrics: each(validateMetricSpec),
    behavior: sameRuleFor('scaleUp scaleDown', scalingRules),
  },
}

export const podDisruptionBudget: Rule = {
  'metadata.name': pathSegment,
  spec: [
    invalidIf(
      spec => spec.has('minAvailable') && spec.has('maxUnavailable'),
      'minAvailable and maxUnavailable cannot be both set',
    ),
    {
      ...sameRuleFor('minAvailable maxUnavailable', [countOrPercent, max100Percent]),
      selector: labelSelector,
      unhealthyPodEvictionPolicy: oneOf('AlwaysAllow', 'IfHealthyBudget'),
    },
  ],
}
