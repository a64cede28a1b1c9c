import { useMemo, useState } from 'react'
import {
  Age,
  Button,
  Chip,
  type DataColumn,
  DataTable,
  EmptyState,
  FilterField,
  ScrollGroup,
  Section,
} from '#renderer/components/ui/index.ts'
import { BreakableText } from '#renderer/components/view/BreakableName.tsx'
import { escapeHidden, type KubeObject } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from '../Object.module.css'
import fieldStyles from './Fields.module.css'
import { getFieldOwnership, type ManagerEntry, managerName, type SharedField } from './ownership.ts'

/** The number of paths listed per manager before "Show all". */
const initialPathCount = 60

/** Lists the fields that each manager owns, with the operation and time. */
export function FieldsTab({ object }: { readonly object: KubeObject }) {
  const [filter, setFilter] = useState('')
  const { entries, shared } = useMemo(() => getFieldOwnership(object), [object])
  if (entries.length === 0)
    return (
      <EmptyState
        title="No field managers"
        detail="This object has no metadata.managedFields. The field may have been cleared, or the API server may not track field managers."
      />
    )
  return (
    <div className="pane">
      <div className={styles.toolbar}>
        <div className={styles.filter}>
          <FilterField label="Filter paths and managers" value={filter} onChange={setFilter} />
        </div>
        <span className="hint-text">{formatManagerCount(entries)}</span>
      </div>
      <ScrollGroup className={styles.scrollArea} aria-label="Managers and their fields">
        <div className={fieldStyles.columns}>
          <SharedFields
            shared={shared.filter(field => matchesFilter(filter, field.path, ...field.managers))}
          />
          {entries.map(entry => (
            <ManagerSection key={entry.key} entry={entry} filter={filter} />
          ))}
        </div>
      </ScrollGroup>
    </div>
  )
}

function matchesFilter(filter: string, ...texts: readonly string[]): boolean {
  return texts.some(text => text.toLowerCase().includes(filter.toLowerCase()))
}

const sharedFieldColumns: readonly DataColumn<SharedField>[] = [
  { title: 'Field', className: styles.mono, cell: ({ path }) => <PathText path={path} /> },
  {
    title: 'Managers',
    cell: ({ managers }) => (
      <span className={styles.parts}>
        {managers.map(manager => (
          <Chip key={manager}>{manager}</Chip>
        ))}
      </span>
    ),
  },
]

function SharedFields({ shared }: { readonly shared: readonly SharedField[] }) {
  if (shared.length === 0) return null
  return (
    <Section title="Shared fields" subtitle={shared.length}>
      <p className="help-text">
        Each of these fields has several field managers. A manager that changes a shared field either gets a
        conflict or takes ownership of the field.
      </p>
      <DataTable
        className={styles.table}
        caption="Fields with several managers"
        columns={sharedFieldColumns}
        rows={shared}
      />
    </Section>
  )
}

function ManagerSection({ entry, filter }: { readonly entry: ManagerEntry; readonly filter: string }) {
  const [isExpanded, setIsExpanded] = useState(false)
  const { owner } = entry
  const matching = matchesFilter(filter, owner.manager)
    ? entry.paths
    : entry.paths.filter(path => matchesFilter(filter, path))
  if (matching.length === 0) return null
  const visible = isExpanded ? matching : matching.slice(0, initialPathCount)
  return (
    <Section
      title={owner.manager === '' ? 'unnamed manager' : managerName(owner)}
      subtitle={
        <span className={styles.parts}>
          <Chip>{owner.operation === 'Apply' ? 'server-side apply' : 'update'}</Chip>
          {owner.time !== null && (
            <span>
              <Age since={owner.time} /> ago
            </span>
          )}
          <span>{formatFieldCount(matching.length, entry.paths.length)}</span>
          <span className={styles.mono}>{owner.apiVersion}</span>
        </span>
      }
    >
      <ul className={fieldStyles.paths}>
        {visible.map(path => (
          <li key={path}>
            <PathText path={path} />
          </li>
        ))}
      </ul>
      {visible.length < matching.length && (
        <div>
          <Button
            onPress={() => setIsExpanded(true)}
          >{`Show all ${matching.length.toLocaleString()}`}</Button>
        </div>
      )}
    </Section>
  )
}

/**
 * Formats a count such as `2 managers`. Adds the entry count if a manager has several entries, e.g. one for
 * Apply and one for Update.
 */
function formatManagerCount(entries: readonly ManagerEntry[]): string {
  const managerCount = new Set(entries.map(({ owner }) => owner.manager)).size
  const managers = pluralize(managerCount, 'manager')
  return managerCount === entries.length ? managers : `${managers}, ${entries.length} managedFields entries`
}

/** `18 fields`, or `2 of 18 fields` under a filter. */
function formatFieldCount(count: number, total: number): string {
  return count === total ? pluralize(total, 'field') : `${count} of ${pluralize(total, 'field')}`
}

/** Renders a path that wraps only between segments. */
function PathText({ path }: { readonly path: string }) {
  return <BreakableText parts={escapeHidden(path).split(/(?=[.[])/)} />
}
