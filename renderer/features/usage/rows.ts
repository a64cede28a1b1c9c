import { formatShare, formatUsage, type Unit } from '#renderer/components/charts/format.ts'
import { type BoundLabel, toUsageDisplay } from '#renderer/components/charts/usageDisplay.ts'
import { type CellMetric, column, type LocalRow } from '#renderer/components/table/index.ts'
import type { ComputeUsage, NamespaceUsage, NodeUsage, PodUsage, QuotaEntry } from '#shared/ipc/index.ts'

export const nodeColumns = [
  column('Name'),
  column('Status'),
  column('Pods', 'integer', 'Pods that have not terminated'),
  column('Max Pods', 'integer', 'Maximum number of Pods on the node'),
]
export const namespaceColumns = [
  column('Name'),
  column('Pods', 'integer', 'Pods that have not terminated'),
  column(
    'Missing requests/limits',
    'integer',
    'Pods without a CPU request, a memory request or a memory limit',
  ),
  column('Quota usage', 'string', 'The CPU or memory ResourceQuota that is closest to its limit'),
]
export const podColumns = [
  column('Namespace'),
  column('Name'),
  column('Node'),
  column('Missing', 'string', 'Requests and limits that are not set on at least one container'),
]

const units: readonly (readonly [Unit, string])[] = [
  ['cpu', 'CPU'],
  ['memory', 'Memory'],
]

/** Metric columns for nodes and namespaces: usage, requests and limits of each resource. */
export const allMetricColumns = units.flatMap(([, name]) => [
  { name, description: `${name} usage` },
  { name: `${name} requests`, description: `Sum of the Pods' ${name} requests` },
  { name: `${name} limits`, description: `Sum of the Pods' ${name} limits` },
])
export const usageColumns = units.map(([, name]) => ({ name, description: `${name} usage` }))

type MetricCells = LocalRow['metrics']

/**
 * Builds the usage, request and limit cells. Each is shown as a share of a bound: the node's allocatable
 * resources or the namespace's quota.
 */
function buildMetricCells(
  usage: ComputeUsage,
  boundLabel: BoundLabel,
  getBound: (
    unit: Unit,
    field: 'requests' | 'limits',
  ) => { readonly value: number; readonly name: string } | null,
): MetricCells {
  return Object.fromEntries(
    units.flatMap(([unit, name]) => {
      const { used, requests, limits } = usage[unit]
      const bound = getBound(unit, 'requests')
      return [
        [
          name,
          {
            order: used,
            cell: {
              ...toUsageDisplay(unit, { used, requests, limits: bound?.value ?? null }, boundLabel),
              text: toMetricCell(unit, used, bound).text,
              path: '',
            },
          },
        ],
        [`${name} requests`, { order: requests, cell: toMetricCell(unit, requests, bound) }],
        [`${name} limits`, { order: limits, cell: toMetricCell(unit, limits, getBound(unit, 'limits')) }],
      ]
    }),
  ) as MetricCells
}

/** Warns if the value exceeds the bound, since overcommitted Pods may be unschedulable or killed. */
function toMetricCell(
  unit: Unit,
  value: number | null,
  bound: { readonly value: number; readonly name: string } | null,
): CellMetric {
  const share = value === null || bound === null || bound.value === 0 ? null : value / bound.value
  const boundSuffix =
    bound === null || value === null
      ? ''
      : ` of ${formatUsage(unit, bound.value)} ${bound.name} (${formatShare(value, bound.value)})`
  const percent = !value || bound === null ? '' : ` · ${formatShare(value, bound.value)}`
  return {
    text: value === null ? '' : `${formatUsage(unit, value)}${percent}`,
    share: share === null ? null : Math.min(1, share),
    mark: null,
    level: share !== null && share > 1 ? 'warning' : 'plain',
    description: value === null ? 'none' : `${formatUsage(unit, value)}${boundSuffix}`,
    path: '',
  }
}

export function toNodeRows(nodes: readonly NodeUsage[]): readonly LocalRow[] {
  return nodes.map(node => ({
    key: node.name,
    namespace: '',
    name: node.name,
    cells: [node.name, node.status, node.podCount, node.allocatable.pods],
    metrics: buildMetricCells(node, 'allocatable', unit => {
      const value = node.allocatable[unit]
      return value === null ? null : { value, name: 'allocatable' }
    }),
  }))
}

export function toNamespaceRows(namespaces: readonly NamespaceUsage[]): readonly LocalRow[] {
  return namespaces.map(namespace => ({
    key: namespace.name,
    namespace: '',
    name: namespace.name,
    cells: [
      namespace.name,
      namespace.podCount,
      namespace.incompleteCount,
      formatQuotaUsage(namespace.quotas),
    ],
    metrics: buildMetricCells(namespace, 'quota', (unit, field) => findQuota(namespace.quotas, unit, field)),
  }))
}

export function toPodRows(pods: readonly PodUsage[]): readonly LocalRow[] {
  return pods.map(pod => ({
    key: `${pod.namespace}/${pod.name}`,
    namespace: pod.namespace,
    name: pod.name,
    cells: [pod.namespace, pod.name, pod.node, pod.missing.join(', ')],
    metrics: Object.fromEntries(
      units.map(([unit, name]) => [
        name,
        { order: pod[unit].used, cell: { ...toUsageDisplay(unit, pod[unit]), path: '' } },
      ]),
    ),
  }))
}

/** Returns the strictest quota for a resource. */
function findQuota(quotas: readonly QuotaEntry[], unit: Unit, field: 'requests' | 'limits') {
  const names = field === 'requests' ? [unit, `requests.${unit}`] : [`limits.${unit}`]
  const matching = quotas.filter(({ resource }) => names.includes(resource))
  const strictest = matching.reduce<QuotaEntry | null>(
    (min, quota) => (min === null || quota.hard < min.hard ? quota : min),
    null,
  )
  return strictest === null ? null : { value: strictest.hard, name: `in quota ${strictest.quota}` }
}

function formatQuotaUsage(quotas: readonly QuotaEntry[]): string {
  const fullest = quotas.reduce<QuotaEntry | null>(
    (max, quota) => (max === null || quota.used / quota.hard > max.used / max.hard ? quota : max),
    null,
  )
  return fullest === null ? '' : `${fullest.resource} ${formatShare(fullest.used, fullest.hard) || '0%'}`
}
