import { type BirpcReturn, createBirpc } from 'birpc'
import { useEffect, useMemo, useRef, useState } from 'react'
import { errorMessage } from '#shared/errors/index.ts'
import type { GraphGroup } from '../model.ts'
import { edgeKey, type Layout, type LayoutGroup } from './geometry.ts'
import type { LayoutApi } from './layout.worker.ts'

/** Groups together with a layout that has a position for each of their nodes. */
export interface PositionedGraph {
  readonly groups: readonly GraphGroup[]
  readonly layout: Layout
  /** Graphs with the same key share their node positions. */
  readonly positionsKey: string
}

interface LayoutResult extends PositionedGraph {
  readonly structureKey: string
}

interface LayoutState {
  /** Keeps the previous graph while the worker is busy. Null before the first layout. */
  readonly graph: PositionedGraph | null
  readonly isCurrent: boolean
  readonly error: string | null
}

/**
 * Lays out groups in a worker, only when their structure changes.
 * @param resetKey a new value discards the existing positions, as does a new width
 */
export function useLayout(
  groups: readonly GraphGroup[],
  width: number,
  resetKey: string,
  fitHeight?: number,
): LayoutState {
  const [result, setResult] = useState<LayoutResult | null>(null)
  const [error, setError] = useState<string | null>(null)
  const rpc = useRef<BirpcReturn<LayoutApi> | null>(null)
  const isBusy = useRef(false)
  const structureKey = useMemo(() => getStructureKey(groups), [groups])
  const positionsKey = `${width} ${resetKey}`
  const isCurrent = result?.structureKey === structureKey && result.positionsKey === positionsKey
  useEffect(() => {
    const worker = new Worker(new URL('./layout.worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('error', () => setError('The layout worker did not start.'))
    isBusy.current = false
    rpc.current = createBirpc<LayoutApi>(
      {},
      {
        post: data => worker.postMessage(data),
        on: listener => worker.addEventListener('message', ({ data }) => listener(data)),
        timeout: -1,
      },
    )
    return () => worker.terminate()
  }, [])
  // One request at a time. Its result causes a render, which sends the next request if one is needed.
  useEffect(() => {
    if (isCurrent || isBusy.current || width === 0) return
    isBusy.current = true
    const previous = result?.positionsKey === positionsKey ? result.layout : null
    rpc.current
      ?.layoutGraph({ groups: groups.map(toGroupShape), width, fitHeight, previous })
      .finally(() => {
        isBusy.current = false
      })
      .then(
        layout => {
          setResult({ groups, layout, positionsKey, structureKey })
          setError(null)
        },
        failure => setError(errorMessage(failure)),
      )
  }, [isCurrent, groups, width, fitHeight, positionsKey, structureKey, result])
  const lastRendered = useRef<{
    readonly result: LayoutResult | null
    readonly graph: PositionedGraph | null
  }>(null)
  const graph = useMemo(() => {
    if (isCurrent) return { ...result, groups }
    return lastRendered.current?.result === result ? lastRendered.current.graph : result
  }, [isCurrent, result, groups])
  lastRendered.current = { result, graph }
  return { graph, isCurrent, error }
}

function toGroupShape({ id, layoutKey = '', header, isExpanded, nodes, edges }: GraphGroup): LayoutGroup {
  return {
    id,
    layoutKey,
    hasHeader: header !== null,
    isExpanded,
    nodes: nodes.map(node => node.id),
    priorityNodes: nodes
      .filter(node => node.isHighlighted || [node.status.tone, node.secondaryStatus?.tone].includes('bad'))
      .map(node => node.id),
    edges: edges.map(({ from, to }) => [from, to]),
  }
}

/** Ignores order, because sources often sort by status. */
function getStructureKey(groups: readonly GraphGroup[]): string {
  return groups
    .flatMap(({ id, layoutKey, isExpanded, nodes, edges }) => [
      `${id} ${isExpanded} ${layoutKey}`,
      ...nodes.map(node => `${id} ${node.id}`),
      ...edges.map(({ from, to }) => edgeKey(from, to)),
    ])
    .sort()
    .join('\n')
}
