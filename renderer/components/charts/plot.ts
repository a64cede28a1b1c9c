import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { lineToken, resolveColor } from './colors.ts'
import { formatUsage, type Unit } from './format.ts'

/** A data series. Null values are gaps. */
export interface ChartLine {
  readonly name: string
  readonly values: readonly (number | null)[]
}

/** A constant value, drawn as a dashed line. */
export interface ChartBound {
  readonly name: string
  readonly value: number
  readonly token: string
}

export interface ChartData {
  readonly unit: Unit
  /** Milliseconds since the epoch, ascending. */
  readonly times: readonly number[]
  readonly lines: readonly ChartLine[]
  readonly bounds: readonly ChartBound[]
}

export interface Plot {
  setData(data: ChartData): void
  resize(width: number): void
  destroy(): void
}

export const plotHeight = 132
/** Thresholds above this multiple of the peak usage are not drawn, because they would flatten the lines. */
const maxBoundRatio = 5

/** Returns the thresholds to draw. The others appear only in the legend. */
export function getVisibleBounds({ lines, bounds }: ChartData): readonly ChartBound[] {
  const max = Math.max(0, ...lines.flatMap(({ values }) => values.map(value => value ?? 0)))
  return bounds.filter(({ value }) => max === 0 || value <= max * maxBoundRatio)
}

/**
 * Creates a time series plot in the container.
 * @param onHover called with the index of the hovered point, or null
 */
export function createPlot(
  container: HTMLElement,
  initialData: ChartData,
  onHover: (index: number | null) => void,
): Plot {
  const bounds = getVisibleBounds(initialData)
  const plot = new uPlot(
    buildOptions(container, initialData, bounds, onHover),
    toAlignedData(initialData, bounds),
    container,
  )
  return {
    setData: data => plot.setData(toAlignedData(data, bounds)),
    resize: width => plot.setSize({ width, height: plotHeight }),
    destroy: () => plot.destroy(),
  }
}

function toAlignedData({ times, lines }: ChartData, bounds: readonly ChartBound[]): uPlot.AlignedData {
  return [
    times.map(time => time / 1000),
    ...lines.map(({ values }) => [...values]),
    ...bounds.map(({ value }) => times.map(() => value)),
  ]
}

function buildOptions(
  container: HTMLElement,
  { unit, lines }: ChartData,
  bounds: readonly ChartBound[],
  onHover: (index: number | null) => void,
): uPlot.Options {
  const textColor = resolveColor(container, '--text-2')
  const grid = { stroke: resolveColor(container, '--line'), width: 1 }
  const font = `11px ${getComputedStyle(container).fontFamily}`
  return {
    width: Math.max(120, container.clientWidth),
    height: plotHeight,
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false }, points: { size: 5 } },
    padding: [8, 8, 0, 0],
    scales: { x: { time: true }, y: { range: (_plot, _min, max) => [0, max > 0 ? max * 1.08 : 1] } },
    axes: [
      {
        stroke: textColor,
        grid: { show: false },
        ticks: { ...grid, size: 4 },
        font,
        space: 72,
        size: 26,
        values: formatTimeTicks,
      },
      {
        stroke: textColor,
        grid,
        ticks: { show: false },
        font,
        size: 52,
        space: 32,
        incrs: unit === 'cpu' ? cpuSteps : memorySteps,
        values: (_plot, values) => values.map(value => formatUsage(unit, value)),
      },
    ],
    series: [
      {},
      ...lines.map((_line, index) => ({
        stroke: resolveColor(container, lineToken(index)),
        width: 1.5,
        points: { show: false },
        ...(lines.length === 1
          ? { fill: `color-mix(in srgb, ${resolveColor(container, lineToken(0))} 12%, transparent)` }
          : {}),
      })),
      ...bounds.map(({ token }) => ({
        stroke: resolveColor(container, token),
        width: 1,
        dash: [5, 4],
        points: { show: false },
      })),
    ],
    hooks: { setCursor: [plot => onHover(plot.cursor.idx ?? null)] },
  }
}

const cpuSteps = [
  1, 2, 5, 10, 20, 25, 50, 100, 200, 250, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000,
]
const memorySteps = Array.from({ length: 42 }, (_, index) => 2 ** (index + 10))

const minuteFormat = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit' })
const secondFormat = new Intl.DateTimeFormat(undefined, {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
})
const dayFormat = new Intl.DateTimeFormat(undefined, { day: 'numeric', month: 'short' })

function formatTimeTicks(
  _plot: uPlot,
  values: number[],
  _axis: number,
  _space: number,
  step: number,
): string[] {
  const format = step >= 86_400 ? dayFormat : step < 60 ? secondFormat : minuteFormat
  return values.map(value => format.format(value * 1000))
}
