import { describe, expect, it } from 'vitest'
import { getNavigationTarget, getSelectableBoxes } from '../navigation.ts'
import { type Box, type Layout, type LayoutGroup, routeEdge } from './geometry.ts'
import { layoutGraph } from './layoutGraph.ts'

/** Builds an expanded group from text such as `a>b c`, where `a>b` is an edge and `c` is a node. */
function expandedGroup(id: string, text: string, layoutKey = ''): LayoutGroup {
  const parts = text.split(' ').map(part => part.split('>'))
  const edges = parts.flatMap(([from = '', to]) => (to === undefined ? [] : [[from, to] as const]))
  return {
    id,
    layoutKey,
    hasHeader: true,
    priorityNodes: [],
    isExpanded: true,
    nodes: [...new Set(parts.flat())],
    edges,
  }
}
const collapsedGroup = (id: string): LayoutGroup => ({
  ...expandedGroup(id, ''),
  isExpanded: false,
  nodes: [],
})
const runLayout = (groups: readonly LayoutGroup[], previous: Layout | null = null, width = 1200) =>
  layoutGraph({ groups, width, previous })
const boxOf = (layout: Layout, id: string) => getSelectableBoxes(layout).get(id) as Box

function findOverlaps(layout: Layout): readonly string[] {
  const boxes = [...getSelectableBoxes(layout)]
  return boxes.flatMap(([id, a], index) =>
    boxes
      .slice(index + 1)
      .filter(
        ([, b]) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height,
      )
      .map(([other]) => `${id} ${other}`),
  )
}

describe('a new layout', () => {
  it('places edges from left to right', () => {
    const layout = runLayout([expandedGroup('g', 'b>c a>b b>d')])
    const [a, b, c, d] = ['a', 'b', 'c', 'd'].map(id => boxOf(layout, id).x) as [
      number,
      number,
      number,
      number,
    ]
    expect([a < b, b < c, c === d]).toEqual([true, true, true])
    expect(findOverlaps(layout)).toEqual([])
  })

  it('packs unconnected nodes into rows', () => {
    const layout = runLayout([
      expandedGroup('g', Array.from({ length: 20 }, (_, index) => `n${index}`).join(' ')),
    ])
    expect(new Set([...getSelectableBoxes(layout).values()].slice(1).map(({ y }) => y)).size).toBe(4)
    expect(layout.width).toBeLessThanOrEqual(1200)
  })

  it('places a component with an important node before larger ones', () => {
    const layout = runLayout([{ ...expandedGroup('g', 'a>b b>c c>d x>y'), priorityNodes: ['y'] }])
    expect(boxOf(layout, 'x').y).toBeLessThan(boxOf(layout, 'a').y)
  })

  it('keeps the zoom above 0.8 when the graph is wider than the viewport', () => {
    const layout = runLayout([expandedGroup('g', 'a>b b>c c>d d>e e>f f>g1 g1>h')], null, 600)
    expect(layout.zoom).toBeGreaterThan(0.8)
    expect(layout.width * layout.zoom).toBeGreaterThan(600)
  })

  it('does not shrink 12 px text below 11 px when fitting a tall graph', () => {
    const groups = [expandedGroup('g', Array.from({ length: 200 }, (_, index) => `n${index}`).join(' '))]
    const { zoom } = layoutGraph({ groups, width: 1200, fitHeight: 600, previous: null })
    expect(zoom).toBeLessThan(1)
    expect(12 * zoom).toBeGreaterThanOrEqual(11)
  })

  it('wraps the twelve backends of one route onto one screen', () => {
    const layout = runLayout([
      expandedGroup('g', Array.from({ length: 12 }, (_, index) => `route>n${index}`).join(' ')),
    ])
    expect([layout.zoom, layout.width, findOverlaps(layout)]).toEqual([1, 1200, []])
    expect(layout.height).toBeLessThan(500)
  })

  it('puts two small expanded groups side by side, and keeps them there as they grow', () => {
    const others = [expandedGroup('two', 'd'), expandedGroup('wide', 'e>f f>h'), collapsedGroup('last')]
    const layout = runLayout(
      [expandedGroup('one', 'a>b a>c'), ...others],
      runLayout([expandedGroup('one', 'a'), ...others]),
    )
    expect(boxOf(layout, 'two').y).toBe(boxOf(layout, 'one').y)
    expect([layout.width, findOverlaps(layout)]).toEqual([1200, []])
  })

  it('handles cycles, self-loops and node IDs such as __proto__', () => {
    const layout = runLayout([
      expandedGroup('g', '__proto__>constructor constructor>__proto__ x>x toString>x'),
    ])
    expect(getSelectableBoxes(layout).size).toBe(5)
    expect(findOverlaps(layout)).toEqual([])
  })

  it('routes a long edge around the nodes that it passes', () => {
    const content = runLayout([expandedGroup('g', 'a>b b>c a>c')]).groups.get('g')?.content
    const crossedNode = content?.nodes.get('b') ?? { x: 0, y: 0 }
    const { nodeSize } = content!
    const [waypoint] = content?.waypoints.get('a\nc') ?? []
    expect(waypoint?.x).toBe(crossedNode.x)
    expect(Math.abs((waypoint?.y ?? 0) - crossedNode.y - nodeSize.height / 2)).toBeGreaterThan(
      nodeSize.height / 2,
    )
    expect(content && routeEdge(content, 'a', 'c')?.line).toContain(`${waypoint?.x} ${waypoint?.y}h`)
  })
})

describe('an update', () => {
  it('keeps every remaining node in place and never overlaps, over many random changes', () => {
    let seed = 7
    const random = (limit: number) => {
      seed = (seed * 48271) % 2147483647
      return seed % limit
    }
    let parts = ['n0>n1']
    let layout = runLayout([expandedGroup('g', parts.join(' '))])
    for (let step = 0; step < 150; step++) {
      const added = random(4) === 0 ? `n${random(60)}` : `n${random(60)}>n${random(60)}`
      parts = [...parts.filter(() => random(30) > 0), added]
      const group = expandedGroup('g', parts.join(' '))
      const next = runLayout([group], layout)
      const before = getSelectableBoxes(layout)
      for (const id of group.nodes) expect(boxOf(next, id)).toEqual(before.get(id) ?? expect.any(Object))
      expect(findOverlaps(next)).toEqual([])
      layout = next
    }
  })

  it('keeps collapsed groups in place when their order changes, and adds new ones last', () => {
    const before = runLayout(['a', 'b', 'c'].map(collapsedGroup))
    const after = runLayout(['new', 'c', 'a', 'b'].map(collapsedGroup), before)
    expect([...after.groups.keys()]).toEqual(['a', 'b', 'c', 'new'])
    for (const id of ['a', 'b', 'c']) expect(boxOf(after, id)).toEqual(boxOf(before, id))
  })

  it('fills the free space in a group before enlarging it', () => {
    const before = runLayout([expandedGroup('g', 'a b'), collapsedGroup('next')])
    expect(boxOf(runLayout([expandedGroup('g', 'a b c d'), collapsedGroup('next')], before), 'next')).toEqual(
      boxOf(before, 'next'),
    )
  })

  it('shrinks a group only when its layout key changes', () => {
    const before = runLayout([expandedGroup('g', 'a>b a>c a>d'), collapsedGroup('next')])
    expect(boxOf(runLayout([expandedGroup('g', 'a>b'), collapsedGroup('next')], before), 'next')).toEqual(
      boxOf(before, 'next'),
    )
    const relaidOut = runLayout([expandedGroup('g', 'a>b', 'changed'), collapsedGroup('next')], before)
    expect(boxOf(relaidOut, 'next').y).toBeLessThan(boxOf(before, 'next').y)
  })
})

describe('keyboard movement', () => {
  const boxes = getSelectableBoxes(
    runLayout([expandedGroup('g', 'a>b b>c'), collapsedGroup('one'), collapsedGroup('two')]),
  )

  it.each([
    [null, 'ArrowRight', 'g'],
    ['g', 'ArrowDown', 'a'],
    ['a', 'ArrowRight', 'b'],
    ['b', 'ArrowLeft', 'a'],
    ['a', 'ArrowLeft', 'a'],
    ['a', 'ArrowDown', 'one'],
    ['one', 'ArrowRight', 'two'],
    ['c', 'nextRow', 'one'],
    ['b', 'End', 'two'],
    ['b', 'Enter', null],
  ])('with %j selected, %s targets %j', (from, command, to) => {
    expect(getNavigationTarget(boxes, from, command)).toBe(to)
  })
})
