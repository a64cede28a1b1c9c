import { create } from 'zustand'
import type { Operation, OperationType } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'

/** A request to open the dialog for an operation on objects of one kind. */
export interface OperationDialogRequest {
  readonly type: OperationType
  readonly context: ContextId
  readonly targets: readonly ObjectRef[]
  /** The initial form values. Defaults to values derived from the first target. */
  readonly initial?: Operation
}

const store = create<{ readonly request: OperationDialogRequest | null }>()(() => ({ request: null }))

/** The request for the open dialog, or null. */
export function useOperationDialog(): OperationDialogRequest | null {
  return store(state => state.request)
}

export function openOperation(request: OperationDialogRequest): void {
  store.setState({ request })
}

export function closeOperation(): void {
  store.setState({ request: null })
}
