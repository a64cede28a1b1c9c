/** The script of the component test page. To test another component, add it to `components`. */
import '#renderer/components/ui/base.css'
import { Box } from 'lucide-react'
import {
  type ComponentProps,
  type ComponentType,
  type ReactNode,
  StrictMode,
  useMemo,
  useRef,
  useState,
} from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { GraphView } from '#renderer/components/graph/GraphView.tsx'
import type { GraphEdge, GraphNode } from '#renderer/components/graph/model.ts'
import { compareSteps } from '#renderer/features/admission/trace/comparison.ts'
import { StepDetail } from '#renderer/features/admission/trace/StepDetail.tsx'
import { StepList } from '#renderer/features/admission/trace/StepList.tsx'
import { groupSteps } from '#renderer/features/admission/trace/stepGroups.ts'
import { useScrollPosition } from '#renderer/features/resources/list/useScrollPosition.ts'
import {
  type CurrentObject,
  CurrentObjectProvider,
} from '#renderer/features/resources/object/currentObject.ts'
import { SummaryTab } from '#renderer/features/resources/object/summary/SummaryTab.tsx'
import { CheatSheet } from '#renderer/shell/CheatSheet.tsx'
import type { TraceStep } from '#shared/apiserver/request/types.ts'

// Props arrive as JSON, so these wrappers supply the callbacks, state and context.

function Shortcuts(): ReactNode {
  const [isOpen, setIsOpen] = useState(true)
  return isOpen && <CheatSheet onClose={() => setIsOpen(false)} />
}

function Summary(subject: CurrentObject): ReactNode {
  return (
    <CurrentObjectProvider value={subject}>
      <SummaryTab />
    </CurrentObjectProvider>
  )
}

function Steps({ steps }: { readonly steps: readonly TraceStep[] }): ReactNode {
  const [selected, onSelect] = useState<number | null>(null)
  const groups = useMemo(() => groupSteps(compareSteps(steps, null), false), [steps])
  const links = useMemo(() => ({ context: 'test', discovery: null, namespace: '' }), [])
  return (
    <StepList
      {...{ groups, links, selected, onSelect }}
      renderDetail={compared => <StepDetail {...{ compared, links }}>{null}</StepDetail>}
    >
      {null}
    </StepList>
  )
}

interface GraphProps {
  readonly nodes: readonly Omit<GraphNode, 'icon'>[]
  readonly edges: readonly GraphEdge[]
}

/** The first node starts selected. An `output` element shows the ID of the node that was opened. */
function Graph({ nodes, edges }: GraphProps): ReactNode {
  const [selected, onSelect] = useState(nodes[0]?.id ?? null)
  const [opened, onOpen] = useState('')
  const groups = useMemo(
    () => [
      { id: '', header: null, isExpanded: true, nodes: nodes.map(node => ({ ...node, icon: Box })), edges },
    ],
    [nodes, edges],
  )
  return (
    <GraphView
      {...{ label: 'Resource map', resetKey: '', fileName: 'map', isLoading: false }}
      {...{ groups, selected, onSelect, onOpen, onToggle: () => undefined, onMenu: () => undefined }}
      {...{ toolbar: null, banners: null, placeholder: null, details: <output>{opened}</output> }}
    />
  )
}

/** A list that is ten rows high and restores `row`. Each click loads the next number of rows from `counts`. */
function LoadingList({
  row,
  counts,
}: {
  readonly row: number
  readonly counts: readonly number[]
}): ReactNode {
  const containerRef = useRef<HTMLDivElement>(null)
  const [step, setStep] = useState(0)
  const rowCount = counts[step] ?? 0
  useScrollPosition(containerRef, { row, rowCount, isLoaded: step === counts.length - 1, rowHeight: 10 })
  return (
    <div ref={containerRef}>
      <button type="button" onClick={() => setStep(step + 1)}>
        Load
      </button>
      {/* biome-ignore lint/a11y/useSemanticElements: the real list is a scrolling div with this role */}
      <div role="grid" style={{ height: 100, overflow: 'auto' }}>
        <div style={{ height: rowCount * 10 }} />
      </div>
    </div>
  )
}

const components = { DiffView, Graph, LoadingList, Shortcuts, Steps, Summary }

/** The name of a component and its props. */
export type RenderArgs = {
  [Name in keyof typeof components]: [Name, ComponentProps<(typeof components)[Name]>]
}[keyof typeof components]

declare global {
  interface Window {
    /** Replaces the rendered component. Without arguments, removes it. */
    render(...args: RenderArgs | []): void
  }
}

const root = createRoot(document.getElementById('root') as HTMLElement)

window.render = (...[name, props]) => {
  flushSync(() => root.render(null))
  if (name === undefined) return
  const Component = components[name] as ComponentType<object>
  flushSync(() =>
    root.render(
      <StrictMode>
        <main className="pane" style={{ height: '100%', background: 'var(--surface)' }}>
          <h1 className="visually-hidden">{name}</h1>
          <Component {...(props as object)} />
        </main>
      </StrictMode>,
    ),
  )
}
