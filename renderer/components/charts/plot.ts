import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { lineColorToken, resolveColor } from './colors.ts'
import { type ComputeResource, formatUsage } from './format.ts'

/** A data series. Null values are gaps. */
export interface ChartLine {
  readonly name: string
  readonly values: readonly (number | null)[]
}

/** A constant value, drawn as a dashed line. */
export interface ChartThreshold {
  readonly name: string
  readonly value: number
  readonly colorToken: string
}

export interface ChartData {
  readonly unit: ComputeResource
  /** Milliseconds since the epoch, ascending. */
  readonly times: readonly number[]
  readonly lines: readonly ChartLine[]
  readonly thresholds: readonly ChartThreshold[]
}

export interface Plot {
  setData(data: ChartData): void
  resize(width: number): void
  destroy(): void
}

export const plotHeight = 132
/** Thresholds above this multiple of the peak usage are not drawn, because they would flatten the lines. */
const maxThresholdRatio = 5

/** Returns the thresholds to draw. The others appear only in the legend. */
export function getVisibleThresholds({ lines, thresholds }: ChartData): readonly ChartThreshold[] {
  const max = Math.max(0, ...lines.flatMap(({ values }) => values.map(value => value ?? 0)))
  return thresholds.filter(({ value }) => max === 0 || value <= max * maxThresholdRatio)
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
  const thresholds = getVisibleThresholds(initialData)
  const plot = new uPlot(
    buildOptions(container, initialData, thresholds, onHover),
    toAlignedData(initialData, thresholds),
    container,
  )
  return {
    setData: data => plot.setData(toAlignedData(data, thresholds)),
    resize: width => plot.setSize({ width, height: plotHeight }),
    destroy: () => plot.destroy(),
  }
}

function toAlignedData(
  { times, lines }: ChartData,
  thresholds: readonly ChartThreshold[],
): uPlot.AlignedData {
  return [
    times.map(time => time / 1000),
    ...lines.map(({ values }) => [...values]),
    ...thresholds.map(({ value }) => times.map(() => value)),
  ]
}

function buildOptions(
  container: HTMLElement,
  { unit, lines }: ChartData,
  thresholds: readonly ChartThreshold[],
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
        incrs: unit === 'cpu' ? millicoreSteps : byteSteps,
        values: (_plot, values) => values.map(value => formatUsage(unit, value)),
      },
    ],
    series: [
      {},
      ...lines.map((_line, index) => ({
        stroke: resolveColor(container, lineColorToken(index)),
        width: 1.5,
        points: { show: false },
        ...(lines.length === 1
          ? { fill: `color-mix(in srgb, ${resolveColor(container, lineColorToken(0))} 12%, transparent)` }
          : {}),
      })),
      ...thresholds.map(({ colorToken }) => ({
        stroke: resolveColor(container, colorToken),
        width: 1,
        dash: [5, 4],
        points: { show: false },
      })),
    ],
    hooks: { setCursor: [plot => onHover(plot.cursor.idx ?? null)] },
  }
}

const millicoreSteps = [
  1, 2, 5, 10, 20, 25, 50, 100, 200, 250, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000,
]
const byteSteps = Array.from({ length: 42 }, (_, index) => 2 ** (index + 10))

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
  stepSeconds: number,
): string[] {
  const format = stepSeconds >= 86_400 ? dayFormat : stepSeconds < 60 ? secondFormat : minuteFormat
  return values.map(value => format.format(value * 1000))
}
