import { Banner, Button, Consequences, Select } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { GracePeriodField, PropagationSelect } from './deletionFields.tsx'
import { bindFields, type FormProps } from './form.ts'
import styles from './Operations.module.css'

const preconditionOptions = [
  { id: 'uid', label: 'Same UID', detail: 'Fails if the object was recreated.' },
  { id: 'version', label: 'Same resourceVersion', detail: 'Fails if the object has changed.' },
  { id: 'none', label: 'None', detail: 'Deletes the object even if it was changed or recreated.' },
] as const

/** Sets the deletion options and previews the dependents that will be deleted. */
export function DeleteForm(props: FormProps<'delete'>) {
  const { request, operation, onChange } = props
  const bind = bindFields(props)
  return (
    <>
      <div className={styles.row}>
        <PropagationSelect {...props} />
        <Select
          label="Precondition"
          options={preconditionOptions}
          value={operation.preconditions}
          onChange={id => onChange({ ...operation, preconditions: id })}
        />
        <GracePeriodField {...bind.number('grace')} autoFocus unsetLabel="object default" />
      </div>
      <DependentsPreview request={request} operation={operation} />
    </>
  )
}

function DependentsPreview({ request, operation }: Pick<FormProps<'delete'>, 'request' | 'operation'>) {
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
