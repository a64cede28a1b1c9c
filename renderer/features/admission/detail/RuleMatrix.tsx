import { DataTable } from '#renderer/components/ui/index.ts'
import type { MatrixRow } from '#shared/admission/model/format.ts'
import { allOperations, describePattern } from '#shared/admission/model/rules.ts'
import styles from './RuleMatrix.module.css'

export interface RuleMatrixProps {
  readonly label: string
  readonly rows: readonly MatrixRow[]
  /** Marks matches as exclusions. */
  readonly isExclusion?: boolean
}

const columns = [
  { title: 'Resource', headerClassName: styles.resourceHeader },
  ...allOperations.map(operation => ({ title: operation.toLowerCase() })),
]

const marks = {
  matched: { className: styles.matched, symbol: '●', text: 'yes' },
  excluded: { className: styles.excluded, symbol: '✕', text: 'excluded' },
  unmatched: { className: styles.unmatched, symbol: '–', text: 'no' },
}

/** A table of resources by operation, with an explanation below each wildcard pattern. */
export function RuleMatrix({ label, rows, isExclusion = false }: RuleMatrixProps) {
  if (rows.length === 0) return <p className="hint-text">No rules are defined, so no requests match.</p>
  const matchMark = isExclusion ? marks.excluded : marks.matched
  return (
    <DataTable className={styles.matrix} aria-label={label} columns={columns}>
      <tbody>
        {rows.map(row => (
          <tr key={`${row.groups} ${row.resource} ${row.versions} ${row.scope} ${row.names}`}>
            <th scope="row" className={styles.resource}>
              <span className={styles.name}>{row.resource}</span>{' '}
              <span className="mono-text caption-text mono-name">{formatGroupVersion(row)}</span>
              {formatNote(row) !== '' && <span className="caption-text block">{formatNote(row)}</span>}
            </th>
            {allOperations.map((operation, index) => {
              const { className, symbol, text } = row.matches[index] ? matchMark : marks.unmatched
              return (
                <td key={operation} className={className}>
                  <span aria-hidden="true">{symbol}</span>
                  <span className="visually-hidden">{text}</span>
                </td>
              )
            })}
          </tr>
        ))}
      </tbody>
    </DataTable>
  )
}

function formatGroupVersion({ groups, versions }: MatrixRow): string {
  if (groups === '*') return versions === '*' ? 'any group' : `any group, ${versions}`
  if (versions === '*') return `${groups}, any version`
  return groups === 'core' ? versions : `${groups}/${versions}`
}

function formatNote(row: MatrixRow): string {
  const scopeName = row.scope === 'Cluster' ? 'cluster-scoped' : row.scope.toLowerCase()
  const scope = row.scope === '*' ? '' : `${scopeName} only`
  const names = row.names === '' ? '' : `named ${row.names}`
  return [describePattern(row.resource), scope, names].filter(part => part !== '').join(' · ')
}
