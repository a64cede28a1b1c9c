import type { Figure } from '#shared/ipc/index.ts'
import { amountText, amountWords, shareText, type Unit } from './amounts.ts'

/** How close usage is to its limit. */
export type Level = 'plain' | 'warning' | 'bad'

/** The values needed to render a usage bar. */
export interface DrawnFigure {
  readonly text: string
  /** The filled fraction, from 0 to 1. Null without metrics, or without a limit or request. */
  readonly share: number | null
  /** The request's position on the bar. Null unless both a request and a limit are set. */
  readonly mark: number | null
  readonly level: Level
  /** A full description for tooltips and screen readers. */
  readonly words: string
}

const nearlyFull = 0.95
const ratherFull = 0.8

/** The label of the upper bound. */
export type BoundWord = 'limit' | 'allocatable' | 'quota'

/** Compares usage with the limit, or with the request if there is no limit. */
export function drawnFigure(unit: Unit, figure: Figure, bound: BoundWord = 'limit'): DrawnFigure {
  const { used, requests, limits } = figure
  const most = limits ?? requests
  const share = used === null || most === null || most === 0 ? null : used / most
  return {
    text: used === null ? '' : amountText(unit, used),
    share: share === null ? null : Math.min(1, share),
    mark: limits !== null && limits > 0 && requests !== null ? Math.min(1, requests / limits) : null,
    level: share === null || limits === null ? 'plain' : levelOf(share),
    words: wordsOf(unit, figure, bound),
  }
}

export function levelOf(share: number): Level {
  return share >= nearlyFull ? 'bad' : share >= ratherFull ? 'warning' : 'plain'
}

function wordsOf(unit: Unit, { used, requests, limits }: Figure, bound: BoundWord): string {
  const of = (most: number): string => (used === null ? '' : ` (${shareText(used, most)})`)
  const parts = [
    used === null ? 'no metrics' : `${amountWords(unit, used)} used`,
    requests === null ? null : `${amountText(unit, requests)} requested${of(requests)}`,
    limits === null ? null : `${bound} ${amountText(unit, limits)}${of(limits)}`,
    requests === null && limits === null ? 'resource request and limit are not set or unknown' : null,
  ]
  return parts.filter(part => part !== null).join(', ')
}

/** The sparkline's size in pixels. */
export const sparkWidth = 44
export const sparkHeight = 14

/**
 * Returns an SVG path for a sparkline, with gaps for null values. Empty if there are fewer than two points.
 */
export function sparkPath(history: readonly (number | null)[]): string {
  const most = history.reduce<number>((max, value) => Math.max(max, value ?? 0), 0)
  if (history.filter(value => value !== null).length < 2) return ''
  const step = sparkWidth / Math.max(1, history.length - 1)
  let path = ''
  let isDown = false
  for (const [index, value] of history.entries()) {
    if (value === null) {
      isDown = false
      continue
    }
    const x = Math.round(index * step * 10) / 10
    const y = Math.round((sparkHeight - 1 - (most === 0 ? 0 : value / most) * (sparkHeight - 2)) * 10) / 10
    path += `${isDown ? 'L' : 'M'}${x} ${y}`
    isDown = true
  }
  return path
}
