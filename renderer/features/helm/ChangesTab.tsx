import { type ReactNode, useState } from 'react'
import { Chip, EmptyState } from '#renderer/components/ui/index.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import { useCall } from '#renderer/platform/live/index.ts'
import type { HelmDiff, HelmRevision } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { DiffList } from './DiffList.tsx'
import { type RevisionProps, RevisionSelect } from './RevisionSelect.tsx'
import { formatStatus, useInvalidDocumentsCaveat } from './status.tsx'

interface ChangesTabProps extends RevisionProps {
  readonly revisions: readonly HelmRevision[]
}

/** The diff between a revision and another one, by default the previous. */
export function ChangesTab({ context, revision, reveal, revisions }: ChangesTabProps): ReactNode {
  const [selected, setSelected] = useState<number | null>(null)
  const others = revisions.filter(candidate => candidate.revision !== revision.revision)
  const base =
    others.find(candidate =>
      selected === null ? candidate.revision < revision.revision : candidate.revision === selected,
    ) ?? null
  const { value, error } = useCall('helm.diff', {
    context,
    before: base?.storage ?? null,
    after: revision.storage,
    reveal,
  })
  return (
    <>
      <div className="toolbar">
        <RevisionSelect
          label="Compare with"
          revisions={others}
          value={base}
          onChange={setSelected}
          isOptional
        />
        {value !== null && (
          <span className="note-text">
            {`${pluralize(value.changes.length, 'change')}, ${pluralize(value.unchangedCount, 'unchanged object')}`}
          </span>
        )}
      </div>
      {value === null ? (
        <LoadingOrError noun="changes" error={error} />
      ) : (
        <Changes diff={value} beforeLabel={labelOf(base)} afterLabel={labelOf(revision)} />
      )}
    </>
  )
}

function labelOf(revision: HelmRevision | null): string {
  if (revision === null) return 'No revision'
  return revision.chart === ''
    ? `Revision ${revision.revision}`
    : `Revision ${revision.revision} · ${revision.chart}`
}

interface ChangesProps {
  readonly diff: HelmDiff
  readonly beforeLabel: string
  readonly afterLabel: string
}

function Changes({ diff, ...labels }: ChangesProps): ReactNode {
  const entries = diff.changes.map(({ title, change, rows }) => ({
    title,
    rows: change === 'kept' ? null : rows,
    note:
      change === 'kept'
        ? 'Removed from the release but kept in the cluster (helm.sh/resource-policy: keep).'
        : '',
    chip: <Chip>{formatStatus(change)}</Chip>,
  }))
  useInvalidDocumentsCaveat(diff.invalidDocumentCount)
  if (entries.length > 0) return <DiffList entries={entries} {...labels} />
  if (diff.invalidDocumentCount > 0)
    return <EmptyState tone="unknown" title="No changes in what could be read" />
  return (
    <EmptyState title="No changes" detail="The values, objects and hooks of the two revisions are equal." />
  )
}
