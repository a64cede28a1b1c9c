import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { formatTimestamp } from '#renderer/components/ui/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { lineColorToken, onThemeChange } from './colors.ts'
import { formatUsage, formatUsageWithUnit } from './format.ts'
import type { ChartData, Plot } from './plot.ts'
import styles from './TimeChart.module.css'

export interface TimeChartProps extends ChartData {
  /** e.g. `CPU`. */
  readonly title: string
}

/** A time series chart. The legend shows the latest values, or the values at the hovered time. */
export function TimeChart({ title, ...data }: TimeChartProps) {
  const [hoveredIndex, setHoveredIndex] = useState<number | null>(null)
  const container = usePlot(data, setHoveredIndex)
  const { unit, times, lines, thresholds } = data
  const lastIndex = times.length - 1
  const index = hoveredIndex === null ? lastIndex : Math.min(hoveredIndex, lastIndex)
  return (
    <figure className={styles.chart}>
      <figcaption className={styles.header}>
        <span className="strong">{title}</span>
        <ul className={styles.legend}>
          {lines.map(({ name, values }, lineIndex) => (
            <li key={name} className="icon-label shrinkable">
              <span className={styles.key} style={{ background: `var(${lineColorToken(lineIndex)})` }} />
              {lines.length > 1 && (
                <span className="secondary-text break-anywhere">{escapeHidden(name)}</span>
              )}
              <span className={styles.value}>{formatValue(unit, values[index] ?? null)}</span>
            </li>
          ))}
          {thresholds.map(({ name, value, colorToken }) => (
            <li key={name} className="icon-label shrinkable">
              <span className={styles.dash} style={{ borderColor: `var(${colorToken})` }} />
              <span className="secondary-text break-anywhere">{name}</span>
              <span className={styles.value}>{formatUsage(unit, value)}</span>
            </li>
          ))}
        </ul>
        <span className="secondary-text tabular">
          {hoveredIndex === null ? '' : formatTimestamp(times[index] ?? 0)}
        </span>
      </figcaption>
      <div ref={container} className={styles.plot} role="img" aria-label={describeChart(title, data)} />
    </figure>
  )
}

function formatValue(unit: ChartData['unit'], value: number | null): string {
  return value === null ? '–' : formatUsage(unit, value)
}

function describeChart(title: string, { unit, times, lines, thresholds }: ChartData): string {
  const parts = lines.map(({ name, values }) => {
    const samples = values.filter(value => value !== null)
    const current = samples.at(-1)
    const prefix = lines.length > 1 ? `${escapeHidden(name)}: ` : ''
    return current === undefined
      ? `${prefix}no metrics`
      : `${prefix}current ${formatUsageWithUnit(unit, current)}, peak ${formatUsageWithUnit(unit, Math.max(...samples))}`
  })
  const thresholdTexts = thresholds.map(({ name, value }) => `${name} ${formatUsageWithUnit(unit, value)}`)
  const since = times.length > 1 ? ` since ${formatTimestamp(times[0] ?? 0)}` : ''
  return `${title}${since}: ${[...parts, ...thresholdTexts].join('; ')}`
}

/** Creates a plot in the returned container and destroys it on unmount. */
function usePlot(data: ChartData, onHover: (index: number | null) => void) {
  const container = useRef<HTMLDivElement>(null)
  const plot = useRef<Plot | null>(null)
  const [themeVersion, setThemeVersion] = useState(0)
  const getLatestData = useEffectEvent(() => data)
  // The plot is recreated when the lines or thresholds change. New values only update its data.
  const layoutKey = JSON.stringify([
    data.unit,
    data.lines.map(({ name }) => name),
    data.thresholds.map(({ name, value }) => [name, value]),
  ])
  useEffect(() => onThemeChange(() => setThemeVersion(count => count + 1)), [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the plot is recreated only when its layout or the theme changes
  useEffect(() => {
    const element = container.current
    if (element === null) return
    let isDisposed = false
    const observer = new ResizeObserver(() => plot.current?.resize(Math.max(120, element.clientWidth)))
    void import('./plot.ts').then(({ createPlot }) => {
      if (isDisposed) return
      plot.current = createPlot(element, getLatestData(), onHover)
      observer.observe(element)
    })
    return () => {
      isDisposed = true
      observer.disconnect()
      plot.current?.destroy()
      plot.current = null
    }
  }, [layoutKey, themeVersion])
  useEffect(() => plot.current?.setData(data))
  return container
}
