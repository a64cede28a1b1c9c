import { amountText, shareText, type Unit } from '#renderer/components/charts/amounts.ts'
import { type BoundWord, drawnFigure } from '#renderer/components/charts/figure.ts'
import { type CellFigure, column, type LocalRow } from '#renderer/components/table/index.ts'
import type { Figures, NamespaceUsage, NodeUsage, PodUsage, QuotaLine } from '#shared/ipc/index.ts'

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
export const allFigures = units.flatMap(([, name]) => [
  { name, description: `${name} usage` },
  { name: `${name} requests`, description: `Sum of the Pods' ${name} requests` },
  { name: `${name} limits`, description: `Sum of the Pods' ${name} limits` },
])
export const useFigures = units.map(([, name]) => ({ name, description: `${name} usage` }))

type RowFigures = LocalRow['figures']

/** Builds the usage, request and limit cells, each relative to its bound. */
function figuresAgainst(
  figures: Figures,
  word: BoundWord,
  boundOf: (
    unit: Unit,
    part: 'requests' | 'limits',
  ) => { readonly value: number; readonly name: string } | null,
): RowFigures {
  return Object.fromEntries(
    units.flatMap(([unit, name]) => {
      const { used, requests, limits } = figures[unit]
      const most = boundOf(unit, 'requests')
      return [
        [
          name,
          {
            order: used,
            cell: {
              ...drawnFigure(unit, { used, requests, limits: most?.value ?? null }, word),
              text: against(unit, used, most).text,
              path: '',
            },
          },
        ],
        [`${name} requests`, { order: requests, cell: against(unit, requests, most) }],
        [`${name} limits`, { order: limits, cell: against(unit, limits, boundOf(unit, 'limits')) }],
      ]
    }),
  ) as RowFigures
}

/** Warns if the value exceeds the bound, since overcommitted Pods may be unschedulable or killed. */
function against(
  unit: Unit,
  value: number | null,
  bound: { readonly value: number; readonly name: string } | null,
): CellFigure {
  const share = value === null || bound === null || bound.value === 0 ? null : value / bound.value
  const of =
    bound === null || value === null
      ? ''
      : ` of ${amountText(unit, bound.value)} ${bound.name} (${shareText(value, bound.value)})`
  const percent = !value || bound === null ? '' : ` · ${shareText(value, bound.value)}`
  return {
    text: value === null ? '' : `${amountText(unit, value)}${percent}`,
    share: share === null ? null : Math.min(1, share),
    mark: null,
    level: share !== null && share > 1 ? 'warning' : 'plain',
    words: value === null ? 'none' : `${amountText(unit, value)}${of}`,
    path: '',
  }
}

export function nodeRows(nodes: readonly NodeUsage[]): readonly LocalRow[] {
  return nodes.map(node => ({
    key: node.name,
    namespace: '',
    name: node.name,
    cells: [node.name, node.status, node.pods, node.allocatable.pods],
    figures: figuresAgainst(node, 'allocatable', unit => {
      const value = node.allocatable[unit]
      return value === null ? null : { value, name: 'allocatable' }
    }),
  }))
}

export function namespaceRows(namespaces: readonly NamespaceUsage[]): readonly LocalRow[] {
  return namespaces.map(space => ({
    key: space.name,
    namespace: '',
    name: space.name,
    cells: [space.name, space.pods, space.incomplete, quotaText(space.quotas)],
    figures: figuresAgainst(space, 'quota', (unit, part) => quotaOf(space.quotas, unit, part)),
  }))
}

export function podRows(pods: readonly PodUsage[]): readonly LocalRow[] {
  return pods.map(pod => ({
    key: `${pod.namespace}/${pod.name}`,
    namespace: pod.namespace,
    name: pod.name,
    cells: [pod.namespace, pod.name, pod.node, pod.missing.join(', ')],
    figures: Object.fromEntries(
      units.map(([unit, name]) => [
        name,
        { order: pod[unit].used, cell: { ...drawnFigure(unit, pod[unit]), path: '' } },
      ]),
    ),
  }))
}

/** Returns the strictest quota for a resource. */
function quotaOf(quotas: readonly QuotaLine[], unit: Unit, part: 'requests' | 'limits') {
  const names = part === 'requests' ? [unit, `requests.${unit}`] : [`limits.${unit}`]
  const fitting = quotas.filter(({ resource }) => names.includes(resource))
  const tightest = fitting.reduce<QuotaLine | null>(
    (least, line) => (least === null || line.hard < least.hard ? line : least),
    null,
  )
  return tightest === null ? null : { value: tightest.hard, name: `in quota ${tightest.quota}` }
}

function quotaText(quotas: readonly QuotaLine[]): string {
  const fullest = quotas.reduce<QuotaLine | null>(
    (most, line) => (most === null || line.used / line.hard > most.used / most.hard ? line : most),
    null,
  )
  return fullest === null ? '' : `${fullest.resource} ${shareText(fullest.used, fullest.hard) || '0%'}`
}
