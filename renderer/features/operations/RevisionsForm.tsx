import { useMemo } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { Age, EmptyState, ErrorState } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { compare, diffLines } from '#shared/diff/index.ts'
import { at, isMapping, type KubeObject } from '#shared/kube/index.ts'
import type { FormProps } from './form.ts'
import styles from './Operations.module.css'

/** Selects the revision to roll back to. */
export function RevisionsForm({ request, object, operation, onChange }: FormProps<'rollBack'>) {
  const [ref] = request.targets
  const { value, error, refetch } = useCall(
    'operations.revisions',
    ref === undefined ? null : { context: request.context, ref },
  )
  if (error !== null) return <ErrorState title="Could not load revisions" error={error} onRetry={refetch} />
  if (value === null) return <EmptyState title="Loading…" />
  const selectedNumber =
    operation.revision === 0 ? value.find(({ isCurrent }) => !isCurrent)?.revision : operation.revision
  const selected = value.find(({ revision }) => revision === selectedNumber)
  return (
    <>
      <fieldset className={styles.entries}>
        <legend className="visually-hidden">Revision</legend>
        {value.map(({ revision, at, changeCause, images, isCurrent }) => (
          <label key={revision} className={styles.entry}>
            <input
              type="radio"
              name="revision"
              disabled={isCurrent}
              checked={revision === selectedNumber}
              onChange={() => onChange({ ...operation, revision })}
            />
            <span>{revision}</span>
            <span className="growing-cell mono">{images.join(', ')}</span>
            <span className="hint-text">
              {isCurrent ? 'current,' : changeCause} <Age since={at} />
            </span>
          </label>
        ))}
      </fieldset>
      {selected !== undefined && <TemplateDiff object={object} revision={selected} />}
    </>
  )
}

interface TemplateDiffProps {
  readonly object: KubeObject | null
  readonly revision: { readonly revision: number; readonly template: Readonly<Record<string, unknown>> }
}

/** Shows how the rollback changes the Pod template. */
function TemplateDiff({ object, revision: { revision, template } }: TemplateDiffProps) {
  const current = object === null ? undefined : at(object, 'spec', 'template')
  const rows = useMemo(
    () => (isMapping(current) ? diffLines(compare(current, template)) : null),
    [current, template],
  )
  if (rows === null) return null
  return (
    <div className={styles.difference}>
      <DiffView
        key={revision}
        rows={rows}
        beforeLabel="Current Pod template"
        afterLabel={`Revision ${revision}`}
        emptyDetail="This revision has the same Pod template as the current one."
      />
    </div>
  )
}
