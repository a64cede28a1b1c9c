import { editObject } from '#renderer/components/panels/review.ts'
import { findContextEntry } from '#renderer/platform/live/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import { escapeHidden, type ObjectRef } from '#shared/kube/index.ts'
import { filterAvailableActions, getStreamActions, type StreamAction } from '../streamActions.ts'
import { getYamlCopyLabel } from './CopyMenu.tsx'
import { copyTable, describeCopyScope } from './copying.ts'
import type { ListModel } from './listModel.ts'
import { usePaletteActions, type ViewAction } from './viewActions.ts'

/** Registers the rows' actions with the command palette while the list is active. */
export function useListActions(list: ListModel): void {
  usePaletteActions(() => buildActions(list))
}

function buildActions(list: ListModel): readonly ViewAction[] {
  const { params, snapshot, targetRows, selected, activeRow, yamlCopy, open, refOf, operations } = list
  const { matchCount } = snapshot
  if (matchCount === 0) return []
  const scope = describeCopyScope(selected.size, matchCount)
  const copyAs = (format: 'names' | 'csv') => () => void copyTable(params, selected, matchCount, format)
  const copyActions: readonly ViewAction[] = [
    { title: `Copy names (${scope})`, aliases: ['copy', 'copy names'], run: copyAs('names') },
    { title: `Copy as CSV (${scope})`, aliases: ['copy', 'csv'], run: copyAs('csv') },
  ]
  if (targetRows.length === 0) return copyActions
  const copyYaml: ViewAction = {
    title: `Copy ${getYamlCopyLabel(targetRows, selected.size)}`,
    aliases: ['copy', 'yaml', 'copy yaml'],
    run: () => yamlCopy.start(targetRows),
  }
  const targetLabel = selected.size > 0 ? scope : escapeHidden(activeRow?.name ?? '')
  const operationItems = operations.map(({ label, aliases, run }) => ({
    title: `${label} ${targetLabel}`,
    aliases,
    run,
  }))
  if (activeRow === undefined) return [...operationItems, copyYaml, ...copyActions]
  const name = escapeHidden(activeRow.name)
  return [
    ...getRowStreamActions(activeRow, refOf),
    ...operationItems,
    { title: `Open ${name}`, aliases: ['open'], run: () => open(activeRow) },
    {
      title: `Edit ${name}`,
      aliases: ['edit', 'yaml'],
      run: () => editObject(activeRow.context, refOf(activeRow)),
    },
    { title: `Show YAML of ${name}`, aliases: ['yaml', 'open yaml'], run: () => open(activeRow, 'yaml') },
    {
      title: `Show related objects of ${name}`,
      aliases: ['tree', 'map'],
      run: () => open(activeRow, 'tree'),
    },
    { title: `Show history of ${name}`, aliases: ['history'], run: () => open(activeRow, 'history') },
    copyYaml,
    ...copyActions,
  ]
}

/** Returns the stream actions, such as logs and shell, that are available for a row. */
export function getRowStreamActions(row: Row, refOf: (row: Row) => ObjectRef): readonly StreamAction[] {
  return filterAvailableActions(getAllStreamActions(row, refOf), findContextEntry(row.context))
}

/** Runs the edit or stream action bound to a command. */
export function runRowCommand(command: string, row: Row | undefined, refOf: (row: Row) => ObjectRef): void {
  if (row === undefined) return
  if (command === 'edit') editObject(row.context, refOf(row))
  else
    getAllStreamActions(row, refOf)
      .find(({ action }) => action === command)
      ?.run()
}

function getAllStreamActions(row: Row, refOf: (row: Row) => ObjectRef): readonly StreamAction[] {
  return getStreamActions(row.context, refOf(row), findContextEntry(row.context))
}
