/** Actions for the map's groups and nodes. */

import { editObject } from '#renderer/components/panels/review.ts'
import type { MenuEntry } from '#renderer/components/ui/index.ts'
import { findContextEntry } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { getStreamActions } from '../streamActions.ts'
import { isExpandable, type MapItem } from './toGraph.ts'

export interface MapActionContext {
  readonly context: ContextId
  /** Returns the URL that shows only this group, or null if it is already shown alone. */
  readonly getGroupUrl: (group: MapItem['group']) => string | null
  readonly setExpanded: (item: MapItem, id: string, isExpanded: boolean) => void
}

/**
 * Returns the expand, collapse and navigation actions for a group or node. A stack node represents several
 * similar objects, and a card node represents a workload and its related objects.
 */
export function getItemActions(item: MapItem, actionContext: MapActionContext): readonly MenuEntry[] {
  const { group, node } = item
  const createToggle = (id: string, shouldExpand: boolean, label = shouldExpand ? 'Expand' : 'Collapse') => [
    { id: 'toggle', label, run: () => actionContext.setExpanded(item, id, shouldExpand) },
  ]
  const createLink = (id: string, label: string, url: string | null) =>
    url === null ? [] : [{ id, label, run: () => navigate(url) }]
  if (node?.type === 'stack') return createToggle(node.id, true)
  if (node?.card && isExpandable(node.card)) return createToggle(node.id, !node.card.isExpanded)
  if (node !== null) return node.stack === null ? [] : createToggle(node.stack, false, 'Collapse stack')
  const { application } = group
  const release = application?.source === 'Helm release' ? application : null
  return [
    ...createLink('open', 'Open map', actionContext.getGroupUrl(group)),
    ...createLink(
      'helm',
      'Open release',
      release && urlFor.helm(actionContext.context, release.namespace, release.name),
    ),
    ...getWorkloadActions(item, actionContext),
    ...createToggle(group.id, !group.isExpanded),
  ]
}

function getWorkloadActions(item: MapItem, { setExpanded }: MapActionContext): readonly MenuEntry[] {
  const cards = item.group.nodes.filter(({ card }) => card && isExpandable(card))
  const shouldExpand = cards.some(({ card }) => !card?.isExpanded)
  const run = (): void => {
    for (const { id } of cards) setExpanded(item, id, shouldExpand)
  }
  return cards.length === 0
    ? []
    : [{ id: 'cards', label: shouldExpand ? 'Expand workloads' : 'Collapse workloads', run }]
}

const tabCommands = new Set(['summary', 'yaml', 'tree', 'admission', 'history', 'fields', 'events'])

/** Runs an object shortcut, as on a list row. Returns true if the command was handled. */
export function runObjectCommand(context: ContextId, ref: ObjectRef, command: string): boolean {
  const entry = findContextEntry(context)
  const streamAction = getStreamActions(context, ref, entry).find(({ action }) => action === command)
  if (tabCommands.has(command)) navigate(urlFor.object(context, ref, command))
  else if (command === 'edit') editObject(context, ref)
  else if (streamAction !== undefined) streamAction.run()
  else return false
  return true
}
