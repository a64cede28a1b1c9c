import { Box } from 'lucide-react'
import { expect, it } from 'vitest'
import { toFlowNodes } from './flowNodes.tsx'
import { layoutGraph } from './layout/layoutGraph.ts'
import type { PositionedGraph } from './layout/useLayout.ts'

const ids = ['a', 'b', 'c']
const group = {
  id: 'g',
  layoutKey: '',
  hasHeader: false,
  priorityNodes: [],
  isExpanded: true,
  nodes: ids,
  edges: [['a', 'b'] as const],
}
const layout = layoutGraph({ groups: [group], width: 1000, previous: null })

function createGraph(failingId: string): PositionedGraph {
  const nodes = ids.map(id => {
    const status = { text: '', tone: id === failingId ? ('bad' as const) : null }
    return { id, icon: Box, caption: '', title: id, status }
  })
  const edges = [{ from: 'a', to: 'b', label: 'owns', isDashed: false, isFailing: false }]
  return { layout, positionsKey: '', groups: [{ id: 'g', header: null, isExpanded: true, nodes, edges }] }
}

it('replaces only the node whose status changed', () => {
  const selection = { id: 'a', elementId: 'active' }
  const before = toFlowNodes(createGraph(''), selection, [])
  const after = toFlowNodes(createGraph('b'), selection, before)
  expect(after.filter(node => !before.includes(node)).map(({ id }) => id)).toEqual(['b'])
})
