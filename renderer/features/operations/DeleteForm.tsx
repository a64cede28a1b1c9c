import { Banner, Button, Consequences, Select } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import type { FormProps } from './form.ts'
import { NumberField } from './NumberField.tsx'
import styles from './Operations.module.css'
import { propagations } from './propagations.ts'

const preconditions = [
  { id: 'uid', label: 'Same UID', detail: 'Fails if the object was recreated.' },
  { id: 'version', label: 'Same resourceVersion', detail: 'Fails if the object has changed.' },
  { id: 'none', label: 'None', detail: 'Deletes the object even if it was changed or recreated.' },
] as const

/** Sets the deletion options and previews the dependents that will be deleted. */
export function DeleteForm({ request, operation, onChange, onProblem, onSubmit }: FormProps<'delete'>) {
  return (
    <>
      <div className={styles.row}>
        <Select
          label="Propagation policy"
          options={propagations}
          value={operation.propagation ?? 'Background'}
          onChange={id =>
            onChange({ ...operation, propagation: propagations.find(option => option.id === id)?.id ?? null })
          }
        />
        <Select
          label="Precondition"
          options={preconditions}
          value={operation.preconditions}
          onChange={id =>
            onChange({
              ...operation,
              preconditions: preconditions.find(option => option.id === id)?.id ?? 'uid',
            })
          }
        />
        <NumberField
          label="Grace period (seconds)"
          value={operation.grace}
          min={-1}
          max={86_400}
          autoFocus
          unsetLabel="object default"
          onChange={grace => onChange({ ...operation, grace })}
          {...{ onProblem, onSubmit }}
        />
      </div>
      <Dependents request={request} operation={operation} />
    </>
  )
}

function Dependents({ request, operation }: Pick<FormProps<'delete'>, 'request' | 'operation'>) {
  const { value, error, refetch } = useCall('operations.deletionPreview', {
    context: request.context,
    targets: request.targets.slice(0, 1000),
    propagation: operation.propagation,
  })
  if (error !== null)
    return (
      <Banner tone="unknown" actions={<Button onPress={refetch}>Retry</Button>}>
        Could not check dependents. {error.message}
      </Banner>
    )
  if (value === null)
    return (
      <p className="hint-text" role="status">
        Checking dependents…
      </p>
    )
  return (
    <>
      {request.targets.length > 1000 && (
        <Banner tone="warning">
          Gatehouse checked only the first 1,000 selected objects for dependents.
        </Banner>
      )}
      <Consequences consequences={value.consequences} />
      {value.consequences.length === 0 && <p className="hint-text">No other objects will be deleted.</p>}
    </>
  )
}
