import { useMemo } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { Button, EmptyState, Icon } from '#renderer/components/ui/index.ts'
import { BreakableName } from '#renderer/components/view/BreakableName.tsx'
import { addressOf } from '#renderer/routing/index.ts'
import { compare, diffLines, withoutServerFields } from '#shared/diff/index.ts'
import type { ObjectState } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, visibleText } from '#shared/kube/index.ts'
import styles from './Fleet.module.css'
import type { FleetCell, FleetRow } from './matrix.ts'
import { useObjects } from './useObjects.ts'

export interface CellDetailProps {
  readonly row: FleetRow
  readonly context: ContextId
  readonly nameOf: (context: ContextId) => string
  readonly onClose: () => void
}

/** Compares an object in two contexts side by side, with links to both. */
export function CellDetail({ row, context, nameOf, onClose }: CellDetailProps) {
  const { cells } = row
  const own = cells.find(cell => cell.context === context)
  const reference = cells.find(({ state }) => state === 'reference')
  // If the reference cell is selected, prefer comparing it with a cell that differs.
  const other =
    own !== undefined && own !== reference
      ? own
      : (cells.find(({ state }) => state === 'different') ??
        cells.find(cell => cell !== reference && cell.ref !== null) ??
        cells.find(cell => cell !== reference))
  return (
    <section className={styles.detail} aria-label="Comparison">
      <div className={styles.detailHead}>
        <span className={styles.detailName}>
          <BreakableName name={row.configuration === '' ? row.name : row.configuration} />
        </span>
        <SideLink cell={reference} nameOf={nameOf} />
        <SideLink cell={other} nameOf={nameOf} />
        <span className="spacer" />
        <Button look="quiet" label="Close comparison" onPress={onClose}>
          <Icon name="close" />
        </Button>
      </div>
      <Sides reference={reference} other={other} nameOf={nameOf} />
    </section>
  )
}

interface SidesProps {
  readonly reference: FleetCell | undefined
  readonly other: FleetCell | undefined
  readonly nameOf: (context: ContextId) => string
}

function SideLink({
  cell,
  nameOf,
}: {
  readonly cell: FleetCell | undefined
  readonly nameOf: SidesProps['nameOf']
}) {
  if (cell === undefined || cell.ref === null) return null
  return (
    <a className={styles.link} href={addressOf.object(cell.context, cell.ref)}>
      {`Open in ${visibleText(nameOf(cell.context))}`}
    </a>
  )
}

function Sides({ reference, other, nameOf }: SidesProps) {
  const hasRelated = reference?.related !== undefined && other?.related !== undefined
  const refsOf = (cell: FleetCell | undefined): readonly ObjectRef[] =>
    cell?.ref ? [cell.ref, ...(hasRelated ? (cell.related ?? []) : [])] : []
  const before = useObjects(reference?.context ?? '', refsOf(reference))
  const after = useObjects(other?.context ?? '', refsOf(other))
  const rows = useMemo(() => {
    const [one, two] = [documentOf(before), documentOf(after)]
    return one && two && diffLines(compare(one, two))
  }, [before, after])
  if (rows !== null && reference !== undefined && other !== undefined)
    return (
      <DiffView
        rows={rows}
        beforeLabel={nameOf(reference.context)}
        afterLabel={nameOf(other.context)}
        sameDetail={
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
  if (other.ref === null) return <EmptyState {...missing(other, nameOf(other.context))} />
  const failed = [...before, ...after].find(state => state?.status.phase === 'failed')
  if (failed?.status.phase === 'failed')
    return <EmptyState meaning="bad" title="Could not load the object" detail={failed.status.error.message} />
  return <EmptyState title="Loading both objects…" />
}

function missing({ state }: FleetCell, name: string): { readonly title: string; readonly detail: string } {
  if (state === 'absent')
    return {
      title: `Not found in ${name}`,
      detail: 'No object with this name exists.',
    }
  if (state === 'notInDump')
    return {
      title: `Not in snapshot ${name}`,
      detail: 'The snapshot is incomplete for this kind. The object may still exist in the cluster.',
    }
  return state === 'reading'
    ? { title: `Loading ${name}…`, detail: '' }
    : {
        title: `Could not check ${name}`,
        detail: 'Could not list objects of this kind. The object may still exist.',
      }
}

/** The objects of one side by kind and name, so that the diff pairs them. Null until all are loaded. */
function documentOf(states: readonly (ObjectState | undefined)[]): object | null {
  const objects = states.flatMap(state => state?.object ?? [])
  if (objects.length === 0 || objects.length < states.length) return null
  return Object.fromEntries(
    objects.map(object => [
      [object.kind, object.metadata.namespace, object.metadata.name].filter(Boolean).join('/'),
      withoutServerFields(object),
    ]),
  )
}
