import type { ReactNode } from 'react'
import { Checkbox } from '#renderer/components/ui/index.ts'
import { getFluxSource } from '#shared/kinds/index.ts'
import type { FormProps } from './form.ts'

export function ReconcileForm({ object, operation, onChange }: FormProps<'reconcile'>): ReactNode {
  if (object !== null && getFluxSource(object) === null)
    return <p className="hint-text">Flux fetches the source now, instead of at its next interval.</p>
  return (
    <Checkbox
      isChecked={operation.withSource}
      onChange={withSource => onChange({ ...operation, withSource })}
      description="Select this after a commit. Otherwise, Flux uses the revision that it last fetched."
    >
      Fetch the source first
    </Checkbox>
  )
}

export function RefreshForm({ operation, onChange }: FormProps<'refresh'>): ReactNode {
  return (
    <Checkbox
      isChecked={operation.isHard}
      onChange={isHard => onChange({ ...operation, isHard })}
      description="Also discards the manifests that Argo CD has cached."
    >
      Hard refresh
    </Checkbox>
  )
}

export function SyncForm({ operation, onChange }: FormProps<'sync'>): ReactNode {
  return (
    <Checkbox
      isChecked={operation.prune}
      onChange={prune => onChange({ ...operation, prune })}
      description="Deletes the objects that were removed from the source. The review lists them."
    >
      Prune
    </Checkbox>
  )
}
