import {
  buildDefinitions,
  Chip,
  CodeBlock,
  CopyButton,
  type Definition,
  DefinitionList,
  EmptyState,
} from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import type { FieldVersion, SchemaField } from '#shared/ipc/index.ts'
import styles from './Explorer.module.css'
import { formatSchemaPath } from './FieldSummary.tsx'
import { parseFieldKey } from './fieldKey.ts'
import type { ContextKindRef } from './kindRef.ts'

interface FieldDetailProps {
  readonly kindRef: ContextKindRef
  readonly fieldKey: string
}

/** Shows the schema of a field, or of the kind itself if `fieldKey` is empty. */
export function FieldDetail({ kindRef, fieldKey }: FieldDetailProps) {
  const { context, group, kind } = kindRef
  const path = [...parseFieldKey(fieldKey)]
  const { value, error } = useCall('explorer.fields', { ...kindRef, path })
  const versions = useCall('explorer.fieldVersions', { context, group, kind, path }).value
  if (error !== null) return <EmptyState tone="warning" title="Field not found" detail={error.message} />
  if (value === null) return null
  const { field } = value
  const title = path.length === 0 ? kind : formatSchemaPath(field.path)
  return (
    <section className="spaced-column" aria-label={title}>
      <div className="split-row">
        <h2 className={styles.title}>
          <code className="break-anywhere">{title}</code>
        </h2>
        <CopyButton label="Copy path" text={title} subject="the field path" />
      </div>
      {field.documentation === '' ? (
        <p className="caption-text">No description available.</p>
      ) : (
        <p className={styles.text}>{field.documentation}</p>
      )}
      <DefinitionList items={[...getFieldDetails(field), ...getVersionDetails(versions)]} />
      {field.rules.length > 0 && <Rules field={field} />}
    </section>
  )
}

function getFieldDetails(field: SchemaField): readonly Definition[] {
  return buildDefinitions({
    Type: field.type,
    Presence: field.isRequired ? 'required' : field.isNullable ? 'optional, nullable' : 'optional',
    Default: field.defaultValue === '' ? '' : <code>{field.defaultValue}</code>,
    'Allowed values': field.choices.length === 0 ? '' : <Choices choices={field.choices} />,
    Constraints: field.constraints.join(', '),
    'List type': describeListType(field),
    Structure: field.isRecursive ? 'recursive' : '',
  })
}

function Choices({ choices }: { readonly choices: readonly string[] }) {
  return (
    <span className="wrapping-row">
      {choices.map(choice => (
        <Chip key={choice}>{choice === '' ? '""' : choice}</Chip>
      ))}
    </span>
  )
}

function describeListType({ listType, listKeys }: SchemaField): string {
  if (listType === 'map' || (listType === 'merge' && listKeys.length > 0))
    return `map, merged by ${listKeys.join(' and ')}`
  if (listType === 'set' || listType === 'merge') return 'set (merged by value)'
  return listType === 'atomic' ? 'atomic, replaced as a whole' : ''
}

function getVersionDetails(versions: readonly FieldVersion[] | null): readonly Definition[] {
  if (versions === null || versions.length < 2) return []
  const description = (
    <span className="wrapping-row">
      {versions.map(({ version, type, isServed }) => (
        <Chip key={version} tone={type === '' ? undefined : 'good'}>
          {type === '' ? `${version}: ${isServed ? 'absent' : 'no schema'}` : `${version}: ${type}`}
        </Chip>
      ))}
    </span>
  )
  return [{ term: 'Versions', description }]
}

function Rules({ field }: { readonly field: SchemaField }) {
  return (
    <div className="spaced-column">
      <h3 className="item-title">Validation rules</h3>
      {field.rules.map(({ rule, message }) => (
        <div key={rule}>
          <CodeBlock label="Rule">{rule}</CodeBlock>
          {message !== '' && <p className="caption-text">{message}</p>}
        </div>
      ))}
    </div>
  )
}
