/** Keyboard navigation for the graph and the outline. */

import type { KeyboardEvent } from 'react'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getRowForStepKey } from '#renderer/platform/keys/rowKeys.ts'
import { type Box, headerHeight, type Layout, nodeBox } from './layout/geometry.ts'
import type { GraphProps } from './model.ts'

/** Returns the bounds of each selectable item in reading order. Expanded groups use their header. */
export function getSelectableBoxes({ groups }: Layout): ReadonlyMap<string, Box> {
  const boxes = new Map<string, Box>()
  for (const [id, group] of groups) {
    if (group.content === null) boxes.set(id, group.box)
    else if (group.inset.y === headerHeight)
      boxes.set(id, { ...group.box, width: group.content.nodeSize.width, height: headerHeight })
    const nodes = [...(group.content?.nodes ?? [])].sort(([, a], [, b]) => a.y - b.y || a.x - b.x)
    for (const [nodeId, point] of nodes) boxes.set(nodeId, nodeBox(group, point))
  }
  return boxes
}

/** Returns the ID to select after a navigation command, or null for any other command. */
export function getNavigationTarget(
  boxes: ReadonlyMap<string, Box>,
  selectedId: string | null,
  command: string,
): string | null {
  const ids = [...boxes.keys()]
  const origin = selectedId === null ? undefined : boxes.get(selectedId)
  if (command.startsWith('Arrow'))
    return origin === undefined ? (ids[0] ?? null) : (findNearestBox(boxes, origin, command) ?? selectedId)
  const index = getRowForStepKey(command, selectedId === null ? -1 : ids.indexOf(selectedId), ids.length)
  return index === null ? null : (ids[index] ?? null)
}

function findNearestBox(boxes: ReadonlyMap<string, Box>, origin: Box, arrow: string): string | null {
  let best: string | null = null
  let bestCost = Number.POSITIVE_INFINITY
  for (const [id, box] of boxes) {
    const gaps: Readonly<Record<string, number>> = {
      ArrowRight: box.x - origin.x - origin.width,
      ArrowLeft: origin.x - box.x - box.width,
      ArrowDown: box.y - origin.y - origin.height,
      ArrowUp: origin.y - box.y - box.height,
    }
    const gap = gaps[arrow] ?? -1
    const isHorizontal = arrow === 'ArrowLeft' || arrow === 'ArrowRight'
    const cost = gap + (isHorizontal ? 2 * Math.abs(box.y - origin.y) : Math.abs(box.x - origin.x) / 2)
    if (gap >= 0 && cost < bestCost) [best, bestCost] = [id, cost]
  }
  return best
}

/** Handles the keys that act on the selected item. Returns whether the key was handled. */
export function handleSelectionKey(event: KeyboardEvent, props: GraphProps): boolean {
  const { selected } = props
  const command = getKeyCommand(event)
  if (selected === null) return false
  if (command === 'Enter') props.onOpen(selected)
  else if (command === ' ') props.onToggle?.(selected)
  else if (command === 'Escape') props.onSelect(null)
  else if (command === 'menu' || command === 'ContextMenu' || (command === 'F10' && event.shiftKey)) {
    const active = document.getElementById(event.currentTarget.getAttribute('aria-activedescendant') ?? '')
    const { left, bottom } = (active ?? event.currentTarget).getBoundingClientRect()
    props.onMenu?.(selected, { x: left + 16, y: bottom })
  } else return false
  return true
}
