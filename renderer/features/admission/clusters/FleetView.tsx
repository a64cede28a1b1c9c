import { useMemo, useState } from 'react'
import { Banner, Button, EmptyState, SplitPane } from '#renderer/components/ui/index.ts'
import { FilterText } from '#renderer/components/view/FilterText.tsx'
import { default as viewStyles } from '#renderer/components/view/View.module.css'
import { useContextLabels, useContextList, useSessions } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { CellDetail } from './CellDetail.tsx'
import { FleetGrid } from './FleetGrid.tsx'
import { FleetNotes, NoRows } from './FleetNotes.tsx'
import { type ChosenCell, fleetMatrix, shownRows } from './matrix.ts'
import { skippedContexts } from './sources.ts'
import { useFleet } from './useFleet.ts'

/** Compares the policies and webhooks of all open contexts, using the current one as the reference. */
export function FleetView({ context }: { readonly context: ContextId }) {
  const { members, failures } = useFleet(context)
  const entries = useContextList()?.contexts ?? []
  const sessions = useSessions() ?? []
  const nameOf = useContextLabels()
  const [filter, setFilter] = useState({ text: '', onlyUneven: false })
  const [chosen, setChosen] = useState<ChosenCell | null>(null)
  const rows = useMemo(() => fleetMatrix(members), [members])
  const shown = shownRows(rows, filter)
  const row = shown.find(({ id }) => id === chosen?.row) ?? null
  const skipped = skippedContexts(entries, sessions)
  const uneven = rows.filter(({ isUneven }) => isUneven).length
  const notes = { members, failures, nameOf }
  if (rows.length === 0) return <NoRows {...notes} />
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        <FilterText
          label="Filter policies and webhooks"
          value={filter.text}
          onChange={text => setFilter({ ...filter, text })}
        />
        {(uneven > 0 || filter.onlyUneven) && (
          <Button
            isPressed={filter.onlyUneven}
            onPress={() => setFilter({ ...filter, onlyUneven: !filter.onlyUneven })}
          >
            {`Only differences (${uneven})`}
          </Button>
        )}
        <span className={viewStyles.gap} />
        <span className={viewStyles.hint}>
          {skipped.length > 0
            ? `Not compared: ${skipped.join(', ')}`
            : `${counted(members.length, 'context')}`}
        </span>
        {skipped.length > 0 && <Button onPress={() => navigate(addressOf.contexts())}>Open context…</Button>}
      </div>
      <FleetNotes {...notes} />
      {members.length === 1 && (
        <Banner meaning="unknown">
          {`Only ${visibleText(nameOf(context))} is connected. Open another context to compare policies and webhooks.`}
        </Banner>
      )}
      {shown.length === 0 ? (
        <EmptyState
          title="No policies or webhooks match the filter"
          actions={<Button onPress={() => setFilter({ text: '', onlyUneven: false })}>Show all</Button>}
        />
      ) : (
        <SplitPane
          direction="rows"
          label="Resize comparison pane"
          share={45}
          first={
            <FleetGrid rows={shown} members={members} nameOf={nameOf} chosen={chosen} onChoose={setChosen} />
          }
          second={
            row === null || chosen === null ? null : (
              <CellDetail
                key={`${chosen.row} ${chosen.context}`}
                row={row}
                context={chosen.context}
                nameOf={nameOf}
                onClose={() => setChosen(null)}
              />
            )
          }
        />
      )}
    </div>
  )
}
