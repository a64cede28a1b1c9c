import '@xyflow/react/base.css'
import { type CoordinateExtent, ReactFlow, useReactFlow } from '@xyflow/react'
import { Minus, Plus } from 'lucide-react'
import {
  type KeyboardEvent,
  type MouseEvent,
  memo,
  type ReactNode,
  type Ref,
  useCallback,
  useEffect,
  useId,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from 'react'
import { Button, EmptyState, useSize } from '#renderer/components/ui/index.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { type FlowNode, nodeTypes, toFlowNodes } from './flowNodes.tsx'
import styles from './Graph.module.css'
import type { Size } from './layout/geometry.ts'
import { type PositionedGraph, useLayout } from './layout/useLayout.ts'
import type { GraphProps } from './model.ts'
import { getNavigationTarget, getSelectableBoxes, handleSelectionKey } from './navigation.ts'
import { useViewport } from './useViewport.ts'

export interface GraphHandle {
  /** Recomputes the layout and zooms out to fit, down to the minimum readable zoom. */
  readonly fit: () => void
  readonly graph: PositionedGraph | null
}

interface CanvasProps extends GraphProps {
  /** Changing it recomputes the layout from scratch. */
  readonly resetKey: string
  /** The mouse wheel scrolls the page around the graph instead of panning. */
  readonly isInline: boolean
  /** Called with the reset key after the current groups have been laid out and painted. */
  readonly onPaint: (resetKey: string) => void
  readonly ref: Ref<GraphHandle>
}

/** A larger graph renders only its visible part. */
const maxRenderedNodes = 120

/** A read-only canvas. Keys are handled here, because React Flow listens for them on the whole page. */
const flowOptions = {
  nodeTypes,
  minZoom: 0.25,
  maxZoom: 1.75,
  panOnScroll: true,
  panOnScrollSpeed: 1,
  zoomOnDoubleClick: false,
  nodesDraggable: false,
  nodesConnectable: false,
  nodesFocusable: false,
  elementsSelectable: false,
  disableKeyboardA11y: true,
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  panActivationKeyCode: null,
  zoomActivationKeyCode: null,
  // The app does not link to external sites, so React Flow is credited in the docs instead.
  proOptions: { hideAttribution: true },
}

const inlineOptions = { panOnScroll: false, zoomOnScroll: false, preventScrolling: false }

/** Draws groups on a canvas that can be panned and zoomed. Needs a `ReactFlowProvider`. */
export function Graph({ resetKey, isInline, onPaint, ref, ...props }: CanvasProps): ReactNode {
  const { groups, selected } = props
  const elementId = useId()
  const containerRef = useRef<HTMLDivElement>(null)
  const size = useSize(containerRef)
  const [fitRequest, setFitRequest] = useState({ resetKey: '', count: 0 })
  const fitHeight = fitRequest.resetKey === resetKey ? size.height : undefined
  const layoutResetKey = `${fitRequest.count} ${resetKey}`
  const { graph, isCurrent, error } = useLayout(groups, size.width, layoutResetKey, fitHeight)
  const nodes = useFlowNodes(graph, selected, elementId)
  const layout = graph?.layout
  const boxes = useMemo(() => (layout === undefined ? new Map() : getSelectableBoxes(layout)), [layout])
  // The selection is kept in view until the user pans or zooms.
  const [pausedSelectionKey, setPausedSelectionKey] = useState<string | null>(null)
  const selectionKey = `${resetKey} ${selected}`
  const stopTracking = useCallback(() => setPausedSelectionKey(selectionKey), [selectionKey])
  const onMove = useCallback((event: unknown) => event && stopTracking(), [stopTracking])
  const trackedBox =
    selected === null || pausedSelectionKey === selectionKey
      ? undefined
      : (layout?.groups.get(selected)?.box ?? boxes.get(selected))
  useViewport(graph, size, trackedBox)
  const fitAll = () => {
    stopTracking()
    setFitRequest({ resetKey, count: fitRequest.count + 1 })
  }
  const zoomBy = useZoom(stopTracking)
  useImperativeHandle(ref, () => ({ fit: fitAll, graph }))
  useEffect(() => {
    if (!isCurrent) return
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => onPaint(resetKey))
    })
    return () => cancelAnimationFrame(frame)
  }, [isCurrent, resetKey, onPaint])
  const onKeyDown = (event: KeyboardEvent) => {
    const command = getKeyCommand(event)
    const target = getNavigationTarget(boxes, selected, command)
    if (target !== null) {
      setPausedSelectionKey(null)
      props.onSelect(target)
    } else if (command === '+' || command === '=') zoomBy(1.2)
    else if (command === '-') zoomBy(1 / 1.2)
    else if (command === '0') fitAll()
    else if (!handleSelectionKey(event, props)) return
    event.preventDefault()
  }
  return (
    <div ref={containerRef} className={styles.canvas}>
      <ReactFlow
        {...flowOptions}
        {...(isInline && inlineOptions)}
        {...createPointerHandlers(props)}
        id={elementId.replace(/\W/g, '')}
        nodes={nodes}
        onlyRenderVisibleElements={nodes.length > maxRenderedNodes}
        translateExtent={useExtent(layout, size)}
        onMove={onMove}
        tabIndex={0}
        aria-label={props.label}
        aria-activedescendant={selected !== null && boxes.has(selected) ? elementId : undefined}
        onKeyDown={onKeyDown}
      />
      <ZoomButtons onZoom={zoomBy} />
      {error !== null && <LayoutError message={error} />}
    </div>
  )
}

function useZoom(onZoom: () => void): (factor: number) => void {
  const flow = useReactFlow()
  return useCallback(
    factor => {
      onZoom()
      void flow.zoomTo(flow.getZoom() * factor)
    },
    [flow, onZoom],
  )
}

const ZoomButtons = memo(function ZoomButtons({
  onZoom,
}: {
  readonly onZoom: (factor: number) => void
}): ReactNode {
  return (
    <div className={styles.zoom}>
      <Button label="Zoom out" onPress={() => onZoom(1 / 1.2)}>
        <Minus size={14} aria-hidden="true" />
      </Button>
      <Button label="Zoom in" onPress={() => onZoom(1.2)}>
        <Plus size={14} aria-hidden="true" />
      </Button>
    </div>
  )
})

function LayoutError({ message }: { readonly message: string }): ReactNode {
  return (
    <div className={styles.overlay}>
      <EmptyState
        tone="bad"
        title="Could not lay out the graph"
        detail="Use the outline instead."
        causes={[message]}
      />
    </div>
  )
}

function useFlowNodes(
  graph: PositionedGraph | null,
  selectedId: string | null,
  elementId: string,
): FlowNode[] {
  const previous = useRef<FlowNode[]>([])
  previous.current = useMemo(
    () => (graph === null ? [] : toFlowNodes(graph, { id: selectedId, elementId }, previous.current)),
    [graph, selectedId, elementId],
  )
  return previous.current
}

function createPointerHandlers({ onSelect, onOpen, onToggle, onMenu }: GraphProps) {
  const closest = ({ target }: MouseEvent, selector: string) =>
    target instanceof Element ? target.closest<HTMLElement>(selector) : null
  const select = (event: MouseEvent<HTMLElement>) => {
    const id = closest(event, '[data-item]')?.dataset.item ?? null
    event.currentTarget.focus({ preventScroll: true })
    onSelect(id)
    return id
  }
  return {
    onClick: (event: MouseEvent<HTMLElement>) => {
      // The first click of a double click may have moved another item under the pointer.
      if (event.detail > 1) return
      const id = select(event)
      if (id !== null && closest(event, '[data-toggle]') !== null) onToggle?.(id)
    },
    onDoubleClick: (event: MouseEvent) => {
      const id = closest(event, '.react-flow__node-item [aria-current=true]')?.dataset.item
      if (id !== undefined) onOpen(id)
    },
    onContextMenu: (event: MouseEvent<HTMLElement>) => {
      event.preventDefault()
      // The menu key also sends this event, to the canvas itself.
      const id = event.target === event.currentTarget ? null : select(event)
      if (id !== null) onMenu?.(id, { x: event.clientX, y: event.clientY })
    },
  }
}

/** Stops panning at the edges of the graph. */
function useExtent(layout: PositionedGraph['layout'] | undefined, size: Size): CoordinateExtent {
  const { width = 0, height = 0, zoom = 1 } = layout ?? {}
  const right = Math.max(width, size.width / zoom)
  const bottom = Math.max(height, size.height / zoom)
  return useMemo(
    () => [
      [0, 0],
      [right, bottom],
    ],
    [right, bottom],
  )
}

/** Keeps the last size while the element is hidden. */
