import { useEffect, useState } from 'react'
import {
  Age,
  Button,
  Checkbox,
  Chip,
  DockTable,
  EmptyState,
  FilterField,
} from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useCall, useContextEntry, useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { WriteHistoryEntry } from '#shared/ipc/index.ts'
import { undo } from './RunResult.tsx'
import styles from './Writes.module.css'

const pageSize = 100
const outcomeTones = { done: 'good', failed: 'bad', unknown: 'unknown' } as const

/** Lists the changes that Gatehouse applied, newest first, with Undo where available. */
export function HistoryView({ context }: ContextProps) {
  const [search, setSearch] = useState('')
  const [showAllContexts, setShowAllContexts] = useState(false)
  const [offset, setOffset] = useState(0)
  const version = useStream('writes.historyVersion', {}).value
  const query = { search, context: showAllContexts ? '' : context, from: offset, count: pageSize }
  const { value, error, refetch } = useCall('writes.history', query)
  // biome-ignore lint/correctness/useExhaustiveDependencies: refetch when the history version changes
  useEffect(refetch, [version, refetch])
  const total = value?.total ?? 0
  return (
    <div className={styles.view}>
      <h1 className="visually-hidden">History</h1>
      <div className={styles.bar}>
        <div className={styles.search}>
          <FilterField
            label="Search history"
            value={search}
            onChange={text => {
              setSearch(text)
              setOffset(0)
            }}
          />
        </div>
        <Checkbox isChecked={showAllContexts} onChange={setShowAllContexts}>
          All contexts
        </Checkbox>
        <span className="spacer" />
        <Pagination offset={offset} total={total} onChange={setOffset} />
      </div>
      {error !== null && (
        <EmptyState tone="bad" title="Could not load the change history" detail={error.message} />
      )}
      {value !== null && value.entries.length === 0 && (
        <EmptyState
          title={search === '' ? 'No changes yet' : 'No matching changes'}
          detail="Changes that you apply with Gatehouse are listed here, with their result and the fields that changed."
        />
      )}
      {value !== null && value.entries.length > 0 && (
        <DockTable label="History" columns={['Age', 'Change', 'Context', 'Result', 'Fields']}>
          {value.entries.map(entry => (
            <HistoryRow key={entry.id} entry={entry} />
          ))}
        </DockTable>
      )}
    </div>
  )
}

interface PaginationProps {
  readonly offset: number
  readonly total: number
  readonly onChange: (offset: number) => void
}

function Pagination({ offset, total, onChange }: PaginationProps) {
  if (total <= pageSize)
    return <span className="hint-text">{`${total} ${total === 1 ? 'entry' : 'entries'}`}</span>
  const end = Math.min(total, offset + pageSize)
  return (
    <>
      <Button isDisabled={offset === 0} onPress={() => onChange(Math.max(0, offset - pageSize))}>
        Newer
      </Button>
      <span className="hint-text">{`${offset + 1} to ${end} of ${total}`}</span>
      <Button isDisabled={end >= total} onPress={() => onChange(offset + pageSize)}>
        Older
      </Button>
    </>
  )
}

function HistoryRow({ entry }: { readonly entry: WriteHistoryEntry }) {
  const { fields, ref } = entry
  const contextLabel = useContextEntry(entry.context)?.label ?? entry.contextName
  return (
    <tbody>
      <tr>
        <td>
          <Age since={entry.at} />
        </td>
        <td>{ref === null ? entry.title : <a href={urlFor.object(entry.context, ref)}>{entry.title}</a>}</td>
        <td title={entry.contextName}>{contextLabel}</td>
        <td>
          <Chip tone={outcomeTones[entry.outcome]}>{entry.outcome}</Chip>
        </td>
        <td className="growing-cell">
          {fields.slice(0, 3).join(', ')}
          {fields.length > 3 && ` and ${fields.length - 3} more`}
        </td>
        <td>
          {entry.canUndo && (
            <Button variant="quiet" label={`Undo ${entry.title}`} onPress={() => void undo([entry.id])}>
              Undo…
            </Button>
          )}
        </td>
      </tr>
      {!entry.canUndo && (
        <tr>
          <td />
          <td colSpan={5}>{entry.message || entry.noUndoReason}</td>
        </tr>
      )}
    </tbody>
  )
}
