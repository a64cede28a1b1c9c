import { useEffect, useRef } from 'react'
import { editObject } from '#renderer/components/panels/review.ts'
import type { TableSnapshot, ViewParams } from '#renderer/components/table/index.ts'
import { findContextEntry, useIsViewActive } from '#renderer/platform/live/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import { type ObjectRef, visibleText } from '#shared/kube/index.ts'
import type { OperationAction } from '../operationActions.ts'
import { offeredActions, type StreamAction, streamActions } from '../streamActions.ts'
import { yamlLabel } from './CopyMenu.tsx'
import { copyTable, describeCopyScope } from './copying.ts'
import { type ListAction, registerListActions } from './listActions.ts'
import type { YamlCopyController } from './useYamlCopy.ts'

export interface ListActionInput {
  readonly params: ViewParams
  readonly snapshot: TableSnapshot
  readonly targetRows: readonly Row[]
  readonly selected: ReadonlySet<string>
  readonly active: Row | undefined
  readonly yaml: YamlCopyController
  readonly open: (row: Row, tab?: string) => void
  readonly refOf: (row: Row) => ObjectRef
  readonly operations: readonly OperationAction[]
}

/** Registers the rows' actions with the command palette while the list is active. */
export function useListActions(input: ListActionInput): void {
  const isActive = useIsViewActive()
  const latest = useRef(input)
  latest.current = input
  useEffect(
    () => (isActive ? registerListActions(() => buildActions(latest.current)) : undefined),
    [isActive],
  )
}

function buildActions({
  params,
  snapshot,
  targetRows,
  selected,
  active,
  yaml,
  open,
  refOf,
  operations,
}: ListActionInput): readonly ListAction[] {
  const { matching } = snapshot
  if (matching === 0) return []
  const scope = describeCopyScope(selected.size, matching)
  const copyActions: readonly ListAction[] = [
    {
      title: `Copy names (${scope})`,
      aliases: ['copy', 'copy names'],
      run: () => void copyTable(params, selected, matching, 'names'),
    },
    {
      title: `Copy as CSV (${scope})`,
      aliases: ['copy', 'csv'],
      run: () => void copyTable(params, selected, matching, 'csv'),
    },
  ]
  if (targetRows.length === 0) return copyActions
  const yamlCopy: ListAction = {
    title: `Copy ${yamlLabel(targetRows, selected.size)}`,
    aliases: ['copy', 'yaml', 'copy yaml'],
    run: () => yaml.start(targetRows),
  }
  const subject = selected.size > 0 ? scope : visibleText(active?.name ?? '')
  const operationItems = operations.map(({ label, aliases, run }) => ({
    title: `${label} ${subject}`,
    aliases,
    run,
  }))
  if (active === undefined) return [...operationItems, yamlCopy, ...copyActions]
  const name = visibleText(active.name)
  return [
    ...getStreamListActions(active, refOf),
    ...operationItems,
    { title: `Open ${name}`, aliases: ['open'], run: () => open(active) },
    {
      title: `Edit ${name}`,
      aliases: ['edit', 'yaml'],
      run: () => editObject(active.context, refOf(active)),
    },
    { title: `Show YAML of ${name}`, aliases: ['yaml', 'open yaml'], run: () => open(active, 'yaml') },
    { title: `Show related objects of ${name}`, aliases: ['tree', 'map'], run: () => open(active, 'tree') },
    { title: `Show history of ${name}`, aliases: ['history'], run: () => open(active, 'history') },
    yamlCopy,
    ...copyActions,
  ]
}

function getStreamListActions(row: Row, refOf: (row: Row) => ObjectRef): readonly ListAction[] {
  return getRowStreamActions(row, refOf).map(({ title, aliases, run }) => ({
    title: visibleText(title),
    aliases,
    run,
  }))
}

/** Returns the container actions, such as logs and shell, that are available for a row. */
export function getRowStreamActions(row: Row, refOf: (row: Row) => ObjectRef): readonly StreamAction[] {
  return offeredActions(getAllStreamActions(row, refOf), findContextEntry(row.context))
}

/** Runs the edit or container action bound to a command. */
export function runRowKey(command: string, row: Row | undefined, refOf: (row: Row) => ObjectRef): void {
  if (row === undefined) return
  if (command === 'edit') editObject(row.context, refOf(row))
  else
    getAllStreamActions(row, refOf)
      .find(({ action }) => action === command)
      ?.run()
}

function getAllStreamActions(row: Row, refOf: (row: Row) => ObjectRef): readonly StreamAction[] {
  return streamActions(row.context, refOf(row), findContextEntry(row.context))
}
