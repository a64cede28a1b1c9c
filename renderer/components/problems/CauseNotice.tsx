import type { ReactNode } from 'react'
import { Age, StatusIcon } from '#renderer/components/ui/index.ts'
import { addressOf } from '#renderer/routing/index.ts'
import { type Cause, healthTone, type LinkedObject } from '#shared/kinds/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './CauseNotice.module.css'
import { LinkedMessage } from './LinkedMessage.tsx'

export function objectKey({ kind, namespace, name }: LinkedObject): string {
  return `${kind}/${namespace}/${name}`
}

/** An object's kind and name, linked if it exists. A Helm release has no `ref` and links to the Helm view. */
export function ObjectName({
  context,
  object,
}: {
  readonly context: ContextId
  readonly object: LinkedObject
}): ReactNode {
  const text = `${object.kind} ${object.name}`.trim()
  const { ref, kind, group, namespace, name } = object
  if (ref === null && (kind !== 'HelmRelease' || group)) return text
  return (
    <a
      className={styles.link}
      href={ref === null ? addressOf.helm(context, namespace, name) : addressOf.object(context, ref)}
    >
      {text}
    </a>
  )
}

/** Shows the cause of a failure, with a link to the responsible object. */
export function CauseNotice({
  context,
  cause,
  affected,
}: {
  readonly context: ContextId
  readonly cause: Cause
  /** Replaces the link to the responsible object. */
  readonly affected?: readonly LinkedObject[]
}): ReactNode {
  const tone = healthTone(cause.state) ?? 'unknown'
  return (
    <div className={styles.notice} data-tone={tone} role="note" aria-label="Cause">
      <p className={styles.head}>
        <StatusIcon tone={tone} />
        <strong>{cause.title}</strong>
        {cause.since > 0 && <Age since={cause.since} />}
      </p>
      {cause.detail !== '' && (
        <p className={styles.detail}>
          <LinkedMessage context={context} namespace={cause.responsible.namespace} text={cause.detail} />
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
        (cause.responsible.ref !== null || cause.responsible.kind === 'HelmRelease') && (
          <p>
            <ObjectName context={context} object={cause.responsible} />
          </p>
        )}
    </div>
  )
}
