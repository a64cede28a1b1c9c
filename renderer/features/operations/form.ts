import type { OperationDialogRequest } from '#renderer/components/panels/operationDialog.ts'
import type { Operation } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'

/** Props shared by all operation forms. */
export interface FormProps<Type extends Operation['type'] = Operation['type']> {
  readonly request: OperationDialogRequest
  /** The current state of the first target, or null if it could not be loaded. */
  readonly object: KubeObject | null
  readonly operation: Extract<Operation, { readonly type: Type }>
  readonly onChange: (operation: Operation) => void
  /** Reports a field's validation error, or null to clear it. */
  readonly onFieldError: (field: string, error: string | null) => void
  readonly onSubmit: () => void
}

/** Binds inputs to the operation's fields, e.g. `<TextField {...bind.text('node')} />`. */
export function bindFields<Type extends Operation['type']>(props: FormProps<Type>) {
  const { operation, onChange, onFieldError, onSubmit } = props
  type Field = keyof typeof operation
  const text = <F extends Field>(field: F, normalize = (value: (typeof operation)[F]) => value) => ({
    value: operation[field],
    onChange: (value: (typeof operation)[F]) => onChange({ ...operation, [field]: normalize(value) }),
    onSubmit,
  })
  return { text, number: <F extends Field>(field: F) => ({ ...text(field), onFieldError }) }
}

export const trim = (text: string): string => text.trim()
