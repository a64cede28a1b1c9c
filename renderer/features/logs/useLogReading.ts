import { useMemo, useRef } from 'react'
import type { LogPlace } from '#renderer/routing/index.ts'
import type { LogFilter, LogSource } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type Followed, useLogFeed } from './feed/useLogFeed.ts'
import { hitsOf, patternProblem } from './lines/hits.ts'
import type { TextRange } from './lines/segments.ts'
import { type SourceTag, tagsOf } from './lines/sources.ts'

export interface LogReading extends Followed {
  /** Syntax errors in the filter and search patterns. Null if the pattern is valid. */
  readonly problems: { readonly filter: string | null; readonly search: string | null }
  readonly isFiltered: boolean
  readonly tags: ReadonlyMap<number, SourceTag>
  readonly hitsOf: ((text: string) => readonly TextRange[]) | null
}

const noSources: readonly LogSource[] = []

/**
 * Follows a target's logs with the given filter and search.
 * @param hidden the IDs of sources to exclude
 */
export function useLogReading(
  context: ContextId,
  { target, options, filter, looks }: LogPlace,
  isActive: boolean,
  hidden: readonly number[],
): LogReading {
  const problems = { filter: patternProblem(filter), search: patternProblem(looks.search) }
  const known = useLastGood<LogFilter>({ ...filter, hidden: [...hidden] }, problems.filter === null, {
    ...filter,
    text: '',
    hidden: [],
  })
  const search = problems.search === null && looks.search.text !== '' ? looks.search : null
  const followed = useLogFeed({ context, target, options, filter: known, search }, isActive)
  const sources = followed.facts?.sources ?? noSources
  const sourceKey = JSON.stringify(
    sources.map(({ id, namespace, pod, container }) => [id, namespace, pod, container]),
  )
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key covers the source names
  const tags = useMemo(() => tagsOf(sources), [sourceKey])
  const searchKey = JSON.stringify(search)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key covers the search options
  const hits = useMemo(() => hitsOf(search), [searchKey])
  const { text, levels, fields } = known
  const isFiltered = text !== '' || levels.length + fields.length + hidden.length > 0
  return { ...followed, problems, isFiltered, tags, hitsOf: hits }
}

/** Keeps the last valid filter active while the user is typing an invalid one. */
function useLastGood<T>(value: T, isGood: boolean, first: T): T {
  const last = useRef(first)
  if (isGood) last.current = value
  return last.current
}
