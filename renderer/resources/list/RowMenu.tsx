import type { Row } from '../../../shared/ipc/index.ts'
import type { ObjectRef } from '../../../shared/kube/index.ts'
import { counted } from '../../../shared/words/index.ts'
import { editObject } from '../../panels/index.ts'
import type { Cursor, MenuAsked } from '../../table/index.ts'
import { PointMenu } from '../../ui/index.ts'
import { operationEntries } from '../OperationButtons.tsx'
import type { OperationAction } from '../operationActions.ts'
import { streamActionsOfRow } from './useListActions.ts'

export interface RowDeeds {
  readonly operationsOf: (marked: Pick<Cursor, 'row' | 'selected'>) => readonly OperationAction[]
  readonly refOf: (row: Row) => ObjectRef
  readonly open: (row: Row, tab?: string) => void
}

interface RowMenuProps extends MenuAsked, RowDeeds {
  readonly onClose: () => void
}

/** What can be done with a row, or with all that are selected. */
export function RowMenu({ at, row, selected, operationsOf, refOf, open, onClose }: RowMenuProps) {
  const isOfRow = [...selected].every(key => key === row.key)
  const what = isOfRow ? row.name : counted(selected.size, 'selected row')
  const first = isOfRow
    ? [
        { id: 'open', label: 'Open', keys: '↵', run: () => open(row) },
        { id: 'edit', label: 'Edit', keys: 'e', run: () => editObject(row.context, refOf(row)) },
        ...streamActionsOfRow(row, refOf),
      ]
    : [{ id: 'what', label: what, isDisabled: true, run: onClose }]
  return (
    <PointMenu
      label={`Actions for ${what}`}
      at={at}
      entries={[...first, ...operationEntries(operationsOf({ row, selected }))]}
      onClose={onClose}
    />
  )
}
