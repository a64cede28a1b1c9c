import type { LogSpan } from '#shared/ipc/index.ts'
import { escapeHidden } from '#shared/kube/index.ts'

/** A range of characters. `to` is exclusive. */
export interface TextRange {
  readonly from: number
  readonly to: number
}

/** A run of text with one style. Invisible characters are replaced with markers. */
export interface Segment {
  readonly text: string
  /** Any of `color`, `background`, `bold`, `italic`, `underlined`, `dim` and `match` (a search match). */
  readonly classes: readonly string[]
  /** Indexes in the ANSI palette. */
  readonly color?: number | undefined
  readonly background?: number | undefined
}

/**
 * Splits a line wherever its style changes.
 * @param spans consecutive styled spans, from the start of the text
 * @param matches sorted, non-overlapping search matches
 */
export function splitSegments(
  text: string,
  spans: readonly LogSpan[],
  matches: readonly TextRange[],
): readonly Segment[] {
  const splitOffsets = new Set([0, text.length])
  const spanStarts: ({ readonly offset: number } & Omit<Segment, 'text'>)[] = []
  let offset = 0
  for (const span of spans) {
    if (offset >= text.length) break
    spanStarts.push({ offset, classes: getSpanClasses(span), color: span.color, background: span.background })
    splitOffsets.add(offset)
    offset += span.length
  }
  if (offset < text.length) {
    spanStarts.push({ offset, classes: [] })
    splitOffsets.add(offset)
  }
  for (const { from, to } of matches) splitOffsets.add(from).add(Math.min(to, text.length))
  const boundaries = [...splitOffsets].filter(position => position <= text.length).sort((a, b) => a - b)
  const segments: Segment[] = []
  let spanIndex = 0
  for (let index = 0; index + 1 < boundaries.length; index++) {
    const from = boundaries[index] ?? 0
    const to = boundaries[index + 1] ?? 0
    while ((spanStarts[spanIndex + 1]?.offset ?? Number.POSITIVE_INFINITY) <= from) spanIndex += 1
    const { classes = [], color, background } = spanStarts[spanIndex] ?? {}
    const isMatch = matches.some(match => match.from <= from && to <= match.to)
    segments.push({
      text: escapeHidden(text.slice(from, to)),
      classes: isMatch ? [...classes, 'match'] : classes,
      color,
      background,
    })
  }
  return segments
}

function getSpanClasses(span: LogSpan): readonly string[] {
  const classes: string[] = []
  if (span.color !== undefined) classes.push('color')
  if (span.background !== undefined) classes.push('background')
  if (span.isBold) classes.push('bold')
  if (span.isDim) classes.push('dim')
  if (span.isItalic) classes.push('italic')
  if (span.isUnderlined) classes.push('underlined')
  return classes
}
