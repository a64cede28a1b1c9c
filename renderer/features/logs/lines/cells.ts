import type { LogTimeFormat } from '#renderer/routing/index.ts'
import type { LogLevelName, PodLogLine } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import { cutText } from '#shared/text/index.ts'
import type { TextRange } from './segments.ts'
import type { SourceTag } from './sources.ts'

export interface LineRenderOptions {
  readonly timeFormat: LogTimeFormat
  readonly isWrapped: boolean
  /** The JSON keys to show as columns. If empty, lines are shown as plain text. */
  readonly columns: readonly string[]
  readonly sourceTags: ReadonlyMap<number, SourceTag>
  /** False if there is only one source, whose name would repeat on every line. */
  readonly showSources: boolean
  /** Returns the search matches in a text. */
  readonly findMatches: ((text: string) => readonly TextRange[]) | null
}

/**
 * Longer than any screen is wide, but short enough to lay out on every frame. The details pane shows the
 * rest.
 */
export const maxRenderedLength = 4000
export const maxCellLength = 300

/** Returns the number of characters truncated by the main process or by the render limit. */
export function countHiddenChars({ text, truncatedLength }: PodLogLine): number {
  return truncatedLength + Math.max(0, text.length - maxRenderedLength)
}

/** Returns a field's text, or an empty string if the line has no such key. */
export function getFieldText(line: PodLogLine, key: string): string {
  return line.fields === null ? '' : cutText(ownValue(line.fields, key) ?? '', maxCellLength)
}

/** `none` is for lines without a level. */
export const levelLabels: Readonly<Record<LogLevelName | 'none', string>> = {
  trace: 'trace',
  debug: 'debug',
  info: 'info',
  warn: 'warn',
  error: 'error',
  fatal: 'fatal',
  none: 'none',
}
