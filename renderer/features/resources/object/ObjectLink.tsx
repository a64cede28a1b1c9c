import type { ReactNode } from 'react'
import { urlFor } from '#renderer/routing/index.ts'
import type { GroupKind } from '#shared/kinds/index.ts'
import { resolveObjectRef, useCurrentObject } from './currentObject.ts'
import styles from './Object.module.css'

export interface ObjectLinkProps {
  readonly kind: GroupKind
  readonly namespace: string
  readonly name: string
  readonly children?: ReactNode
}

/** Links to an object by kind and name. Renders plain text if the kind is not served. */
export function ObjectLink({ kind, namespace, name, children }: ObjectLinkProps) {
  const { context, discovery } = useCurrentObject()
  const ref = resolveObjectRef(discovery, kind, namespace, name)
  const text = children ?? name
  if (ref === null) return <span className={styles.mono}>{text}</span>
  return (
    <a className={styles.mono} href={urlFor.object(context, ref)}>
      {text}
    </a>
  )
}
