// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot hold rows that are placed by transform
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a table that is only read take no focus

import { LineTable } from '#renderer/components/diff/LineTable.tsx'
import styles from './Compare.module.css'

const columns = ['Path', 'Before', 'After', 'Managed by']

/** The rows of `changeRows`; long paths wrap, because their ends tell them apart. */
export function ChangeList({ rows }: { readonly rows: readonly (readonly string[])[] }) {
  const head = (
    <div role="row" className={styles.changeHead}>
      {columns.map(name => (
        <span key={name} role="columnheader">
          {name}
        </span>
      ))}
    </div>
  )
  return (
    <LineTable label="Changes by path" count={rows.length} changes={[...rows.keys()]} head={head}>
      {index => (
        <span className={styles.change} role="presentation">
          {columns.map((name, at) => (
            <span key={name} role="cell">
              {rows[index]?.[at]}
            </span>
          ))}
        </span>
      )}
    </LineTable>
  )
}
