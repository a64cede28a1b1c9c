import type { ComponentType, ReactNode } from 'react'
import type { Operation } from '#shared/ipc/index.ts'
import { ContainersForm } from './ContainersForm.tsx'
import { DeleteCollectionForm } from './DeleteCollectionForm.tsx'
import { DeleteForm } from './DeleteForm.tsx'
import { DrainForm } from './DrainForm.tsx'
import type { FormProps } from './form.ts'
import { KeysForm } from './KeysForm.tsx'
import { PairsForm } from './PairsForm.tsx'
import { RevisionsForm } from './RevisionsForm.tsx'
import {
  BindForm,
  DecisionForm,
  EvictForm,
  FinalizersForm,
  ScaleForm,
  TokenForm,
  TriggerForm,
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
  labels: PairsForm,
  annotations: PairsForm,
  taints: TaintsForm,
  evict: EvictForm,
  resize: ContainersForm,
  containers: ContainersForm,
  token: TokenForm,
  approve: DecisionForm,
  deny: DecisionForm,
  bind: BindForm,
  trigger: TriggerForm,
  keys: KeysForm,
  delete: DeleteForm,
  deleteCollection: DeleteCollectionForm,
  removeFinalizers: FinalizersForm,
}
