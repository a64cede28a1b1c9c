import type { ReactNode } from 'react'
import type { ViolationsView } from '../../../../shared/ipc/index.ts'
import { kindOf } from '../../../../shared/kinds/index.ts'
import type { ContextId, KubeObject } from '../../../../shared/kube/index.ts'
import { useStream } from '../../../live/index.ts'
import { ViolationLine } from '../../../problems/index.ts'
import { addressOf } from '../../../routing/index.ts'
import { Section } from '../../../ui/index.ts'
import styles from '../Object.module.css'

const query = { start: 0, count: 20 }

/** Why the list may be incomplete. */
function notesOf({ rows, gaps }: ViolationsView): readonly string[] {
  const unaudited = 'Only reported results are listed. The Admission tab shows all matching rules.'
  return rows.every(({ source }) => source !== undefined) ? [unaudited, ...gaps] : gaps
}

/** The violations of one object, and the rules that were not evaluated for it. Renders nothing without any, because unchecked is not the same as compliant. */
export function ObjectViolations({
  context,
  object,
}: {
  readonly context: ContextId
  readonly object: KubeObject
}): ReactNode {
  const { group, kind } = kindOf(object)
  const { namespace = '', name } = object.metadata
  const view = useStream('violations.view', {
    context,
    object: { group, kind, namespace, name },
    query,
  }).value
  if (view === null || view.total === 0) return null
  const address = addressOf.audit(context, { namespaces: namespace === '' ? [] : [namespace] })
  return (
    <Section
      title="Policy results"
      aside={view.total > view.rows.length ? `${view.rows.length} of ${view.total}` : String(view.total)}
      actions={<a href={address}>All violations</a>}
    >
      {view.rows.map(violation => (
        <ViolationLine
          key={JSON.stringify(violation)}
          context={context}
          violation={violation}
          omit="object"
        />
      ))}
      {notesOf(view).map(note => (
        <p key={note} className={styles.hint}>
          {note}
        </p>
      ))}
    </Section>
  )
}
