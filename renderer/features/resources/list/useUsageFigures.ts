import { useEffect, useRef, useState } from 'react'
import { useIsLooked } from '#renderer/components/charts/useLooked.ts'
import type { ShownColumn } from '#renderer/components/table/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import type { Column, MetricsState } from '#shared/ipc/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { type FiguredKind, UsageFigures } from './usageFigures.ts'

export interface ListUsage {
  /** Null if the kind has no usage metrics or the view is hidden. */
  readonly figures: UsageFigures | null
  /** True once any metrics have loaded. */
  readonly hasFigures: boolean
  /** The metrics state of each context. */
  readonly metrics: readonly MetricsState[]
}

/** The usage columns offered in the column chooser. */
export const figureColumns: readonly Column[] = [
  { name: 'CPU', description: 'CPU usage, relative to the limit or request', type: 'number', priority: 0 },
  {
    name: 'Memory',
    description: 'Memory usage, relative to the limit or request',
    type: 'number',
    priority: 0,
  },
]

/** Loads CPU and memory usage for Pod and Node lists while the view is visible. */
export function useUsageFigures(
  contexts: readonly ContextId[],
  { group, resource }: Resource,
  namespaces: readonly string[],
): ListUsage {
  const kind: FiguredKind | null =
    group === '' && (resource === 'pods' || resource === 'nodes') ? resource : null
  const isLooked = useIsLooked()
  const isActive = useIsViewActive()
  const key = kind !== null && isLooked ? JSON.stringify([contexts, kind, namespaces]) : null
  const [open, setOpen] = useState<{ readonly key: string; readonly figures: UsageFigures } | null>(null)
  const [metrics, setMetrics] = useState<readonly MetricsState[]>([])
  const target = useRef({ contexts, namespaces })
  target.current = { contexts, namespaces }
  useEffect(() => {
    if (key === null || kind === null) return
    const figures = new UsageFigures({ ...target.current, kind }, setMetrics)
    setOpen({ key, figures })
    return () => {
      figures.close()
      setOpen(null)
    }
  }, [key, kind])
  const figures = open?.key === key ? open.figures : null
  useEffect(() => figures?.setBackground(!isActive), [figures, isActive])
  return { figures, hasFigures: metrics.some(({ at }) => at > 0), metrics }
}

/** Inserts the visible usage columns before the Age column. */
export function withFigures(
  columns: readonly ShownColumn[],
  hasFigures: boolean,
  hidden: readonly string[],
): readonly ShownColumn[] {
  const names = new Set(columns.map(({ name }) => name))
  const added = figureColumns
    .filter(({ name }) => hasFigures && !hidden.includes(name) && !names.has(name))
    .map(({ name, description }): ShownColumn => ({ type: 'figure', name, description }))
  if (added.length === 0) return columns
  const age = columns.findIndex(({ name }) => name === 'Age')
  const place = age < 0 ? columns.length : age
  return [...columns.slice(0, place), ...added, ...columns.slice(place)]
}
