import { openOperation } from '#renderer/components/panels/operationDialog.ts'
import type { TableSnapshot } from '#renderer/components/table/index.ts'
import { announce } from '#renderer/components/ui/index.ts'
import { findContextEntry } from '#renderer/platform/live/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import type { Operation, Row } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef, ResourceInfo } from '#shared/kube/index.ts'
import { getWriteDisabledReason, type OperationAction } from '../operationActions.ts'
import { getRowOperations } from './rowOperations.ts'

export interface ListOperationInput {
  readonly context: ContextId
  readonly kind: ResourceInfo | null
  readonly query: ListQuery
  readonly snapshot: Pick<TableSnapshot, 'rows' | 'columns'>
  readonly targetRows: readonly Row[]
  readonly refOf: (row: Row) => ObjectRef
}

/** Returns the operations for the target rows, plus "Delete matching". */
export function getListOperations(
  { context, kind, query, snapshot, targetRows, refOf }: ListOperationInput,
  selectedCount: number,
): readonly OperationAction[] {
  return [
    ...getRowOperations(targetRows, selectedCount, kind, refOf, snapshot.columns),
    ...getDeleteCollectionActions(context, kind, query, targetRows[0] ?? snapshot.rows[0], refOf),
  ]
}

/**
 * Returns no action if the list is empty or spans several contexts, or the kind lacks deletecollection.
 * @param row any row; its namespace is the default if the list spans several namespaces
 */
function getDeleteCollectionActions(
  context: ContextId,
  kind: ResourceInfo | null,
  query: ListQuery,
  row: Row | undefined,
  refOf: (row: Row) => ObjectRef,
): readonly OperationAction[] {
  if (row === undefined || query.merged.length > 0 || kind?.verbs.includes('deletecollection') !== true)
    return []
  const disabledReason = getWriteDisabledReason(findContextEntry(context))
  const target = refOf(row)
  const [firstNamespace, ...others] = query.namespaces
  const initialValues: Operation = {
    type: 'deleteCollection',
    namespace: !kind.namespaced
      ? ''
      : firstNamespace !== undefined && others.length === 0
        ? firstNamespace
        : target.namespace,
    labelSelector: query.labelSelector,
    fieldSelector: query.fieldSelector,
    propagation: 'Background',
    grace: -1, // Use each object's own grace period.
  }
  const open = () =>
    openOperation({ type: initialValues.type, context, targets: [target], initial: initialValues })
  return [
    {
      id: initialValues.type,
      label: 'Delete matching…',
      aliases: ['delete collection', 'delete all'],
      disabledReason,
      run: () => (disabledReason === null ? open() : announce(disabledReason)),
    },
  ]
}
