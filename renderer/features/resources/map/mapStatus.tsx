import type { ReactNode } from 'react'
import { Age, Banner } from '#renderer/components/ui/index.ts'
import type { Caveat } from '#renderer/components/view/CaveatChip.tsx'
import { toGap } from '#renderer/components/view/CaveatScope.tsx'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ResourceMap } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'

interface MapBannersProps {
  readonly map: ResourceMap
  readonly error: AppErrorBody | null
}

/** A lost connection, and faults in the data such as an ownership cycle. */
export function MapBanners({ map, error }: MapBannersProps): ReactNode {
  return (
    <>
      {error !== null && (
        <Banner tone="bad">{`The map stopped updating: ${error.message} Reopen the tab to retry.`}</Banner>
      )}
      {map.staleSince !== null && (
        <Banner tone="warning">
          <span>
            The connection was lost <Age since={map.staleSince} /> ago. The map shows the last known state.
          </span>
        </Banner>
      )}
      <div className="notice-list">
        {map.notices.map(notice => (
          <Banner key={notice} tone="warning">
            {notice}
          </Banner>
        ))}
      </div>
    </>
  )
}

/** What is missing from the map. If groups have headers, each header shows its own omitted count. */
export function getMapCaveats(map: ResourceMap, hasGroupHeaders: boolean): readonly Caveat[] {
  const omitted = hasGroupHeaders ? 0 : (map.groups[0]?.omitted ?? 0)
  const limits = [
    map.omittedGroups > 0 &&
      `${pluralize(map.omittedGroups, 'more group')} not shown. Select a namespace or use Find in map.`,
    omitted > 0 && `${pluralize(omitted, 'more object')} not shown.`,
  ]
  return [...getUnreadableCaveats(map), ...limits.filter(text => text !== false).map(toGap)]
}

export function getUnreadableCaveats({ unreadable }: Pick<ResourceMap, 'unreadable'>): readonly Caveat[] {
  return unreadable.map(({ kind, object, error }) => ({
    type: 'gap',
    text: object === undefined ? `Could not read all ${kind} objects.` : `Could not read ${kind} ${object}.`,
    detail: error.message,
  }))
}
