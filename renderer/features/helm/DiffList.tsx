import { type ReactNode, useState } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { Button } from '#renderer/components/ui/index.ts'
import type { DiffRow } from '#shared/diff/index.ts'
import styles from './Helm.module.css'

export interface DiffEntry {
  readonly title: ReactNode
  readonly chip: ReactNode
  /** Null if the entry has only a note. */
  readonly rows: readonly DiffRow[] | null
  readonly note?: string
}

interface DiffListProps {
  readonly entries: readonly DiffEntry[]
  readonly beforeLabel: string
  readonly afterLabel: string
}

const pageSize = 30

/** Renders a vertical list with one diff per object. */
export function DiffList({ entries, ...labels }: DiffListProps): ReactNode {
  const [limit, setLimit] = useState(pageSize)
  return (
    <div className={styles.diffs}>
      {entries.slice(0, limit).map(({ title, chip, rows, note }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: titles are not unique
        <article key={index} className={styles.diff}>
          <div className={styles.diffHead}>
            <h2 className="card-title break-anywhere">{title}</h2>
            {chip}
            <span className="note-text">{note}</span>
          </div>
          {rows !== null && (
            <DiffView rows={rows} {...labels} emptyDetail="Reveal values to see the difference." />
          )}
        </article>
      ))}
      {entries.length > limit && (
        <div>
          <Button
            onPress={() => setLimit(limit + pageSize)}
          >{`Show more (${entries.length - limit})`}</Button>
        </div>
      )}
    </div>
  )
}
