import { urlFor } from '#renderer/routing/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import styles from './ObjectLink.module.css'

export interface ObjectLinkProps {
  readonly context: ContextId
  readonly target: ObjectRef
  /** Defaults to `namespace/name`. */
  readonly children?: string
}

export function ObjectLink({ context, target, children }: ObjectLinkProps) {
  const text = target.namespace === '' ? target.name : `${target.namespace}/${target.name}`
  return (
    <a className={styles.link} href={urlFor.object(context, target)}>
      {children ?? text}
    </a>
  )
}
