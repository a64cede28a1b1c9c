import { useMemo } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { Age, Button, EmptyState } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { compare, diffLines } from '#shared/diff/index.ts'
import { at, isMapping, type KubeObject, visibleText } from '#shared/kube/index.ts'
import type { FormProps } from './form.ts'
import styles from './Operations.module.css'

/** Selects the revision to roll back to. */
export function RevisionsForm({ asked, object, operation, onChange }: FormProps<'rollBack'>) {
  const [ref] = asked.targets
  const { value, error, again } = useCall(
    'operations.revisions',
    ref === undefined ? null : { context: asked.context, ref },
  )
  if (error !== null)
    return (
      <EmptyState
        meaning="bad"
        title="Could not load revisions"
        detail={visibleText(error.message)}
        causes={error.causes}
        actions={<Button onPress={again}>Retry</Button>}
      />
    )
  if (value === null) return <EmptyState title="Loading…" />
  const chosen =
    operation.revision === 0 ? value.find(({ isCurrent }) => !isCurrent)?.revision : operation.revision
  const found = value.find(({ revision }) => revision === chosen)
  return (
    <>
      <fieldset className={styles.entries}>
        <legend className="visually-hidden">Revision</legend>
        {value.map(({ revision, at, cause, images, isCurrent }) => (
          <label key={revision} className={styles.entry}>
            <input
              type="radio"
              name="revision"
              disabled={isCurrent}
              checked={revision === chosen}
              onChange={() => onChange({ ...operation, revision })}
            />
            <span>{revision}</span>
            <span className={styles.name}>{visibleText(images.join(', '))}</span>
            <span className="hint-text">
              {isCurrent ? 'current,' : visibleText(cause)} <Age since={at} />
            </span>
          </label>
        ))}
      </fieldset>
      {found !== undefined && <TemplateDifference object={object} revision={found} />}
    </>
  )
}

interface TemplateDifferenceProps {
  readonly object: KubeObject | null
  readonly revision: { readonly revision: number; readonly template: Readonly<Record<string, unknown>> }
}

/** Shows how the rollback changes the Pod template. */
function TemplateDifference({ object, revision: { revision, template } }: TemplateDifferenceProps) {
  const present = object === null ? undefined : at(object, 'spec', 'template')
  const rows = useMemo(
    () => (isMapping(present) ? diffLines(compare(present, template)) : null),
    [present, template],
  )
  if (rows === null) return null
  return (
    <div className={styles.difference}>
      <DiffView
        key={revision}
        rows={rows}
        beforeLabel="Current Pod template"
        afterLabel={`Revision ${revision}`}
        sameDetail="This revision has the same Pod template as the current one."
      />
    </div>
  )
}
