import type { ReactNode } from 'react'
import { Checkbox } from '#renderer/components/ui/index.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { type FluxReference, getFluxSource } from '#shared/kinds/index.ts'
import { guessResourceName, type ObjectRef } from '#shared/kube/index.ts'
import type { FormProps } from './form.ts'

function toSourceRef({ kind, namespace, name }: FluxReference): ObjectRef {
  return {
    resource: { group: 'source.toolkit.fluxcd.io', version: 'v1', resource: guessResourceName(kind) },
    namespace,
    name,
  }
}

export function ReconcileForm({
  request: { context },
  object,
  operation,
  onChange,
}: FormProps<'reconcile'>): ReactNode {
  const source = getFluxSource(object)
  const denial = useCall(
    'operations.denial',
    source && { context, type: 'reconcile', targets: [toSourceRef(source)] },
  ).value
  if (source !== null && denial !== null && !operation.withSource)
    return (
      <p className="hint-text">{`Flux uses the revision that it last fetched. You do not have permission to fetch ${source.kind} ${source.namespace}/${source.name}, so a new commit arrives at its next interval.`}</p>
    )
  if (object !== null && source === null)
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
