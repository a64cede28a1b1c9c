import { create } from 'zustand'
import type { Operation, OperationType } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'

/** A request to open the dialog for an operation on objects of one kind. */
export interface OperationQuestion {
  readonly type: OperationType
  readonly context: ContextId
  readonly targets: readonly ObjectRef[]
  /** The initial form values. Defaults to values derived from the first target. */
  readonly initial?: Operation
}

const question = create<{ readonly asked: OperationQuestion | null }>()(() => ({ asked: null }))

/** The request for the open dialog, or null. */
export function useOperationQuestion(): OperationQuestion | null {
  return question(state => state.asked)
}

export function openOperation(asked: OperationQuestion): void {
  question.setState({ asked })
}

export function closeOperation(): void {
  question.setState({ asked: null })
}
