import { useEffect, useRef } from 'react'
import { editObject } from '#renderer/components/panels/review.ts'
import type { TableSnapshot, ViewParams } from '#renderer/components/table/index.ts'
import { currentContexts, useIsViewActive } from '#renderer/platform/live/index.ts'
import type { ContextEntry, Row } from '#shared/ipc/index.ts'
import { type ObjectRef, visibleText } from '#shared/kube/index.ts'
import type { OperationAction } from '../operationActions.ts'
import { offeredActions, type StreamAction, streamActions } from '../streamActions.ts'
import { yamlLabel } from './CopyMenu.tsx'
import { copyTable, countedRows } from './copying.ts'
import { type ListAction, offerListActions } from './listActions.ts'
import type { YamlCopying } from './useYamlCopy.ts'

export interface ListRowsInFront {
  readonly params: ViewParams
  readonly snapshot: TableSnapshot
  readonly chosen: readonly Row[]
  readonly selected: ReadonlySet<string>
  readonly active: Row | undefined
  readonly yaml: YamlCopying
  readonly open: (row: Row, tab?: string) => void
  readonly refOf: (row: Row) => ObjectRef
  readonly operations: readonly OperationAction[]
}

/** Registers the rows' actions with the command palette while the list is active. */
export function useListActions(rows: ListRowsInFront): void {
  const isActive = useIsViewActive()
  const latest = useRef(rows)
  latest.current = rows
  useEffect(() => (isActive ? offerListActions(() => actionsOf(latest.current)) : undefined), [isActive])
}

function actionsOf({
  params,
  snapshot,
  chosen,
  selected,
  active,
  yaml,
  open,
  refOf,
  operations,
}: ListRowsInFront): readonly ListAction[] {
  const { matching } = snapshot
  if (matching === 0) return []
  const many = countedRows(selected.size, matching)
  const copies: readonly ListAction[] = [
    {
      title: `Copy names (${many})`,
      aliases: ['copy', 'copy names'],
      run: () => void copyTable(params, selected, matching, 'names'),
    },
    {
      title: `Copy as CSV (${many})`,
      aliases: ['copy', 'csv'],
      run: () => void copyTable(params, selected, matching, 'csv'),
    },
  ]
  if (chosen.length === 0) return copies
  const yamlCopy: ListAction = {
    title: `Copy ${yamlLabel(chosen, selected.size)}`,
    aliases: ['copy', 'yaml', 'copy yaml'],
    run: () => yaml.start(chosen),
  }
  const what = selected.size > 0 ? many : visibleText(active?.name ?? '')
  const changes = operations.map(({ label, aliases, run }) => ({ title: `${label} ${what}`, aliases, run }))
  if (active === undefined) return [...changes, yamlCopy, ...copies]
  const name = visibleText(active.name)
  return [
    ...offered(active, refOf),
    ...changes,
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
    ...copies,
  ]
}

function offered(row: Row, refOf: (row: Row) => ObjectRef): readonly ListAction[] {
  return streamActionsOfRow(row, refOf).map(({ title, aliases, run }) => ({
    title: visibleText(title),
    aliases,
    run,
  }))
}

/** Returns the container actions, such as logs and shell, that are available for a row. */
export function streamActionsOfRow(row: Row, refOf: (row: Row) => ObjectRef): readonly StreamAction[] {
  return offeredActions(actionsOfRow(row, refOf), entryOf(row))
}

/** Runs the edit or container action bound to a command. */
export function runRowKey(command: string, row: Row | undefined, refOf: (row: Row) => ObjectRef): void {
  if (row === undefined) return
  if (command === 'edit') editObject(row.context, refOf(row))
  else
    actionsOfRow(row, refOf)
      .find(({ action }) => action === command)
      ?.run()
}

function actionsOfRow(row: Row, refOf: (row: Row) => ObjectRef): readonly StreamAction[] {
  return streamActions(row.context, refOf(row), entryOf(row))
}

function entryOf({ context }: Row): ContextEntry | null {
  return currentContexts().find(({ id }) => id === context) ?? null
}
