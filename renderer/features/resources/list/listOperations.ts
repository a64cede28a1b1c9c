import { openOperation } from '#renderer/components/panels/operationDialog.ts'
import { getWriteDisabledReason } from '#renderer/components/panels/writeAccess.ts'
import type { TableSnapshot } from '#renderer/components/table/index.ts'
import { announce } from '#renderer/components/ui/index.ts'
import { findContextEntry } from '#renderer/platform/live/index.ts'
import type { Operation, Row } from '#shared/ipc/index.ts'
import type { OperationAction } from '../operationActions.ts'
import type { ListModel } from './listModel.ts'
import { getRowOperations } from './rowOperations.ts'

export interface ListOperationInput
  extends Pick<ListModel, 'context' | 'kind' | 'query' | 'targetRows' | 'refOf'> {
  readonly snapshot: Pick<TableSnapshot, 'rows' | 'columns'>
}

/** Returns the operations for the target rows, plus "Delete matching". */
export function getListOperations(
  list: ListOperationInput,
  selectedCount: number,
): readonly OperationAction[] {
  const { kind, snapshot, targetRows, refOf } = list
  return [
    ...getRowOperations(targetRows, selectedCount, kind, refOf, snapshot.columns),
    ...getDeleteCollectionActions(list, targetRows[0] ?? snapshot.rows[0]),
  ]
}

/**
 * Returns no action if the list is empty or spans several contexts, or the kind lacks deletecollection.
 * @param row any row; its namespace is the default if the list spans several namespaces
 */
function getDeleteCollectionActions(
  { context, kind, query, refOf }: ListOperationInput,
  row: Row | undefined,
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
