import type { CSSProperties } from 'react'
import type { LineRenderOptions } from './cells.ts'
import { timeWidths } from './times.ts'

/** The left padding and the width of the level gutter, in pixels. */
const paddingPx = 10
const gutterPx = 18

/** Returns CSS custom properties for the widths of the time, source and level columns. */
export function getLeadingColumnStyles({
  timeFormat,
  showSources,
  sourceTags,
}: LineRenderOptions): CSSProperties {
  const charWidths: number[] = []
  if (timeFormat !== 'off') charWidths.push(timeWidths[timeFormat] + 1)
  if (showSources)
    charWidths.push(Math.max(4, ...[...sourceTags.values()].map(({ label }) => label.length)) + 3)
  const widths = charWidths.map((width, index) => `calc(${width}ch + ${index === 0 ? paddingPx : 0}px)`)
  const totalChars = charWidths.reduce((sum, width) => sum + width, 0)
  const gutterWidth = charWidths.length === 0 ? gutterPx + paddingPx : gutterPx
  return {
    '--before': [...widths, `${gutterWidth}px`].join(' '),
    '--before-width': `${totalChars}ch + ${gutterPx + paddingPx}px`,
    '--first-column': widths.length + 2,
  } as CSSProperties
}
