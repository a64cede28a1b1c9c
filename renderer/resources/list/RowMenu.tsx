import { useRef, useState } from 'react'
import type { Row } from '../../../shared/ipc/index.ts'
import { resourceInfo } from '../../../shared/kinds/index.ts'
import type { ObjectRef } from '../../../shared/kube/index.ts'
import { counted } from '../../../shared/words/index.ts'
import { editObject } from '../../panels/index.ts'
import type { Cursor, MenuAsked } from '../../table/index.ts'
import { copyText, type MenuEntry, PointMenu, useLater } from '../../ui/index.ts'
import { operationEntries } from '../OperationButtons.tsx'
import type { OperationAction } from '../operationActions.ts'
import { usePermissions } from '../permissions.ts'
import { streamActionsOfRow } from './useListActions.ts'

export interface RowDeeds {
  readonly operationsOf: (marked: Pick<Cursor, 'row' | 'selected'>) => readonly OperationAction[]
  readonly refOf: (row: Row) => ObjectRef
  readonly open: (row: Row, tab?: string) => void
}

interface RowMenuProps extends MenuAsked, RowDeeds {
  /** Actions that do not apply to the row in its current state. */
  readonly inapplicable: ReadonlySet<string>
  readonly onClose: () => void
}

/** A Pod has many actions. These are behind More. */
const rarePodActions = new Set(['attach', 'debug', 'files', 'resize', 'containers', 'labels', 'annotations'])

/** The context menu of a row, or of all selected rows. */
export function RowMenu({
  at,
  row,
  selected,
  inapplicable,
  operationsOf,
  refOf,
  open,
  onClose,
}: RowMenuProps) {
  const [isExpanded, setIsExpanded] = useState(false)
  const staysOpen = useRef(false)
  const ref = refOf(row)
  const isOfRow = [...selected].every(key => key === row.key)
  const what = isOfRow ? row.name : counted(selected.size, 'selected row')
  const edit = { id: 'edit', label: 'Edit', keys: 'e', run: () => editObject(row.context, ref) } as const
  const direct = isOfRow
    ? [edit, ...streamActionsOfRow(row, refOf)].filter(({ id }) => !inapplicable.has(id))
    : []
  const operations = operationsOf({ row, selected })
  const { allows, isLoading } = usePermissions(row.context, ref, [...direct, ...operations])
  // Wait briefly for the access reviews, so that entries do not move under the pointer.
  const isOverdue = useLater(150)
  if (isLoading && !isOverdue) return null
  const entries: readonly MenuEntry[] = [
    ...(isOfRow
      ? [
          { id: 'open', label: 'Open', keys: '↵', run: () => open(row) },
          { id: 'yaml', label: 'YAML', keys: 'y', run: () => open(row, 'yaml') },
          { id: 'name', label: 'Copy name', run: () => void copyText(row.name, 'the name') },
        ]
      : [{ id: 'what', label: what, isDisabled: true, run: onClose }]),
    ...direct.filter(allows),
    ...operationEntries(operations.filter(allows)),
  ]
  const isFolded = isOfRow && !isExpanded && resourceInfo(ref.resource)?.kind === 'Pod'
  const shown = isFolded ? entries.filter(({ id }) => !rarePodActions.has(id)) : entries
  const expand = () => {
    staysOpen.current = true
    setIsExpanded(true)
  }
  const close = () => {
    if (!staysOpen.current) onClose()
    staysOpen.current = false
  }
  return (
    <PointMenu
      key={String(isExpanded)}
      label={`Actions for ${what}`}
      at={at}
      entries={
        shown.length < entries.length ? [...shown, { id: 'more', label: 'More…', run: expand }] : shown
      }
      onClose={close}
    />
  )
}
