import { useMemo, useState } from 'react'
import { Banner, Button, NoMatches, SplitPane } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import viewStyles from '#renderer/components/view/View.module.css'
import { useContextLabels, useContextList, useSessions } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { CellDetail } from './CellDetail.tsx'
import { ClusterBanners, ClustersEmptyState } from './ClusterBanners.tsx'
import { ClustersGrid } from './ClustersGrid.tsx'
import { compareClusters, filterComparisonRows, type SelectedCell } from './matrix.ts'
import { describeSkippedContexts } from './sources.ts'
import { useClusterInventories } from './useClusterInventories.ts'

/** Compares the policies and webhooks of all open contexts, using the current one as the reference. */
export function ClustersView({ context }: ContextProps) {
  const inventories = useClusterInventories(context)
  const { clusters } = inventories
  const contexts = useContextList()?.contexts ?? []
  const sessions = useSessions() ?? []
  const getContextName = useContextLabels()
  const [filter, setFilter] = useState({ text: '', onlyDifferences: false })
  const [selected, setSelected] = useState<SelectedCell | null>(null)
  const rows = useMemo(() => compareClusters(clusters), [clusters])
  const visibleRows = filterComparisonRows(rows, filter)
  const selectedRow = visibleRows.find(({ id }) => id === selected?.row) ?? null
  const skipped = describeSkippedContexts(contexts, sessions)
  const differenceCount = rows.filter(({ hasDifferences }) => hasDifferences).length
  if (rows.length === 0) return <ClustersEmptyState {...inventories} />
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        <TextFilter
          label="Filter policies and webhooks"
          value={filter.text}
          onChange={text => setFilter({ ...filter, text })}
        />
        {(differenceCount > 0 || filter.onlyDifferences) && (
          <Button
            isPressed={filter.onlyDifferences}
            onPress={() => setFilter({ ...filter, onlyDifferences: !filter.onlyDifferences })}
          >
            {`Only differences (${differenceCount})`}
          </Button>
        )}
        <span className={viewStyles.gap} />
        <span className={viewStyles.hint}>
          {skipped.length > 0 ? `Not compared: ${skipped.join(', ')}` : pluralize(clusters.length, 'context')}
        </span>
        {skipped.length > 0 && <Button onPress={() => navigate(urlFor.contexts())}>Open context…</Button>}
      </div>
      <ClusterBanners {...inventories} />
      {clusters.length === 1 && (
        <Banner tone="unknown">
          {`Only ${getContextName(context)} is connected. Open another context to compare policies and webhooks.`}
        </Banner>
      )}
      {visibleRows.length === 0 ? (
        <NoMatches
          title="No policies or webhooks match the filter"
          onReset={() => setFilter({ text: '', onlyDifferences: false })}
        />
      ) : (
        <SplitPane
          direction="rows"
          label="Resize comparison pane"
          initialPercent={45}
          first={
            <ClustersGrid rows={visibleRows} clusters={clusters} selected={selected} onSelect={setSelected} />
          }
          second={
            selectedRow === null || selected === null ? null : (
              <CellDetail
                key={`${selected.row} ${selected.context}`}
                row={selectedRow}
                context={selected.context}
                onClose={() => setSelected(null)}
              />
            )
          }
        />
      )}
    </div>
  )
}
