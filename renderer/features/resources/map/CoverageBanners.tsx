import type { ReactNode } from 'react'
import { Age, Banner } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ResourceMap } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Map.module.css'

interface CoverageBannersProps {
  readonly map: ResourceMap
  readonly error: AppErrorBody | null
  readonly hasGroupHeaders: boolean
}

/** Banners for data that is stale or missing from the map. */
export function CoverageBanners({ map, error, hasGroupHeaders }: CoverageBannersProps): ReactNode {
  // If groups have headers, each header shows its own omitted count.
  const omitted = hasGroupHeaders ? 0 : (map.groups[0]?.omitted ?? 0)
  return (
    <>
      {error !== null && (
        <Banner tone="bad">{`The map stopped updating: ${error.message} Reopen the tab to retry.`}</Banner>
      )}
      <div className="notice-list">
        {map.staleSince !== null && (
          <Banner tone="warning">
            <span>
              The connection was lost <Age since={map.staleSince} /> ago. The map shows the last known state.
            </span>
          </Banner>
        )}
        <UnreadableKinds unreadable={map.unreadable} />
        {map.notices.map(notice => (
          <Banner key={notice} tone="warning">
            {notice}
          </Banner>
        ))}
        {map.omittedGroups > 0 && (
          <Banner tone="unknown">
            {`${pluralize(map.omittedGroups, 'more group')} not shown. Select a namespace or use Find in map.`}
          </Banner>
        )}
        {omitted > 0 && <Banner tone="unknown">{`${pluralize(omitted, 'more object')} not shown.`}</Banner>}
      </div>
    </>
  )
}

/** A collapsible banner that lists the load error of each unreadable kind. */
export function UnreadableKinds({ unreadable }: Pick<ResourceMap, 'unreadable'>): ReactNode {
  if (unreadable.length === 0) return null
  return (
    <Banner tone="unknown">
      <details>
        <summary>{`Could not fully read ${pluralize(unreadable.length, 'kind')}. Some objects may be missing.`}</summary>
        <ul className={styles.errors}>
          {unreadable.map(({ kind, error }) => (
            <li key={`${kind} ${error.message}`}>
              <strong>{kind}</strong>: {error.message}
            </li>
          ))}
        </ul>
      </details>
    </Banner>
  )
}
