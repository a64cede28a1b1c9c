import { create } from 'zustand'
import type { Consequence, Operation, OperationType } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'

/** A request to open the dialog for an operation on objects of one kind. */
export interface OperationDialogRequest {
  readonly type: OperationType
  readonly context: ContextId
  readonly targets: readonly ObjectRef[]
  /** The initial form values. Defaults to values derived from the first target. */
  readonly initial?: Operation
  /** Shown in the review. */
  readonly cautions?: readonly Consequence[]
}

/** The request for the open dialog, or null. */
export const useOperationDialog = create<OperationDialogRequest | null>()(() => null)

export function openOperation(request: OperationDialogRequest): void {
  useOperationDialog.setState(request, true)
}

export function closeOperation(): void {
  useOperationDialog.setState(null, true)
}
