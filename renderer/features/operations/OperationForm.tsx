import type { ComponentType, ReactNode } from 'react'
import type { Operation } from '#shared/ipc/index.ts'
import { ContainersForm } from './ContainersForm.tsx'
import { DeleteCollectionForm } from './DeleteCollectionForm.tsx'
import { DeleteForm } from './DeleteForm.tsx'
import { ReconcileForm, RefreshForm, SyncForm } from './DeliveryForms.tsx'
import { DrainForm } from './DrainForm.tsx'
import type { FormProps } from './form.ts'
import { KeysForm } from './KeysForm.tsx'
import { KeyValueForm } from './KeyValueForm.tsx'
import { RetireVersionForm } from './RetireVersionForm.tsx'
import { RevisionsForm } from './RevisionsForm.tsx'
import {
  BindPodForm,
  CsrDecisionForm,
  EvictForm,
  FinalizersForm,
  ScaleForm,
  TokenForm,
  TriggerCronJobForm,
} from './SmallForms.tsx'
import { TaintsForm } from './TaintsForm.tsx'

/** Renders the form for an operation type. */
export function OperationForm(props: FormProps) {
  const Form = forms[props.operation.type] as ComponentType<FormProps> | undefined
  return Form && <Form {...props} />
}

type Form<Type> = (props: FormProps & { readonly operation: { readonly type: Type } }) => ReactNode

const forms: { readonly [Type in Operation['type']]?: Form<Type> } = {
  scale: ScaleForm,
  rollBack: RevisionsForm,
  drain: DrainForm,
  labels: KeyValueForm,
  annotations: KeyValueForm,
  taints: TaintsForm,
  evict: EvictForm,
  resize: ContainersForm,
  containers: ContainersForm,
  token: TokenForm,
  approve: CsrDecisionForm,
  deny: CsrDecisionForm,
  bind: BindPodForm,
  trigger: TriggerCronJobForm,
  reconcile: ReconcileForm,
  refresh: RefreshForm,
  sync: SyncForm,
  keys: KeysForm,
  retireVersion: RetireVersionForm,
  delete: DeleteForm,
  deleteCollection: DeleteCollectionForm,
  removeFinalizers: FinalizersForm,
}
