import { at, listAt } from '#shared/kube/index.ts'
import { joinTruncated, toInteger, toText } from './cells.ts'
import { ageCell } from './duration.ts'
import type { Printer } from './print.ts'

/** Formats up to two metrics, like `cpu: 45%/80%`. */
function formatMetrics(specs: readonly unknown[], statuses: readonly unknown[]): string {
  if (specs.length === 0) return '<none>'
  const metrics = specs.map((spec, index) => formatMetric(spec, statuses[index]))
  return joinTruncated(metrics, 2, ', ')
}

function formatMetric(spec: unknown, status: unknown): string {
  switch (at(spec, 'type')) {
    case 'Resource':
      return formatResourceMetric(at(spec, 'resource'), at(status, 'resource'))
    case 'ContainerResource':
      return formatResourceMetric(at(spec, 'containerResource'), at(status, 'containerResource'))
    case 'Pods':
      return formatValueMetric(at(spec, 'pods'), at(status, 'pods'))
    case 'Object':
      return formatValueMetric(at(spec, 'object'), at(status, 'object'))
    case 'External':
      return formatValueMetric(at(spec, 'external'), at(status, 'external'))
    default:
      return '<unknown type>'
  }
}

function formatResourceMetric(spec: unknown, status: unknown): string {
  const name = toText(at(spec, 'name'))
  const average = at(spec, 'target', 'averageValue')
  if (average !== undefined)
    return `${name}: ${toText(at(status, 'current', 'averageValue'), '<unknown>')}/${toText(average)}`
  const current = at(status, 'current', 'averageUtilization')
  const target = at(spec, 'target', 'averageUtilization')
  const formatPercent = (value: unknown, fallback: string): string =>
    typeof value === 'number' ? `${value}%` : fallback
  return `${name}: ${formatPercent(current, '<unknown>')}/${formatPercent(target, '<auto>')}`
}

function formatValueMetric(spec: unknown, status: unknown): string {
  const average = at(spec, 'target', 'averageValue')
  if (average !== undefined)
    return `${toText(at(status, 'current', 'averageValue'), '<unknown>')}/${toText(average)} (avg)`
  return `${toText(at(status, 'current', 'value'), '<unknown>')}/${toText(at(spec, 'target', 'value'))}`
}

export const printAutoscaler: Printer = (object, now) => [
  `${toText(at(object, 'spec', 'scaleTargetRef', 'kind'))}/${toText(at(object, 'spec', 'scaleTargetRef', 'name'))}`,
  formatMetrics(listAt(object, 'spec', 'metrics'), listAt(object, 'status', 'currentMetrics')),
  toText(at(object, 'spec', 'minReplicas'), '<unset>'),
  toInteger(at(object, 'spec', 'maxReplicas')),
  toInteger(at(object, 'status', 'currentReplicas')),
  ageCell(object.metadata.creationTimestamp, now),
]
