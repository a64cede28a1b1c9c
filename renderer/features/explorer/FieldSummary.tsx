import type { SchemaField } from '#shared/ipc/index.ts'
import styles from './Explorer.module.css'

interface FieldSummaryProps {
  readonly field: SchemaField
  /** Shows the full path instead of only the name, as in search results. */
  readonly showPath?: boolean
}

/** A one-line summary of a field: its name, type and flags. */
export function FieldSummary({ field, showPath = false }: FieldSummaryProps) {
  return (
    <>
      <code className={showPath ? styles.pathText : 'break-anywhere'}>
        {showPath ? formatSchemaPath(field.path) : field.name}
      </code>
      <span className="caption-text">{field.type}</span>
      {field.isRequired && <span className={styles.required}>required</span>}
      {field.isRecursive && <span className="caption-text">recursive</span>}
    </>
  )
}

/** Formats a path such as `spec.containers[].image`. */
export function formatSchemaPath(path: readonly string[]): string {
  return path.join('.').replaceAll('.[]', '[]').replaceAll('.{}', '{}')
}
