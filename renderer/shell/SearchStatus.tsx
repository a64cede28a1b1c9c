import type { ReactNode } from 'react'
import { StatusIcon } from '#renderer/components/ui/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { SkippedResource } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Palette.module.css'
import type { ObjectSearch } from './useObjectSearch.ts'

interface SearchStatusProps {
  readonly search: ObjectSearch
  readonly hasItems: boolean
  readonly isWaiting: boolean // The user pressed Enter before the best match was known.
}

const reasons: Partial<Record<SkippedResource['code'], string>> = {
  forbidden: 'Forbidden.',
  notInSnapshot: 'Not in the snapshot.',
}

/** The palette's footer: the progress of the object search, and what it could not search. */
export function SearchStatus({ search, hasItems, isWaiting }: SearchStatusProps): ReactNode {
  // Sorting by code puts failures first and partially searched kinds last.
  const skipped = (search.results?.skipped ?? []).toSorted(
    (a, b) => a.code.localeCompare(b.code) || a.resource.localeCompare(b.resource),
  )
  const reasonOf = ({ code, reason }: SkippedResource): string => reasons[code] ?? reason
  const groups = Map.groupBy(skipped, entry => `${search.getContextName(entry.context)}: ${reasonOf(entry)}`)
  const names = skipped.map(entry =>
    entry.resource === '*' ? search.getContextName(entry.context) : entry.resource,
  )
  const isLimitedAccess = skipped.some(({ code }) => code === 'partial')
  return (
    <div className={styles.status}>
      <p role="status">{statusText(search, hasItems, isWaiting)}</p>
      {skipped.length > 0 && (
        <details>
          <summary>
            <StatusIcon tone="unknown" />{' '}
            {isLimitedAccess
              ? 'Not fully searched: your permissions do not cover all namespaces and kinds'
              : `Not fully searched: ${formatNameList([...new Set(names)], 3)}`}
          </summary>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls */}
          <ul className={styles.skipped} tabIndex={0} aria-label="Kinds that were not fully searched">
            {[...groups].map(([heading, entries]) => (
              <li key={heading}>
                <strong>{heading}</strong>{' '}
                {entries.map(({ resource }) => (resource === '*' ? 'All kinds' : resource)).join(', ')}
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  )
}

function statusText({ results, error }: ObjectSearch, hasItems: boolean, isWaiting: boolean): string {
  if (error !== '') return error
  if (isWaiting) return 'Searching… The best match will open when it is found.'
  if (results === null) return 'Searching…'
  const { text, hits, total, pending, skipped } = results
  if (pending > 0) return `Searching… ${pluralize(pending, 'kind')} left`
  if (total > hits.length)
    return `Showing the first ${hits.length} of ${pluralize(total, 'object')}. Add a kind or namespace to narrow the search.`
  if (total > 0) return pluralize(total, 'object')
  if (skipped.length > 0) return `No objects match “${text}” in the kinds that were searched.`
  return hasItems ? 'No matching objects' : `No results for “${text}” in the open contexts.`
}
