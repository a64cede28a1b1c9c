import { type ReactNode, useMemo } from 'react'
import { Button, EmptyState, NoMatches, Select, StatusIcon } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toGap } from '#renderer/components/view/CaveatScope.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import viewStyles from '#renderer/components/view/View.module.css'
import { useContextLabels, useStream } from '#renderer/platform/live/index.ts'
import { driftCategories, notComparedNote, summarizeDrift } from '#shared/drift/table.ts'
import { type DriftMatrix, driftInclusions } from '#shared/drift/types.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { DriftGrid, type DriftProps } from './DriftGrid.tsx'
import { filterItems } from './driftRows.ts'

interface DriftResultProps extends DriftProps {
  /** The chosen contexts that are not compared, except those in `closed`. */
  readonly skipped: DriftMatrix['incomplete']
  readonly closed: readonly ContextId[]
}

export function DriftResult({ skipped, closed, ...props }: DriftResultProps): ReactNode {
  const { contexts, params, onChange } = props
  const { includeSame, category, filter } = params
  const { value, error } = useStream('drift.matrix', {
    contexts: [...contexts],
    includeSame,
    include: driftInclusions,
  })
  const getLabel = useContextLabels()
  const matrix = error === null ? value : null
  const gaps = [...skipped, ...(matrix?.incomplete ?? [])]
  const incomplete = [...gaps, ...closed.map(context => ({ context, message: 'Not open.' }))]
  const verdict = matrix && summarizeDrift({ ...matrix, incomplete })
  const allItems = matrix?.items ?? []
  const items = useMemo(
    () => filterItems(matrix?.items ?? [], { category, filter }),
    [matrix, category, filter],
  )
  const categories = useMemo(
    () =>
      Object.entries(driftCategories).map(([id, title]) => ({
        id,
        label: `${title} (${filterItems(matrix?.items ?? [], { category: id, filter: '' }).length})`,
      })),
    [matrix],
  )
  return (
    <>
      <div className={viewStyles.toolbar}>
        <h2 className="card-title tight-row hide-empty" aria-live="polite">
          {verdict && <StatusIcon tone={verdict.tone} />}
          {verdict?.tone === 'warning' && gaps.length > 0 && 'Incomplete: '}
          {verdict?.headline}
        </h2>
        <CaveatChip caveats={gaps.map(({ context, message }) => toGap(`${getLabel(context)}: ${message}`))} />
        <span className="spacer" />
        <TextFilter label="Filter objects" value={filter} onChange={text => onChange({ filter: text })} />
        <Select
          label="Category"
          options={[{ id: '', label: 'all' }, ...categories]}
          value={category}
          onChange={id => onChange({ category: id })}
        />
        <Button isPressed={includeSame} onPress={() => onChange({ includeSame: !includeSame })}>
          Show identical
        </Button>
      </div>
      {items.length > 0 ? (
        <DriftGrid {...props} items={items} isLoading={matrix?.isLoading ?? true} />
      ) : matrix === null || matrix.isLoading ? (
        <LoadingOrError noun="the comparison" error={error} />
      ) : allItems.length > 0 ? (
        <NoMatches
          title="No objects match the filter"
          onReset={() => onChange({ filter: '', category: '' })}
        />
      ) : (
        <EmptyState
          title={incomplete.length > 0 ? 'No differences in what could be read' : 'No differences'}
          detail={`Compared ${pluralize(matrix.sameCount, 'object')} in ${pluralize(contexts.length, 'cluster')}.`}
        />
      )}
      <p className="footnote-line">{notComparedNote}</p>
    </>
  )
}
