import { visibleText } from '../../shared/kube/index.ts'
import { useCall } from '../live/index.ts'
import { Banner, Button, Consequences, Select } from '../ui/index.ts'
import type { FormProps } from './form.ts'
import { NumberField } from './NumberField.tsx'
import styles from './Operations.module.css'
import { propagations } from './propagations.ts'

const preconditions = [
  { id: 'uid', label: 'this very object', detail: 'Refused where it was made anew since.' },
  { id: 'version', label: 'unchanged', detail: 'Refused where it changed since.' },
  { id: 'none', label: 'any of this name', detail: 'Nothing is checked.' },
] as const

/** How objects are deleted, and what goes with them. */
export function DeleteForm({ asked, operation, onChange, onProblem, onSubmit }: FormProps<'delete'>) {
  return (
    <>
      <div className={styles.row}>
        <Select
          label="Dependents"
          options={propagations}
          value={operation.propagation ?? 'Background'}
          onChange={id =>
            onChange({ ...operation, propagation: propagations.find(each => each.id === id)?.id ?? null })
          }
        />
        <Select
          label="Only"
          options={preconditions}
          value={operation.preconditions}
          onChange={id =>
            onChange({ ...operation, preconditions: preconditions.find(each => each.id === id)?.id ?? 'uid' })
          }
        />
        <NumberField
          label="Grace period in seconds"
          value={operation.grace}
          least={-1}
          most={86_400}
          autoFocus
          unset="each object's own"
          onChange={grace => onChange({ ...operation, grace })}
          {...{ onProblem, onSubmit }}
        />
      </div>
      <Dependents asked={asked} operation={operation} />
    </>
  )
}

function Dependents({ asked, operation }: Pick<FormProps<'delete'>, 'asked' | 'operation'>) {
  const { value, error, again } = useCall('operations.deletionPreview', {
    context: asked.context,
    targets: asked.targets.slice(0, 1000),
    propagation: operation.propagation,
  })
  if (error !== null)
    return (
      <Banner meaning="unknown" actions={<Button onPress={again}>Try again</Button>}>
        What goes with it could not be found out. {visibleText(error.message)}
      </Banner>
    )
  if (value === null)
    return (
      <p className={styles.quiet} role="status">
        Looking for what goes with it…
      </p>
    )
  return (
    <>
      {asked.targets.length > 1000 && (
        <Banner meaning="warning">
          Only the first 1,000 objects were looked at for what goes with them.
        </Banner>
      )}
      <Consequences consequences={value.consequences} />
      {value.consequences.length === 0 && <p className={styles.quiet}>Nothing else goes with it.</p>}
    </>
  )
}
