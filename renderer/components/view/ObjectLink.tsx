import { urlFor } from '#renderer/routing/index.ts'
import { type ContextId, namespacedName, type ObjectRef } from '#shared/kube/index.ts'
import styles from './ObjectLink.module.css'

export interface ObjectLinkProps {
  readonly context: ContextId
  readonly target: ObjectRef
  /** Defaults to `namespace/name`. */
  readonly children?: string
}

export function ObjectLink({ context, target, children }: ObjectLinkProps) {
  return (
    <a className={styles.link} href={urlFor.object(context, target)}>
      {children ?? namespacedName(target)}
    </a>
  )
}
