import type { Json } from '#shared/kube/index.ts'
import { DecodeError, emptyFields, type Fields, isObject, readValue, type Value } from '../read.ts'
import type { GoType } from '../table.ts'
import {
  convertMetric,
  createFields,
  specToV1,
  specToV2,
  statusToV1,
  statusToV2,
} from './autoscalerMetrics.ts'
import {
  type DefaultingRule,
  defaultedByParent,
  dropAnnotations,
  ensureChild,
  getChild,
  getChildren,
  isEmpty,
  setDefault,
  type WriteJson,
} from './rule.ts'

/**
 * Converts HPAs between autoscaling/v1 and v2. v2 has the same fields as the API server's internal type. v1
 * stores the v2-only fields in annotations.
 */

const annotationKey = (name: string): string => `autoscaling.alpha.kubernetes.io/${name}`
const annotationKeys = {
  metrics: annotationKey('metrics'),
  behavior: annotationKey('behavior'),
  currentMetrics: annotationKey('current-metrics'),
  conditions: annotationKey('conditions'),
}
/** Always removed from v2 objects. */
const autoscalerAnnotations: readonly string[] = [
  ...Object.values(annotationKeys),
  annotationKey('scale-down-tolerance'),
  annotationKey('scale-up-tolerance'),
]

const structType = (name: string): GoType => ({ kind: 'struct', name })
const listType = (name: string): GoType => ({ kind: 'list', element: structType(name) })
const annotationTypes = {
  metrics: listType('MetricSpec@autoscaling/v1'),
  currentMetrics: listType('MetricStatus@autoscaling/v1'),
  conditions: listType('HorizontalPodAutoscalerCondition'),
  behavior: structType('HorizontalPodAutoscalerBehavior@apis/autoscaling'),
} satisfies Record<keyof typeof annotationKeys, GoType>

/** Returns undefined if the annotation is missing or invalid. The API server also ignores invalid ones. */
function readAnnotation(
  annotations: Fields | undefined,
  field: keyof typeof annotationKeys,
): Value | undefined {
  const json = annotations?.[annotationKeys[field]]
  if (typeof json !== 'string') return undefined
  try {
    return readValue(JSON.parse(json) as Json, annotationTypes[field], { struct: '', path: '' })
  } catch (error) {
    if (error instanceof DecodeError || error instanceof SyntaxError) return undefined
    throw error
  }
}

const toStructs = (value: Value | undefined): readonly Fields[] =>
  Array.isArray(value) ? (value as readonly Value[]).map(item => (isObject(item) ? item : emptyFields())) : []

const createCpuMetric = (averageUtilization: Value): Fields =>
  createFields({
    type: 'Resource',
    resource: createFields({
      name: 'cpu',
      target: createFields({ type: 'Utilization', averageUtilization }),
    }),
  })

/** Renames keys recursively. The internal type has no JSON tags, so its keys are capitalized. */
const mapKeys = (fields: Fields, rename: (name: string) => string): Fields => {
  const result = emptyFields()
  for (const [name, value] of Object.entries(fields)) {
    if (value === undefined || value === null) continue
    result[rename(name)] = Array.isArray(value)
      ? (value as readonly Value[]).map(item => (isObject(item) ? mapKeys(item, rename) : item))
      : isObject(value)
        ? mapKeys(value, rename)
        : value
  }
  return result
}
const lowerFirst = (name: string): string => name.charAt(0).toLowerCase() + name.slice(1)
const upperFirst = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1)

export function convertHpaToV2(fields: Fields): void {
  const annotations = getChild(getChild(fields, 'metadata'), 'annotations')
  const spec = ensureChild(fields, 'spec')
  const status = ensureChild(fields, 'status')
  const target = spec.targetCPUUtilizationPercentage
  delete spec.targetCPUUtilizationPercentage
  const otherMetrics = toStructs(readAnnotation(annotations, 'metrics')).map(metric =>
    convertMetric(metric, specToV2),
  )
  const metrics = target === undefined ? otherMetrics : [...otherMetrics, createCpuMetric(target)]
  spec.metrics = metrics.length > 0 ? metrics : [createCpuMetric(80)]

  const behavior = readAnnotation(annotations, 'behavior')
  if (isObject(behavior) && !isEmpty(behavior)) spec.behavior = mapKeys(behavior, lowerFirst)

  const current = status.currentCPUUtilizationPercentage
  delete status.currentCPUUtilizationPercentage
  if (current !== undefined) {
    status.currentMetrics = [
      createFields({
        type: 'Resource',
        resource: createFields({ name: 'cpu', current: createFields({ averageUtilization: current }) }),
      }),
    ]
  }
  const statuses = readAnnotation(annotations, 'currentMetrics')
  if (statuses !== undefined)
    status.currentMetrics = toStructs(statuses).map(metric => convertMetric(metric, statusToV2))
  const conditions = readAnnotation(annotations, 'conditions')
  if (conditions !== undefined) status.conditions = toStructs(conditions)
  dropAnnotations(fields, autoscalerAnnotations)
}

const isCpuMetric = (metric: Fields): boolean =>
  metric.type === 'Resource' && getChild(metric, 'resource')?.name === 'cpu'
const getUtilization = (metric: Fields, field: 'target' | 'current'): Value | undefined =>
  getChild(getChild(metric, 'resource'), field)?.averageUtilization

export function convertHpaToV1(fields: Fields, writeJson: WriteJson): void {
  const spec = ensureChild(fields, 'spec')
  const status = ensureChild(fields, 'status')
  const metrics = getChildren(spec, 'metrics')
  const statuses = getChildren(status, 'currentMetrics')
  const conditions = getChildren(status, 'conditions')
  const behavior = getChild(spec, 'behavior')
  dropAnnotations(fields, autoscalerAnnotations)
  const writeAnnotation = (field: keyof typeof annotationKeys, value: Value) => {
    ensureChild(ensureChild(fields, 'metadata'), 'annotations')[annotationKeys[field]] = writeJson(
      value,
      annotationTypes[field],
    )
  }
  const isCpuTarget = (metric: Fields) =>
    isCpuMetric(metric) && getUtilization(metric, 'target') !== undefined
  const otherMetrics = metrics.filter(metric => !isCpuTarget(metric))
  if (otherMetrics.length > 0)
    writeAnnotation(
      'metrics',
      otherMetrics.map(metric => convertMetric(metric, specToV1)),
    )
  if (statuses.length > 0)
    writeAnnotation(
      'currentMetrics',
      statuses.map(metric => convertMetric(metric, statusToV1)),
    )
  if (behavior !== undefined) writeAnnotation('behavior', mapKeys(behavior, upperFirst))
  if (conditions.length > 0) writeAnnotation('conditions', conditions)

  const target = metrics.find(isCpuTarget)
  if (target !== undefined) spec.targetCPUUtilizationPercentage = getUtilization(target, 'target')
  const utilizations = statuses.filter(isCpuMetric).map(metric => getUtilization(metric, 'current'))
  const currentCpu = utilizations.findLast(value => value !== undefined)
  if (currentCpu !== undefined) status.currentCPUUtilizationPercentage = currentCpu
  for (const name of ['metrics', 'behavior']) delete spec[name]
  for (const name of ['currentMetrics', 'conditions']) delete status[name]
}

const v2Rule: DefaultingRule = { apply: fields => dropAnnotations(fields, autoscalerAnnotations) }
/** v1 objects round-trip through the internal type. */
const v1Rule: DefaultingRule = {
  apply: (fields, writeJson) => {
    convertHpaToV2(fields)
    convertHpaToV1(fields, writeJson)
  },
}

type DefaultValues = readonly (readonly [string, Value])[]
const scalingPolicy = (type: string, value: number): Fields =>
  createFields({ type, value, periodSeconds: 15 })
const scalingDefaults: Readonly<Record<'scaleUp' | 'scaleDown', () => DefaultValues>> = {
  scaleUp: () => [
    ['stabilizationWindowSeconds', 0],
    ['selectPolicy', 'Max'],
    ['policies', [scalingPolicy('Pods', 4), scalingPolicy('Percent', 100)]],
  ],
  scaleDown: () => [
    ['selectPolicy', 'Max'],
    ['policies', [scalingPolicy('Percent', 100)]],
  ],
}

const behaviorRule: DefaultingRule = {
  overrides: ['scaleUp', 'scaleDown'],
  apply: fields => {
    for (const direction of ['scaleUp', 'scaleDown'] as const) {
      const rules = ensureChild(fields, direction)
      for (const [name, value] of scalingDefaults[direction]()) setDefault(rules, name, value)
    }
  },
}

export const autoscalerRules: readonly (readonly [string, DefaultingRule])[] = [
  ['HorizontalPodAutoscaler@autoscaling/v1', v1Rule],
  ['HorizontalPodAutoscaler@autoscaling/v2', v2Rule],
  ['HorizontalPodAutoscalerBehavior@autoscaling/v2', behaviorRule],
  [
    'HPAScalingRules@autoscaling/v2',
    defaultedByParent('selectPolicy', 'policies', 'stabilizationWindowSeconds'),
  ],
]
