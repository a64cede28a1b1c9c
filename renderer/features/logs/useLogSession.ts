import { useMemo } from 'react'
import { useLastLoaded } from '#renderer/components/ui/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import type { LogParams } from '#renderer/routing/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type LogFeedState, useLogFeed } from './feed/useLogFeed.ts'
import { createMatcher, getPatternError } from './lines/matcher.ts'
import type { TextRange } from './lines/segments.ts'
import { buildSourceTags, type SourceTag } from './lines/sources.ts'

export interface LogSessionState extends LogFeedState {
  /** Syntax errors in the filter and search patterns. Null if the pattern is valid. */
  readonly patternErrors: { readonly filter: string | null; readonly search: string | null }
  readonly isFiltered: boolean
  readonly tags: ReadonlyMap<number, SourceTag>
  readonly findMatches: ((text: string) => readonly TextRange[]) | null
}

const noSources: readonly LogSource[] = []

/** Follows a target's logs with the given filter and search. `looks` holds the display options. */
export function useLogSession(
  context: ContextId,
  { target, options, filter, looks: display }: LogParams,
  hiddenSourceIds: readonly number[],
): LogSessionState {
  const patternErrors = { filter: getPatternError(filter), search: getPatternError(display.search) }
  // The last valid filter stays active while the user is typing an invalid one.
  const lastValid = useLastLoaded(
    patternErrors.filter === null ? { ...filter, hidden: [...hiddenSourceIds] } : null,
  )
  const validFilter = lastValid ?? { ...filter, text: '', hidden: [] }
  const search = patternErrors.search === null && display.search.text !== '' ? display.search : null
  const feedState = useLogFeed({ context, target, options, filter: validFilter, search }, useIsViewActive())
  const sources = feedState.stats?.sources ?? noSources
  const sourceKey = JSON.stringify(
    sources.map(({ id, namespace, pod, container }) => [id, namespace, pod, container]),
  )
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key covers the source names
  const tags = useMemo(() => buildSourceTags(sources), [sourceKey])
  const searchKey = JSON.stringify(search)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key covers the search options
  const findMatches = useMemo(() => createMatcher(search), [searchKey])
  const { text, levels, fields } = validFilter
  const isFiltered = text !== '' || levels.length + fields.length + hiddenSourceIds.length > 0
  return { ...feedState, patternErrors, isFiltered, tags, findMatches }
}
