import { type ReactNode, useState } from 'react'
import { Chip } from '#renderer/components/ui/index.ts'
import { textAt } from '#shared/kube/index.ts'
import styles from './Crd.module.css'
import { formatConstraints, formatSchemaType, getSchemaFields, type SchemaField } from './schema.ts'

interface SchemaFieldsProps {
  readonly schema: unknown
  readonly isRoot?: boolean
}

/** The fields of a schema. Nested fields are rendered only while their parent is open. */
export function SchemaFields({ schema, isRoot = false }: SchemaFieldsProps): ReactNode {
  const fields = getSchemaFields(schema).filter(
    ({ name }) => !isRoot || (name !== 'apiVersion' && name !== 'kind'),
  )
  return (
    <ul className="small">
      {fields.map(field => (
        <Field key={field.name} field={field} defaultOpen={isRoot && field.name === 'spec'} />
      ))}
    </ul>
  )
}

interface FieldProps {
  readonly field: SchemaField
  readonly defaultOpen: boolean
}

function Field({ field, defaultOpen }: FieldProps): ReactNode {
  const { name, schema, isRequired } = field
  const [isOpen, setIsOpen] = useState(defaultOpen)
  const description = textAt(schema, 'description')
  const line = (
    <span className={styles.line}>
      <span className="mono-text item-title">{name}</span>
      <span className="note-text code-text">{formatSchemaType(schema)}</span>
      {isRequired && <Chip>required</Chip>}
      {formatConstraints(schema).map(constraint => (
        <span key={constraint} className="note-text code-text">
          {constraint}
        </span>
      ))}
      {!isOpen && <span className={styles.preview}>{description}</span>}
    </span>
  )
  if (description === '' && getSchemaFields(schema).length === 0)
    return <li className={styles.leaf}>{line}</li>
  return (
    <li>
      <details open={isOpen} onToggle={event => setIsOpen(event.currentTarget.open)}>
        <summary className={styles.summary}>{line}</summary>
        {isOpen && (
          <div className={styles.content}>
            {description !== '' && <p className={styles.description}>{description}</p>}
            <SchemaFields schema={schema} />
          </div>
        )}
      </details>
    </li>
  )
}
