import { Fragment, type ReactNode, useState } from 'react'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { namespaceRef } from '../namespaceRef.ts'
import styles from './Detail.module.css'

interface NamespaceLinksProps extends ContextProps {
  /** An empty name stands for cluster-scoped objects. */
  readonly names: readonly string[]
}

const maxNames = 3

/** The first few namespaces, and a button that shows the others. */
export function NamespaceLinks({ context, names }: NamespaceLinksProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(false)
  const shown = isExpanded || names.length <= maxNames ? names : names.slice(0, maxNames - 1)
  return (
    <>
      {shown.map((name, index) => (
        <Fragment key={name}>
          {index > 0 && ', '}
          {name === '' ? (
            'Cluster-scoped objects'
          ) : (
            <a href={urlFor.object(context, namespaceRef(name))}>{name}</a>
          )}
        </Fragment>
      ))}
      {shown.length < names.length && (
        <>
          {' and '}
          <button type="button" className={styles.more} onClick={() => setIsExpanded(true)}>
            {`${names.length - shown.length} more`}
          </button>
        </>
      )}
    </>
  )
}
