import type { ReactNode } from 'react'
import { addressOf } from '#renderer/routing/index.ts'
import type { KindName } from '#shared/kinds/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import styles from './Object.module.css'
import { resolveObjectRef, useSubject } from './subject.ts'

export interface ObjectLinkProps {
  readonly kind: KindName
  readonly namespace: string
  readonly name: string
  readonly children?: ReactNode
}

/** Links to an object by kind and name. Renders plain text if the kind is not served. */
export function ObjectLink({ kind, namespace, name, children }: ObjectLinkProps) {
  const { context, discovery } = useSubject()
  const ref = resolveObjectRef(discovery, kind, namespace, name)
  const text = children ?? visibleText(name)
  if (ref === null) return <span className={styles.mono}>{text}</span>
  return (
    <a className={styles.mono} href={addressOf.object(context, ref)}>
      {text}
    </a>
  )
}
