import { type ComputeResource, formatShare, formatUsage } from '#renderer/components/charts/format.ts'
import { type LimitLabel, toUsageDisplay } from '#renderer/components/charts/usageDisplay.ts'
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

const computeResources: readonly (readonly [ComputeResource, string])[] = [
  ['cpu', 'CPU'],
  ['memory', 'Memory'],
]

/** Metric columns for nodes and namespaces: usage, requests and limits of each resource. */
export const allMetricColumns = computeResources.flatMap(([, name]) => [
  { name, description: `${name} usage` },
  { name: `${name} requests`, description: `Sum of the Pods' ${name} requests` },
  { name: `${name} limits`, description: `Sum of the Pods' ${name} limits` },
])
export const usageColumns = computeResources.map(([, name]) => ({ name, description: `${name} usage` }))

type MetricCells = NonNullable<LocalRow['metrics']>

/**
 * Builds the usage, request and limit cells. Each is shown as a share of a bound: the node's allocatable
 * resources or the namespace's quota.
 */
function buildMetricCells(
  usage: ComputeUsage,
  boundLabel: LimitLabel,
  getBound: (
    resourceName: ComputeResource,
    field: 'requests' | 'limits',
  ) => { readonly value: number; readonly name: string } | null,
): MetricCells {
  return Object.fromEntries(
    computeResources.flatMap(([resourceName, name]) => {
      const { used, requests, limits } = usage[resourceName]
      const bound = getBound(resourceName, 'requests')
      return [
        [
          name,
          {
            sortValue: used,
            cell: {
              ...toUsageDisplay(resourceName, { used, requests, limits: bound?.value ?? null }, boundLabel),
              text: toMetricCell(resourceName, used, bound).text,
              path: '',
            },
          },
        ],
        [`${name} requests`, { sortValue: requests, cell: toMetricCell(resourceName, requests, bound) }],
        [
          `${name} limits`,
          { sortValue: limits, cell: toMetricCell(resourceName, limits, getBound(resourceName, 'limits')) },
        ],
      ]
    }),
  ) as MetricCells
}

/** Warns if the value exceeds the bound, since overcommitted Pods may be unschedulable or killed. */
function toMetricCell(
  resourceName: ComputeResource,
  value: number | null,
  bound: { readonly value: number; readonly name: string } | null,
): CellMetric {
  const share = value === null || bound === null || bound.value === 0 ? null : value / bound.value
  const boundSuffix =
    bound === null || value === null
      ? ''
      : ` of ${formatUsage(resourceName, bound.value)} ${bound.name} (${formatShare(value, bound.value)})`
  const percent = !value || bound === null ? '' : ` · ${formatShare(value, bound.value)}`
  return {
    text: value === null ? '' : `${formatUsage(resourceName, value)}${percent}`,
    fraction: share === null ? null : Math.min(1, share),
    requestMarker: null,
    level: share !== null && share > 1 ? 'warning' : 'plain',
    description: value === null ? 'none' : `${formatUsage(resourceName, value)}${boundSuffix}`,
    path: '',
  }
}

export function toNodeRows(nodes: readonly NodeUsage[]): readonly LocalRow[] {
  return nodes.map(node => ({
    key: node.name,
    namespace: '',
    name: node.name,
    cells: [node.name, node.status, node.podCount, node.allocatable.pods],
    metrics: buildMetricCells(node, 'allocatable', resourceName => {
      const value = node.allocatable[resourceName]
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
    metrics: buildMetricCells(namespace, 'quota', (resourceName, field) =>
      findQuota(namespace.quotas, resourceName, field),
    ),
  }))
}

export function toPodRows(pods: readonly PodUsage[]): readonly LocalRow[] {
  return pods.map(pod => ({
    key: `${pod.namespace}/${pod.name}`,
    namespace: pod.namespace,
    name: pod.name,
    cells: [pod.namespace, pod.name, pod.node, pod.missing.join(', ')],
    metrics: Object.fromEntries(
      computeResources.map(([resourceName, name]) => [
        name,
        {
          sortValue: pod[resourceName].used,
          cell: { ...toUsageDisplay(resourceName, pod[resourceName]), path: '' },
        },
      ]),
    ),
  }))
}

/** Returns the strictest quota for a resource. */
function findQuota(
  quotas: readonly QuotaEntry[],
  resourceName: ComputeResource,
  field: 'requests' | 'limits',
) {
  const names = field === 'requests' ? [resourceName, `requests.${resourceName}`] : [`limits.${resourceName}`]
  const matching = quotas.filter(({ resource }) => names.includes(resource))
  const strictest = matching.reduce<QuotaEntry | null>(
    (min, quota) => (min === null || quota.hard < min.hard ? quota : min),
    null,
  )
  return strictest === null ? null : { value: strictest.hard, name: `in quota ${strictest.quotaName}` }
}

function formatQuotaUsage(quotas: readonly QuotaEntry[]): string {
  const fullest = quotas.reduce<QuotaEntry | null>(
    (max, quota) => (max === null || quota.used / quota.hard > max.used / max.hard ? quota : max),
    null,
  )
  return fullest === null ? '' : `${fullest.resource} ${formatShare(fullest.used, fullest.hard) || '0%'}`
}
