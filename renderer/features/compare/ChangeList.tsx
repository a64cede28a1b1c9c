// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable

import { LineTable } from '#renderer/components/diff/LineTable.tsx'
import styles from './Compare.module.css'

const columns = ['Path', 'Before', 'After', 'Managed by']

/** Renders the result of `buildChangeRows`. Long paths wrap, because they often differ only at the end. */
export function ChangeList({ rows }: { readonly rows: readonly (readonly string[])[] }) {
  const header = (
    <div role="row" className={styles.changeHeader}>
      {columns.map(name => (
        <span key={name} role="columnheader">
          {name}
        </span>
      ))}
    </div>
  )
  return (
    <LineTable label="Changes by path" count={rows.length} changeStarts={[...rows.keys()]} header={header}>
      {index => (
        <span className={styles.change} role="presentation">
          {columns.map((name, columnIndex) => (
            <span key={name} role="cell">
              {rows[index]?.[columnIndex]}
            </span>
          ))}
        </span>
      )}
    </LineTable>
  )
}
