import type { CSSProperties } from 'react'
import type { LineRenderOptions } from './cells.ts'
import { timeWidths } from './times.ts'

/** The left padding and the width of the level gutter, in pixels. */
const padding = 10
const gutter = 18

/** Returns CSS custom properties for the widths of the time, source and level columns. */
export function getLeadingColumnStyles({ time, hasSources, tags }: LineRenderOptions): CSSProperties {
  const characters: number[] = []
  if (time !== 'off') characters.push(timeWidths[time] + 1)
  if (hasSources) characters.push(Math.max(4, ...[...tags.values()].map(({ label }) => label.length)) + 3)
  const widths = characters.map((width, index) => `calc(${width}ch + ${index === 0 ? padding : 0}px)`)
  const total = characters.reduce((sum, width) => sum + width, 0)
  const gutterWidth = characters.length === 0 ? gutter + padding : gutter
  return {
    '--before': [...widths, `${gutterWidth}px`].join(' '),
    '--before-width': `${total}ch + ${gutter + padding}px`,
    '--first-column': widths.length + 2,
  } as CSSProperties
}
