import type { ReactNode } from 'react'
import { Age, StatusIcon } from '#renderer/components/ui/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { type Cause, healthTone, type LinkedObject } from '#shared/kinds/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { AdviceDetails } from './AdviceDetails.tsx'
import styles from './CauseNotice.module.css'
import { DeliveryActions } from './DeliveryActions.tsx'
import { LinkedMessage } from './LinkedMessage.tsx'
import { useProblems } from './ProblemWatchers.tsx'
import { useAdvice } from './useAdvice.ts'

export function objectKey({ kind, namespace, name }: LinkedObject): string {
  return `${kind}/${namespace}/${name}`
}

interface ObjectNameProps {
  readonly context: ContextId
  readonly object: LinkedObject
  readonly omitKind?: boolean
}

/** An object's kind and name, linked if it exists. A Helm release has no `ref` and links to the Helm view. */
export function ObjectName({ context, object, omitKind }: ObjectNameProps): ReactNode {
  const text = omitKind ? object.name : `${object.kind} ${object.name}`.trim()
  const { ref, kind, group, namespace, name } = object
  if (ref === null && (kind !== 'HelmRelease' || group)) return text
  const href = ref === null ? urlFor.helm(context, namespace, name) : urlFor.object(context, ref)
  return (
    <a className={styles.link} href={href}>
      {text}
    </a>
  )
}

interface CauseNoticeProps {
  readonly context: ContextId
  readonly cause: Cause
  /** Replaces the link to the responsible object. */
  readonly affected?: readonly LinkedObject[]
}

/** Shows the cause of a failure, with a link to the responsible object and the fixes. */
export function CauseNotice({ context, cause, affected }: CauseNoticeProps): ReactNode {
  const tone = healthTone(cause.state) ?? 'unknown'
  const { responsibleObject } = cause
  // The problem list has only the worst problems, and no workloads while a large cluster is in the background.
  const problem = useProblems(context)?.problems.find(({ id }) => id === cause.id)
  const advice = useAdvice(
    context,
    problem ?? {
      finding: '',
      chain: [responsibleObject],
      affected: affected ?? [],
      affectedCount: affected?.length ?? 0,
      blocksRequests: false,
      namespaces: [responsibleObject.namespace],
      ...cause,
    },
  )
  return (
    <div className={styles.notice} data-tone={tone} role="note" aria-label="Cause">
      <p className={styles.head}>
        <StatusIcon tone={tone} />
        <strong className="card-title grow">{cause.title}</strong>
        {cause.since > 0 && <Age since={cause.since} />}
      </p>
      {cause.detail !== '' && (
        <p className="secondary-text preformatted">
          <LinkedMessage
            context={context}
            namespace={cause.responsibleObject.namespace}
            text={cause.detail}
          />
        </p>
      )}
      {affected !== undefined && (
        <p>
          {affected.map((object, index) => (
            <span key={objectKey(object)}>
              {index === 0 ? 'Affects ' : ', '}
              <ObjectName context={context} object={object} />
            </span>
          ))}
        </p>
      )}
      {affected === undefined &&
        (cause.responsibleObject.ref !== null || cause.responsibleObject.kind === 'HelmRelease') && (
          <p>
            <ObjectName context={context} object={cause.responsibleObject} />
          </p>
        )}
      <AdviceDetails context={context} state={advice} since={(problem ?? cause).since} />
      <DeliveryActions context={context} problem={problem ?? cause} />
    </div>
  )
}
