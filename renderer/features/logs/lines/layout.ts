import type { CSSProperties } from 'react'
import type { LineRenderOptions } from './cells.ts'
import { timeWidths } from './times.ts'

/** The left padding and the width of the level gutter, in pixels. */
const paddingPx = 10
const gutterPx = 18

/** Returns CSS custom properties for the widths of the time, source and level columns. */
export function getLeadingColumnStyles({ time, hasSources, tags }: LineRenderOptions): CSSProperties {
  const charWidths: number[] = []
  if (time !== 'off') charWidths.push(timeWidths[time] + 1)
  if (hasSources) charWidths.push(Math.max(4, ...[...tags.values()].map(({ label }) => label.length)) + 3)
  const widths = charWidths.map((width, index) => `calc(${width}ch + ${index === 0 ? paddingPx : 0}px)`)
  const total = charWidths.reduce((sum, width) => sum + width, 0)
  const gutterWidth = charWidths.length === 0 ? gutterPx + paddingPx : gutterPx
  return {
    '--before': [...widths, `${gutterWidth}px`].join(' '),
    '--before-width': `${total}ch + ${gutterPx + paddingPx}px`,
    '--first-column': widths.length + 2,
  } as CSSProperties
}
