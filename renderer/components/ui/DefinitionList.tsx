import type { ReactNode } from 'react'
import styles from './DefinitionList.module.css'

export interface Definition {
  readonly term: string
  readonly description: ReactNode
}

/** Terms and values in two columns. */
export function DefinitionList({ items }: { readonly items: readonly Definition[] }) {
  return (
    <dl className={styles.list}>
      {items.map(({ term, description }) => (
        <div key={term} className={styles.item}>
          <dt className="secondary-text break-anywhere">{term}</dt>
          <dd className="break-anywhere primary-text">{description}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Builds definitions from a map of terms. Terms with a falsy description are left out. */
export function buildDefinitions(descriptions: Readonly<Record<string, ReactNode>>): Definition[] {
  return Object.entries(descriptions).flatMap(([term, description]) =>
    description ? { term, description } : [],
  )
}
