import { useMemo } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { EmptyState, IconButton } from '#renderer/components/ui/index.ts'
import { BreakableName } from '#renderer/components/view/BreakableName.tsx'
import {
  getWatchFailure,
  type StreamState,
  useContextLabels,
  useStreams,
} from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { compare, diffLines, withoutServerFields } from '#shared/diff/index.ts'
import type { ObjectState } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './Clusters.module.css'
import type { ComparisonCell, ComparisonRow } from './matrix.ts'

export interface CellDetailProps {
  readonly row: ComparisonRow
  readonly context: ContextId
  readonly onClose: () => void
}

/** Compares an object in two contexts side by side, with links to both. */
export function CellDetail({ row, context, onClose }: CellDetailProps) {
  const { cells } = row
  const selectedCell = cells.find(cell => cell.context === context)
  const reference = cells.find(({ state }) => state === 'reference')
  // If the reference cell is selected, prefer comparing it with a cell that differs.
  const other =
    selectedCell !== undefined && selectedCell !== reference
      ? selectedCell
      : (cells.find(({ state }) => state === 'different') ??
        cells.find(cell => cell !== reference && cell.ref !== null) ??
        cells.find(cell => cell !== reference))
  return (
    <section className="fill-column surface" aria-label="Comparison">
      <div className={styles.detailHeader}>
        <span className="mono-text strong">
          <BreakableName name={row.configuration === '' ? row.name : row.configuration} />
        </span>
        <OpenInContextLink cell={reference} />
        <OpenInContextLink cell={other} />
        <span className="spacer" />
        <IconButton icon="close" label="Close comparison" onPress={onClose} />
      </div>
      <Comparison reference={reference} other={other} />
    </section>
  )
}

interface ComparisonProps {
  readonly reference: ComparisonCell | undefined
  readonly other: ComparisonCell | undefined
}

function OpenInContextLink({ cell }: { readonly cell: ComparisonCell | undefined }) {
  const getContextName = useContextLabels()
  if (cell === undefined || cell.ref === null) return null
  return <a href={urlFor.object(cell.context, cell.ref)}>{`Open in ${getContextName(cell.context)}`}</a>
}

function Comparison({ reference, other }: ComparisonProps) {
  const getContextName = useContextLabels()
  const hasRelated = reference?.related !== undefined && other?.related !== undefined
  const getWatchParams = (cell: ComparisonCell | undefined) => {
    if (!cell?.ref) return []
    const related = hasRelated ? (cell.related ?? []) : []
    return [cell.ref, ...related].map(ref => ({ context: cell.context, ref }))
  }
  const referenceStates = useStreams('objects.watch', getWatchParams(reference))
  const otherStates = useStreams('objects.watch', getWatchParams(other))
  const rows = useMemo(() => {
    const [left, right] = [toDiffDocument(referenceStates), toDiffDocument(otherStates)]
    return left && right && diffLines(compare(left, right))
  }, [referenceStates, otherStates])
  if (rows !== null && reference !== undefined && other !== undefined)
    return (
      <DiffView
        rows={rows}
        beforeLabel={getContextName(reference.context)}
        afterLabel={getContextName(other.context)}
        emptyDetail={
          hasRelated
            ? 'The objects are identical except for server-set fields.'
            : 'Only the policy was compared. Its bindings or exceptions could not be listed.'
        }
      />
    )
  if (other === undefined)
    return (
      <EmptyState
        title="No other context to compare with"
        detail="Open another context to compare this object."
      />
    )
  if (other.ref === null) return <EmptyState {...describeMissingCell(other, getContextName(other.context))} />
  const failure = [...referenceStates, ...otherStates].map(getWatchFailure).find(Boolean)
  if (failure) return <EmptyState tone="bad" title="Could not load the object" detail={failure.message} />
  return <EmptyState title="Loading both objects…" />
}

function describeMissingCell(
  { state }: ComparisonCell,
  contextName: string,
): { readonly title: string; readonly detail: string } {
  if (state === 'absent')
    return {
      title: `Not found in ${contextName}`,
      detail: 'No object with this name exists.',
    }
  if (state === 'notInSnapshot')
    return {
      title: `Not in snapshot ${contextName}`,
      detail: 'The snapshot is incomplete for this kind. The object may still exist in the cluster.',
    }
  if (state === 'loading') return { title: `Loading ${contextName}…`, detail: '' }
  return {
    title: `Could not check ${contextName}`,
    detail: 'Could not list objects of this kind. The object may still exist.',
  }
}

/** Keys objects by kind and name so that the diff aligns them. Returns null until all are loaded. */
function toDiffDocument(states: readonly StreamState<ObjectState>[]): object | null {
  const objects = states.flatMap(({ value, error }) => (error ? [] : (value?.object ?? [])))
  if (objects.length === 0 || objects.length < states.length) return null
  return Object.fromEntries(
    objects.map(object => [
      [object.kind, object.metadata.namespace, object.metadata.name].filter(Boolean).join('/'),
      withoutServerFields(object),
    ]),
  )
}
