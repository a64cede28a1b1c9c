import { type ReactNode, useMemo, useState } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { Button, EmptyState, IconButton, Tabs } from '#renderer/components/ui/index.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { saveSettings } from '#renderer/components/view/saveSettings.ts'
import { TryInClusterButton } from '#renderer/components/view/TryInClusterButton.tsx'
import { useContextLabels, useSettings, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { compare, type DiffNode, diffLines } from '#shared/diff/index.ts'
import { type DriftCell, type DriftItem, type DriftSides, driftInclusions } from '#shared/drift/types.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { type ContextId, namespacedName } from '#shared/kube/index.ts'
import { toggleExpected } from './driftRows.ts'

interface CellProps extends ContextProps {
  readonly reference: ContextId
  readonly item: DriftItem
  readonly cell: DriftCell
  /** A cell's fingerprint changes while it loads, so a mark would not last. */
  readonly isLoading: boolean
}

/** The differences in one cell. Each has its own diff, because each can be in a different object. */
export function DriftDetail({ onClose, ...props }: CellProps & { readonly onClose: () => void }): ReactNode {
  const { context, reference, item, cell, isLoading } = props
  const { ref } = item.object
  const expected = useSettings()?.expectedDrift ?? {}
  const [chosenIndex, setChosenIndex] = useState(0)
  const index = chosenIndex < cell.differences.length ? chosenIndex : 0
  return (
    <section className="fill-column surface" aria-label="Comparison">
      <div className="toolbar">
        <h3 className="item-title growing-cell">
          {namespacedName(item.object)} <span className="hint-text regular">{item.object.kind}</span>
        </h3>
        {ref !== null && (cell.state === 'missing' || cell.state === 'different') && (
          <TryInClusterButton context={reference} object={ref} target={context} />
        )}
        {ref !== null && (cell.state === 'extra' || cell.state === 'different') && (
          <TryInClusterButton context={context} object={ref} target={reference} />
        )}
        {cell.fingerprint !== '' && (
          <Button
            isPending={isLoading}
            onPress={() => saveSettings({ expectedDrift: toggleExpected(expected, context, cell) })}
          >
            {cell.isExpected ? 'Unmark as expected' : 'Mark as expected'}
          </Button>
        )}
        <IconButton icon="close" label="Close comparison" onPress={onClose} />
      </div>
      {cell.state === 'unknown' ? (
        <EmptyState
          tone="unknown"
          title="Could not compare"
          causes={cell.differences.map(({ summary }) => summary)}
        />
      ) : cell.state === 'same' ? (
        <ObjectDiff {...props} index={0} />
      ) : (
        <Tabs
          label="Differences in this cell"
          items={cell.differences.map(({ summary }, id) => ({ id: String(id), title: summary }))}
          selected={String(index)}
          onSelect={id => setChosenIndex(Number(id))}
        >
          <ObjectDiff {...props} index={index} />
        </Tabs>
      )}
    </section>
  )
}

function ObjectDiff({
  reference,
  context,
  item,
  cell,
  index,
  isLoading,
}: CellProps & { readonly index: number }): ReactNode {
  const getLabel = useContextLabels()
  const { value, error } = useStream('drift.sides', {
    reference,
    context,
    item: item.id,
    include: driftInclusions,
  })
  const sides = error === null ? value?.[index] : undefined
  const rows = useMemo(() => sides && diffLines(compareSides(sides)), [sides])
  if (cell.state === 'same' && value?.length === 0 && !isLoading)
    return <EmptyState title={`Not in ${getLabel(reference)} or ${getLabel(context)}`} />
  const links = cell.differences[index] ?? { reference: item.object, object: item.object }
  return (
    <>
      <div className="footnote-line">
        <SideLink context={reference} object={links.reference} item={item} />
        <SideLink context={context} object={links.object} item={item} />
      </div>
      {rows ? (
        <DiffView
          rows={rows}
          beforeLabel={`${getLabel(reference)} (reference)`}
          afterLabel={getLabel(context)}
          emptyDetail="The compared fields of this object are the same in both clusters."
        />
      ) : (
        <LoadingOrError noun="the objects" error={error} />
      )}
    </>
  )
}

function compareSides({ reference, object }: DriftSides): DiffNode {
  if (reference === null && object !== null) return { type: 'added', after: object }
  if (object === null && reference !== null) return { type: 'removed', before: reference }
  return compare(reference, object)
}

interface SideLinkProps extends ContextProps {
  readonly object: LinkedObject | null
  readonly item: DriftItem
}

function SideLink({ context, object, item }: SideLinkProps): ReactNode {
  const label = useContextLabels()(context)
  if (object === null) return <span className="growing-cell">{`Not in ${label}`}</span>
  const url =
    item.category === 'helm'
      ? urlFor.helm(context, item.object.namespace, item.object.name)
      : object.ref && urlFor.object(context, object.ref)
  return (
    <span className="growing-cell">
      <a href={url ?? undefined}>{`${object.kind} ${namespacedName(object)} in ${label}`}</a>
    </span>
  )
}
