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
  readonly onProblem: (field: string, problem: string | null) => void
  readonly onSubmit: () => void
}
