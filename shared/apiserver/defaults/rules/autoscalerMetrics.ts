import { stringOf } from '#shared/kube/index.ts'
import { parseQuantity } from '#shared/quantity/parse.ts'
import { emptyFields, type Fields, type Value } from '../read.ts'
import { getChild } from './rule.ts'

/** Converts HPA metric specs and statuses between autoscaling/v1 and v2. */

/** Keyed by metric source type. */
type MetricConverters = Readonly<Record<string, (fields: Fields) => Fields>>

/** Builds a struct, omitting undefined fields and empty strings. */
export function createFields(fields: Readonly<Record<string, Value | undefined>>): Fields {
  const result = emptyFields()
  for (const [name, value] of Object.entries(fields))
    if (value !== undefined && value !== '') result[name] = value
  return result
}

const toMetricIdentifier = (source: Fields, selectorKey = 'selector'): Fields =>
  createFields({ name: stringOf(source.metricName), selector: source[selectorKey] })
const isZeroQuantity = (quantity: Value | undefined): boolean =>
  quantity === undefined || parseQuantity(stringOf(quantity))?.unscaled === 0n

export const specToV2: MetricConverters = {
  object: source => {
    const isAverage = source.averageValue !== undefined
    const value = isAverage && isZeroQuantity(source.targetValue) ? undefined : (source.targetValue ?? '0')
    const type = isAverage ? 'AverageValue' : 'Value'
    return createFields({
      describedObject: source.target,
      target: createFields({ type, value, averageValue: source.averageValue }),
      metric: toMetricIdentifier(source),
    })
  },
  pods: source =>
    createFields({
      target: createFields({ type: 'AverageValue', averageValue: source.targetAverageValue ?? '0' }),
      metric: toMetricIdentifier(source),
    }),
  resource: source =>
    createFields({
      name: source.name,
      container: source.container,
      target: createFields({
        type: source.targetAverageUtilization === undefined ? 'AverageValue' : 'Utilization',
        averageValue: source.targetAverageValue,
        averageUtilization: source.targetAverageUtilization,
      }),
    }),
  external: source =>
    createFields({
      target: createFields({
        type: source.targetValue === undefined ? 'AverageValue' : 'Value',
        value: source.targetValue,
        averageValue: source.targetAverageValue,
      }),
      metric: toMetricIdentifier(source, 'metricSelector'),
    }),
}

export const statusToV2: MetricConverters = {
  object: status =>
    createFields({
      current: createFields({ value: status.currentValue ?? '0', averageValue: status.averageValue }),
      describedObject: status.target,
      metric: toMetricIdentifier(status),
    }),
  pods: status =>
    createFields({
      current: createFields({ averageValue: status.currentAverageValue ?? '0' }),
      metric: toMetricIdentifier(status),
    }),
  resource: status =>
    createFields({
      name: status.name,
      container: status.container,
      current: createFields({
        averageValue: status.currentAverageValue ?? '0',
        averageUtilization: status.currentAverageUtilization,
      }),
    }),
  external: status =>
    createFields({
      current: createFields({ value: status.currentValue ?? '0', averageValue: status.currentAverageValue }),
      metric: toMetricIdentifier(status, 'metricSelector'),
    }),
}

const getOrEmpty = (fields: Fields, name: string): Fields => getChild(fields, name) ?? emptyFields()

/** In v1, spec field names start with `target` and status field names with `current`. */
const createV1Converters = (prefix: 'target' | 'current'): MetricConverters => {
  const getValue = (fields: Fields): Value | undefined => getOrEmpty(fields, prefix).value
  const getAverage = (fields: Fields): Value | undefined => getOrEmpty(fields, prefix).averageValue
  return {
    object: fields =>
      createFields({
        target: fields.describedObject,
        metricName: getOrEmpty(fields, 'metric').name,
        [`${prefix}Value`]: getValue(fields),
        selector: getOrEmpty(fields, 'metric').selector,
        averageValue: getAverage(fields),
      }),
    pods: fields =>
      createFields({
        metricName: getOrEmpty(fields, 'metric').name,
        [`${prefix}AverageValue`]: getAverage(fields),
        selector: getOrEmpty(fields, 'metric').selector,
      }),
    resource: fields =>
      createFields({
        name: fields.name,
        container: fields.container,
        [`${prefix}AverageUtilization`]: getOrEmpty(fields, prefix).averageUtilization,
        [`${prefix}AverageValue`]: getAverage(fields),
      }),
    external: fields =>
      createFields({
        metricName: getOrEmpty(fields, 'metric').name,
        metricSelector: getOrEmpty(fields, 'metric').selector,
        [`${prefix}Value`]: getValue(fields),
        [`${prefix}AverageValue`]: getAverage(fields),
      }),
  }
}

export const specToV1 = createV1Converters('target')
export const statusToV1 = createV1Converters('current')

/** Converts every source that is set on a metric. */
export function convertMetric(metric: Fields, converters: MetricConverters): Fields {
  const result = emptyFields()
  if (metric.type !== undefined) result.type = metric.type
  for (const sourceType of ['object', 'pods', 'resource', 'containerResource', 'external']) {
    const source = getChild(metric, sourceType)
    const convert = converters[sourceType === 'containerResource' ? 'resource' : sourceType]
    if (source !== undefined && convert !== undefined) result[sourceType] = convert(source)
  }
  return result
}
