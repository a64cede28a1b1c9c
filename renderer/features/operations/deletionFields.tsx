import { Select } from '#renderer/components/ui/index.ts'
import type { FormProps } from './form.ts'
import { NumberField, type NumberFieldProps } from './NumberField.tsx'

const propagationPolicies = [
  { id: 'Background', label: 'Background', detail: 'Deletes the owner first, then its dependents.' },
  { id: 'Foreground', label: 'Foreground', detail: 'Deletes the dependents first, then the owner.' },
  { id: 'Orphan', label: 'Orphan', detail: 'Keeps the dependents and removes their owner reference.' },
] as const

export function PropagationSelect({ operation, onChange }: FormProps<'delete' | 'deleteCollection'>) {
  return (
    <Select
      label="Propagation policy"
      options={propagationPolicies}
      value={operation.propagation ?? 'Background'}
      onChange={propagation => onChange({ ...operation, propagation })}
    />
  )
}

/** As in kubectl, -1 means the object's default grace period. */
export function GracePeriodField(props: Omit<NumberFieldProps, 'label' | 'min' | 'max'>) {
  return <NumberField label="Grace period (seconds)" min={-1} max={86_400} {...props} />
}
