import type { ReactNode } from 'react'
import type { Cursor, RowMenuRequest } from '#renderer/components/table/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { ObjectMenu } from '../ObjectMenu.tsx'
import type { OperationAction } from '../operationActions.ts'

export interface RowActions {
  readonly getOperations: (cursor: Pick<Cursor, 'row' | 'selected'>) => readonly OperationAction[]
  readonly refOf: (row: Row) => ObjectRef
  readonly open: (row: Row, tab?: string) => void
}

interface RowMenuProps extends RowMenuRequest, Omit<RowActions, 'open'> {
  /** Actions that do not apply to the row in its current state. */
  readonly inapplicable: ReadonlySet<string>
  readonly onClose: () => void
}

/** The context menu of a row, or of all selected rows. */
export function RowMenu({ row, selected, getOperations, refOf, ...rest }: RowMenuProps): ReactNode {
  const isSingle = [...selected].every(key => key === row.key)
  return (
    <ObjectMenu
      {...rest}
      context={row.context}
      objectRef={refOf(row)}
      selectionLabel={isSingle ? undefined : pluralize(selected.size, 'selected row')}
      operations={getOperations({ row, selected })}
    />
  )
}
