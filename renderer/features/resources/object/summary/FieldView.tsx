import { type ReactNode, useState } from 'react'
import {
  Age,
  Button,
  Chip,
  DataTable,
  DefinitionList,
  ScrollGroup,
  Section,
} from '#renderer/components/ui/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { ObjectLink } from '../ObjectLink.tsx'
import type { Field, FieldPart, SummaryTable } from './summaryFields.ts'

export function FieldList({ fields }: { readonly fields: readonly Field[] }) {
  return (
    <DefinitionList
      items={fields.map(({ label, parts }) => ({ term: label, description: <Parts parts={parts} /> }))}
    />
  )
}

interface TableProps {
  readonly table: SummaryTable
  /** Shown after the title. */
  readonly actions?: ReactNode
}

export function TableSection({ table, actions }: TableProps) {
  if (table.rows.length === 0) return null
  return (
    <Section title={table.title} subtitle={table.rows.length} actions={actions}>
      <FieldGrid table={table} />
    </Section>
  )
}

const initialRowCount = 50

/** A table without a heading. Columns that are empty in every row are left out. */
export function FieldGrid({ table }: { readonly table: SummaryTable }): ReactNode {
  const [limit, setLimit] = useState(initialRowCount)
  const columns = [...table.columns.entries()].filter(([index]) => table.rows.some(row => row[index]?.length))
  const hiddenCount = table.rows.length - limit
  return (
    <ScrollGroup className={styles.tableContainer} aria-label={table.title}>
      <DataTable
        className={styles.table}
        caption={table.title}
        rows={table.rows.slice(0, limit)}
        columns={columns.map(([index, title]) => ({
          title,
          className: getColumnClass(title),
          cell: (row: SummaryTable['rows'][number]) => <Parts parts={row[index] ?? []} />,
        }))}
      />
      {hiddenCount > 0 && (
        <Button variant="quiet" onPress={() => setLimit(limit * 4)}>
          {`Show more (${hiddenCount.toLocaleString()} hidden)`}
        </Button>
      )}
    </ScrollGroup>
  )
}

/** Names never wrap and image references do, so that no column is cut off in a narrow window. */
function getColumnClass(column: string): string {
  if (column === 'Name') return 'no-wrap'
  return column === 'Image' ? (styles.wrapAnywhere ?? '') : ''
}

function Parts({ parts }: { readonly parts: readonly FieldPart[] }) {
  return (
    <span className={styles.parts}>
      {parts.map((part, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: parts have no stable ID
        <Part key={index} part={part} />
      ))}
    </span>
  )
}

function Part({ part }: { readonly part: FieldPart }) {
  switch (part.type) {
    case 'text':
      return <span>{part.text}</span>
    case 'code':
      return <span className={styles.mono}>{part.text}</span>
    case 'chip':
      return <Chip tone={part.tone ?? undefined}>{part.text}</Chip>
    case 'time':
      return (
        <span>
          <Age since={part.timestamp} /> ago
        </span>
      )
    case 'link':
      return <ObjectLink kind={part.kind} namespace={part.namespace} name={part.name} />
    case 'view':
      return <ViewLink text={part.text} getUrl={part.getUrl} />
  }
}

function ViewLink({ text, getUrl }: Omit<Extract<FieldPart, { type: 'view' }>, 'type'>): ReactNode {
  return <a href={getUrl(useCurrentObject().context)}>{text}</a>
}
