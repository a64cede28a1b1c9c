import { Checkbox, TextField } from '#renderer/components/ui/index.ts'
import { GracePeriodField } from './deletionFields.tsx'
import { bindFields, type FormProps } from './form.ts'
import { NumberField } from './NumberField.tsx'
import styles from './Operations.module.css'

/** Sets the drain options. The review lists the affected Pods. */
export function DrainForm(props: FormProps<'drain'>) {
  const { operation, onChange } = props
  const bind = bindFields(props)
  return (
    <>
      <p className="hint-text">
        Draining cordons the node and evicts its Pods, respecting PodDisruptionBudgets. DaemonSet Pods are
        skipped. The next step lists the affected Pods.
      </p>
      <Checkbox
        isChecked={operation.deleteEmptyDir}
        onChange={deleteEmptyDir => onChange({ ...operation, deleteEmptyDir })}
        description="Evicts Pods that use emptyDir volumes. Their data is lost."
      >
        Delete emptyDir data
      </Checkbox>
      <Checkbox
        isChecked={operation.deleteUnmanaged}
        onChange={deleteUnmanaged => onChange({ ...operation, deleteUnmanaged })}
        description="Pods without a controller are not recreated after eviction."
      >
        Evict Pods without a controller
      </Checkbox>
      <div className={styles.row}>
        <GracePeriodField {...bind.number('grace')} unsetLabel="Pod default" autoFocus />
        <NumberField
          label="Timeout (seconds)"
          {...bind.number('timeout')}
          min={0}
          max={86_400}
          unsetLabel="no limit"
        />
      </div>
      <TextField
        label="Pod selector"
        {...bind.text('podSelector')}
        isMono
        description="Evict only Pods that match this label selector. Leave empty for all Pods."
      />
    </>
  )
}
