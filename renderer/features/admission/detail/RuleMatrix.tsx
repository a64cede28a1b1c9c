import type { MatrixRow } from '#shared/admission/model/format.ts'
import { describePattern, operations } from '#shared/admission/model/rules.ts'
import styles from './RuleMatrix.module.css'

export interface RuleMatrixProps {
  readonly label: string
  readonly rows: readonly MatrixRow[]
  /** Marks matches as exclusions. */
  readonly excludes?: boolean
}

/** A table of resources by operation, with an explanation below each wildcard pattern. */
export function RuleMatrix({ label, rows, excludes = false }: RuleMatrixProps) {
  if (rows.length === 0) return <p className="hint-text">No rules are defined, so no requests match.</p>
  return (
    <table className={styles.matrix} aria-label={label}>
      <thead>
        <tr>
          <th scope="col" className={styles.resourceHeader}>
            Resource
          </th>
          {operations.map(operation => (
            <th key={operation} scope="col">
              {operation.toLowerCase()}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(row => (
          <tr key={`${row.groups} ${row.resource} ${row.versions} ${row.scope} ${row.names}`}>
            <th scope="row" className={styles.resource}>
              <span className={styles.name}>{row.resource}</span>{' '}
              <span className={styles.group}>{formatGroupVersion(row)}</span>
              {formatNote(row) !== '' && <span className={styles.note}>{formatNote(row)}</span>}
            </th>
            {operations.map((operation, index) => (
              <td
                key={operation}
                className={
                  row.matches[index] ? (excludes ? styles.excluded : styles.matched) : styles.unmatched
                }
              >
                {row.matches[index] ? (
                  <>
                    <span aria-hidden="true">{excludes ? '✕' : '●'}</span>
                    <span className="visually-hidden">{excludes ? 'excluded' : 'yes'}</span>
                  </>
                ) : (
                  <>
                    <span aria-hidden="true">–</span>
                    <span className="visually-hidden">no</span>
                  </>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function formatGroupVersion({ groups, versions }: MatrixRow): string {
  if (groups === '*') return versions === '*' ? 'any group' : `any group, ${versions}`
  if (versions === '*') return `${groups}, any version`
  return groups === 'core' ? versions : `${groups}/${versions}`
}

function formatNote(row: MatrixRow): string {
  const scope =
    row.scope === '*'
      ? ''
      : row.scope === 'Cluster'
        ? 'cluster-scoped only'
        : `${row.scope.toLowerCase()} only`
  const names = row.names === '' ? '' : `named ${row.names}`
  return [describePattern(row.resource), scope, names].filter(part => part !== '').join(' · ')
}
