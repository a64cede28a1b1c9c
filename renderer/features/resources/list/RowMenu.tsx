import type { ReactNode } from 'react'
import type { Cursor, MenuAsked } from '#renderer/components/table/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { ObjectMenu } from '../ObjectMenu.tsx'
import type { OperationAction } from '../operationActions.ts'

export interface RowDeeds {
  readonly operationsOf: (marked: Pick<Cursor, 'row' | 'selected'>) => readonly OperationAction[]
  readonly refOf: (row: Row) => ObjectRef
  readonly open: (row: Row, tab?: string) => void
}

interface RowMenuProps extends MenuAsked, Omit<RowDeeds, 'open'> {
  /** Actions that do not apply to the row in its current state. */
  readonly inapplicable: ReadonlySet<string>
  readonly onClose: () => void
}

/** The context menu of a row, or of all selected rows. */
export function RowMenu({ row, selected, operationsOf, refOf, ...rest }: RowMenuProps): ReactNode {
  const isSingle = [...selected].every(key => key === row.key)
  return (
    <ObjectMenu
      {...rest}
      context={row.context}
      objectRef={refOf(row)}
      selection={isSingle ? undefined : counted(selected.size, 'selected row')}
      operations={operationsOf({ row, selected })}
    />
  )
}
