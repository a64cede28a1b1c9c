import { createElement, useEffect, useMemo, useState } from 'react'
import { announce } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { type AppErrorBody, errorBody } from '#shared/errors/index.ts'
import type { SchemaField, SchemaFieldDetails } from '#shared/ipc/index.ts'
import { FieldSummary } from './FieldSummary.tsx'
import { parseFieldKey, toFieldKey } from './fieldKey.ts'
import type { ContextKindRef } from './kindRef.ts'
import type { TreeRow } from './Tree.tsx'

/** The key of the kind itself. */
export const rootKey = toFieldKey([])

export interface FieldTree {
  readonly rows: readonly TreeRow[]
  readonly error: AppErrorBody | null
  toggle(id: string): void
}

/** Loads fields lazily as they are expanded. The selected field's ancestors start expanded. */
export function useFieldTree(
  { context, group, version, kind }: ContextKindRef,
  selectedKey: string,
): FieldTree {
  const [fieldsByKey, setFieldsByKey] = useState<ReadonlyMap<string, SchemaFieldDetails>>(new Map())
  const [expanded, setExpanded] = useState<ReadonlySet<string>>(
    () => new Set([rootKey, ...getAncestorKeys(selectedKey)]),
  )
  const [error, setError] = useState<AppErrorBody | null>(null)
  const pendingKeys = [...expanded].filter(key => !fieldsByKey.has(key)).join('\n')
  useEffect(() => {
    if (pendingKeys === '') return
    const controller = new AbortController()
    const requests = pendingKeys.split('\n').map(async key => {
      const path = [...parseFieldKey(key)]
      const value = await engine.call(
        'explorer.fields',
        { context, group, version, kind, path },
        controller.signal,
      )
      return [key, value] as const
    })
    Promise.allSettled(requests).then(settled => {
      if (controller.signal.aborted) return
      const succeeded = settled.flatMap(result => (result.status === 'fulfilled' ? [result.value] : []))
      const failure = settled.find(result => result.status === 'rejected')
      setFieldsByKey(previous => new Map([...previous, ...succeeded]))
      if (failure === undefined) return
      // Collapse fields that failed to load, so that they are not requested repeatedly.
      const failedKeys = new Set(pendingKeys.split('\n')).difference(new Map(succeeded))
      setExpanded(previous => previous.difference(failedKeys))
      if (pendingKeys.split('\n').includes(rootKey)) setError(errorBody(failure.reason))
      else announce(errorBody(failure.reason).message)
    })
    return () => controller.abort()
  }, [context, group, version, kind, pendingKeys])
  const rows = useMemo(
    () => buildRows(fieldsByKey, expanded, selectedKey),
    [fieldsByKey, expanded, selectedKey],
  )
  const toggle = (id: string) => setExpanded(previous => previous.symmetricDifference(new Set([id])))
  return { rows, error, toggle }
}

/** Skips list items (`[]`) and map values (`{}`), which have no rows of their own. */
function getAncestorKeys(selectedKey: string): readonly string[] {
  const path = parseFieldKey(selectedKey)
  return path
    .map((_segment, index) => toFieldKey(path.slice(0, index)))
    .filter(key => !/(?:^|\.)(?:\[\]|\{\})$/.test(key))
}

function buildRows(
  fieldsByKey: ReadonlyMap<string, SchemaFieldDetails>,
  expanded: ReadonlySet<string>,
  selectedKey: string,
): readonly TreeRow[] {
  const root = fieldsByKey.get(rootKey)
  if (root === undefined) return []
  const rows: TreeRow[] = []
  const add = (field: SchemaField, level: number): void => {
    const id = toFieldKey(field.path)
    const isExpanded = expanded.has(id)
    const isSelected = id === (selectedKey || rootKey)
    const content = createElement(FieldSummary, { field })
    rows.push({ id, level, isSelected, content, ...(field.hasFields ? { isExpanded } : {}) })
    if (!isExpanded) return
    for (const child of fieldsByKey.get(id)?.fields ?? []) add(child, level + 1)
  }
  for (const field of root.fields) add(field, 1)
  return rows
}
