import type { ResourceUsage } from '#shared/ipc/index.ts'
import { type ComputeResource, formatShare, formatUsage, formatUsageWithUnit } from './format.ts'

/** How close usage is to its limit. */
export type UsageLevel = 'plain' | 'warning' | 'bad'

/** The values needed to render a usage bar. */
export interface UsageDisplay {
  readonly text: string
  /** The filled fraction, from 0 to 1. Null without metrics, or without a limit or request. */
  readonly fraction: number | null
  /** The request's position on the bar. Null unless both a request and a limit are set. */
  readonly requestMarker: number | null
  readonly level: UsageLevel
  /** A full description for tooltips and screen readers. */
  readonly description: string
}

const criticalThreshold = 0.95
const warningThreshold = 0.8

/** The label of the upper bound. */
export type LimitLabel = 'limit' | 'allocatable' | 'quota'

/** Compares usage with the limit, or with the request if there is no limit. */
export function toUsageDisplay(
  resource: ComputeResource,
  usage: ResourceUsage,
  boundLabel: LimitLabel = 'limit',
): UsageDisplay {
  const { used, requests, limits } = usage
  const capacity = limits ?? requests
  const fraction = used === null || capacity === null || capacity === 0 ? null : used / capacity
  return {
    text: used === null ? '' : formatUsage(resource, used),
    fraction: fraction === null ? null : Math.min(1, fraction),
    requestMarker: limits !== null && limits > 0 && requests !== null ? Math.min(1, requests / limits) : null,
    level: fraction === null || limits === null ? 'plain' : getUsageLevel(fraction),
    description: describeUsage(resource, usage, boundLabel),
  }
}

export function getUsageLevel(fraction: number): UsageLevel {
  return fraction >= criticalThreshold ? 'bad' : fraction >= warningThreshold ? 'warning' : 'plain'
}

function describeUsage(
  resource: ComputeResource,
  { used, requests, limits }: ResourceUsage,
  boundLabel: LimitLabel,
): string {
  const percentSuffix = (total: number): string => (used === null ? '' : ` (${formatShare(used, total)})`)
  const parts = [
    used === null ? 'no metrics' : `${formatUsageWithUnit(resource, used)} used`,
    requests === null ? null : `${formatUsage(resource, requests)} requested${percentSuffix(requests)}`,
    limits === null ? null : `${boundLabel} ${formatUsage(resource, limits)}${percentSuffix(limits)}`,
    requests === null && limits === null ? 'resource request and limit are not set or unknown' : null,
  ]
  return parts.filter(part => part !== null).join(', ')
}

/** The sparkline's size in pixels. */
export const sparklineWidth = 44
export const sparklineHeight = 14

/** Returns a sparkline's SVG path, with gaps for null values. Empty if there are fewer than two points. */
export function buildSparklinePath(history: readonly (number | null)[]): string {
  const peak = history.reduce<number>((max, value) => Math.max(max, value ?? 0), 0)
  if (history.filter(value => value !== null).length < 2) return ''
  const step = sparklineWidth / Math.max(1, history.length - 1)
  let path = ''
  let isDrawing = false
  for (const [index, value] of history.entries()) {
    if (value === null) {
      isDrawing = false
      continue
    }
    const x = Math.round(index * step * 10) / 10
    const y =
      Math.round((sparklineHeight - 1 - (peak === 0 ? 0 : value / peak) * (sparklineHeight - 2)) * 10) / 10
    path += `${isDrawing ? 'L' : 'M'}${x} ${y}`
    isDrawing = true
  }
  return path
}
