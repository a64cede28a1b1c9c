import { ReactFlowProvider } from '@xyflow/react'
import { ListTree } from 'lucide-react'
import {
  type KeyboardEvent,
  memo,
  type ReactNode,
  type Ref,
  type RefObject,
  useImperativeHandle,
  useRef,
  useState,
} from 'react'
import { Button } from '#renderer/components/ui/index.ts'
import { ExportMenu } from './export/ExportMenu.tsx'
import { drawSvg } from './export/svg.tsx'
import styles from './Graph.module.css'
import { Graph, type GraphHandle } from './Graph.tsx'
import type { GraphProps } from './model.ts'
import { Outline } from './outline/Outline.tsx'

export interface GraphViewHandle {
  /** Moves the keyboard focus to the graph or the outline. */
  readonly focus: () => void
}

interface GraphViewProps extends GraphProps {
  /** A new value starts a new layout and resets the viewport. Change it when the user asks for other data. */
  readonly resetKey: string
  /** While true, the layout is recomputed from scratch as groups arrive. */
  readonly isLoading?: boolean
  /** The name of exported files, without an extension. */
  readonly fileName: string
  /** The view's own controls, at the start of the toolbar. */
  readonly toolbar?: ReactNode
  readonly banners?: ReactNode
  /** Shown while there are no groups. */
  readonly placeholder?: ReactNode
  /** The pane below the graph, or null. */
  readonly details?: ReactNode
  /** Receives the keys that the graph and the outline do not use. */
  readonly onKeyDown?: (event: KeyboardEvent) => void
  /** For a small graph inside a page: an Outline button beside the canvas replaces the toolbar. */
  readonly isCompact?: boolean
  readonly ref?: Ref<GraphViewHandle>
}

/** A toolbar, a graph or its outline (the same nodes as a text tree), and a details pane. */
export function GraphView(props: GraphViewProps): ReactNode {
  const { label, groups, selected, onSelect, onOpen, onToggle, onMenu, isLoading = false } = props
  const graphProps = { label, groups, selected, onSelect, onOpen, onToggle, onMenu }
  const [isOutline, setIsOutline] = useState(false)
  const [paintedKey, setPaintedKey] = useState<string | null>(null)
  const graphRef = useRef<GraphHandle>(null)
  const bodyRef = useRef<HTMLDivElement>(null)
  useImperativeHandle(props.ref, () => ({
    focus: () => bodyRef.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus(),
  }))
  const resetKey = `${isLoading ? `loading ${groups.length}` : 'loaded'} ${props.resetKey}`
  const hasCanvas = !isOutline && groups.length > 0
  return (
    <div className="pane relative" data-map-complete={!isLoading && (isOutline || paintedKey === resetKey)}>
      {props.isCompact ? (
        <div className={styles.floating}>
          <Button label="Outline" isPressed={isOutline} onPress={() => setIsOutline(!isOutline)}>
            <ListTree size={14} aria-hidden="true" />
          </Button>
        </div>
      ) : (
        <div className="toolbar">
          {props.toolbar}
          <ViewControls {...{ isOutline, setIsOutline, hasCanvas, graphRef }} fileName={props.fileName} />
        </div>
      )}
      {props.banners}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: receives keys from the focused graph or outline */}
      <div
        ref={bodyRef}
        className={styles.body}
        onKeyDown={event => event.defaultPrevented || props.onKeyDown?.(event)}
      >
        {isOutline ? (
          groups.length > 0 && <Outline key={props.resetKey} {...graphProps} />
        ) : (
          <ReactFlowProvider>
            <Graph
              {...graphProps}
              ref={graphRef}
              resetKey={resetKey}
              isInline={props.isCompact ?? false}
              onPaint={setPaintedKey}
            />
          </ReactFlowProvider>
        )}
        {groups.length === 0 && <div className={styles.overlay}>{props.placeholder}</div>}
      </div>
      {props.details}
    </div>
  )
}

interface ViewControlsProps {
  readonly isOutline: boolean
  readonly setIsOutline: (isOutline: boolean) => void
  readonly hasCanvas: boolean
  readonly fileName: string
  readonly graphRef: RefObject<GraphHandle | null>
}

/** Memoized, so that live updates do not render the buttons again. */
const ViewControls = memo(function Tools({
  isOutline,
  setIsOutline,
  hasCanvas,
  fileName,
  graphRef,
}: ViewControlsProps) {
  return (
    <span className="row push-right">
      <span className={styles.modes}>
        <Button isPressed={!isOutline} onPress={() => setIsOutline(false)}>
          Graph
        </Button>
        <Button isPressed={isOutline} onPress={() => setIsOutline(true)}>
          Outline
        </Button>
      </span>
      <Button isDisabled={!hasCanvas} onPress={() => graphRef.current?.fit()}>
        Fit
      </Button>
      <ExportMenu
        isDisabled={!hasCanvas}
        name={fileName}
        draw={() => (graphRef.current?.graph ? drawSvg(graphRef.current.graph) : null)}
      />
    </span>
  )
})
