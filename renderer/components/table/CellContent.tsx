import { formatTimestamp, useAge } from '#renderer/components/ui/index.ts'
import type { Cell } from '#shared/ipc/index.ts'
import styles from './VirtualTable.module.css'

export interface CellContentProps {
  readonly cell: Cell | undefined
  /** Treats a number as a timestamp in milliseconds and shows its age. */
  readonly isDate?: boolean | undefined
}

/** Renders timestamps as live ages and other values as text. In `3 (5m ago)`, the age is dimmed. */
export function CellContent({ cell, isDate = false }: CellContentProps) {
  if (cell === null || cell === undefined || cell === '') return null
  if (typeof cell === 'object') return <AgeCell cell={cell} />
  if (isDate && typeof cell === 'number') return <AgeCell cell={{ prefix: '', since: cell, suffix: '' }} />
  const text = String(cell)

  return <span className={text === '<none>' || text === '<unset>' ? styles.faint : ''}>{text}</span>
}

function AgeCell({ cell }: { readonly cell: Exclude<Cell, string | number | boolean | null> }) {
  const age = useAge(cell.since)
  if (cell.prefix === '' && cell.suffix === '') return <span title={formatTimestamp(cell.since)}>{age}</span>
  const parenIndex = cell.prefix.lastIndexOf('(')
  const mainText = parenIndex < 0 ? cell.prefix : cell.prefix.slice(0, parenIndex)
  const agePrefix = parenIndex < 0 ? '' : cell.prefix.slice(parenIndex)
  return (
    <span title={formatTimestamp(cell.since)}>
      {mainText}
      <span className={parenIndex < 0 ? '' : styles.faint}>
        {agePrefix}
        {age}
        {cell.suffix}
      </span>
    </span>
  )
}
