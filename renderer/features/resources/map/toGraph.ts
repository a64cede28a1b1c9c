/** Converts a resource map to the graph component's model. */

import type { GraphGroup, GraphHeader, GraphNode, GraphStatus } from '#renderer/components/graph/model.ts'
import type { MapEdge, MapGroup, MapNode, MapOptions, ResourceMap, WorkloadCard } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { iconOf } from './icons.ts'
import { getNodeStatus, toGraphStatus } from './status.ts'

/** A group, or a node in it. */
export interface MapItem {
  readonly id: string
  readonly group: MapGroup
  readonly node: MapNode | null
}

/** Node IDs are unique only within their group. */
export const itemId = (group: MapGroup, nodeId = ''): string => `${group.id}\t${nodeId}`

/** All groups and nodes by their ID in the graph. */
export function indexItems(map: ResourceMap | null): ReadonlyMap<string, MapItem> {
  const items = new Map<string, MapItem>()
  for (const group of map?.groups ?? [])
    for (const node of [null, ...group.nodes]) {
      const id = itemId(group, node?.id)
      items.set(id, { id, group, node })
    }
  return items
}

/** @param namespace empty for a cluster-wide map, and null for the map of a single object */
export function toGraph(
  map: ResourceMap,
  options: MapOptions,
  namespace: string | null,
): readonly GraphGroup[] {
  const toggledIds = new Set([...options.expanded, ...options.collapsed])
  const hasGroupHeaders = namespace !== null
  return map.groups
    .filter(group => hasGroupHeaders || group.nodes.length > 0)
    .map(group => {
      const failingIds = new Set(
        group.nodes.filter(({ health }) => health.state === 'degraded').map(({ id }) => id),
      )
      const layoutKeyParts = group.nodes.flatMap(({ id, type, stack, card }) =>
        (type === 'stack' || card?.isExpanded) && toggledIds.has(id)
          ? [`-${id}`]
          : stack !== null && toggledIds.has(stack)
            ? [stack]
            : [],
      )
      return {
        id: itemId(group),
        header: hasGroupHeaders ? toHeader(group, map, group.namespace !== namespace) : null,
        isExpanded: group.isExpanded,
        // Changing this key triggers a new layout. It changes when the user expands or collapses a card (a
        // workload node) or a stack (a node for several similar objects).
        layoutKey: [...new Set(layoutKeyParts)].sort().join(),
        nodes: group.nodes.map(node => toNode(group, node, map)),
        edges: getVisibleEdges(group).map(({ from, to, type, label }) => ({
          from: itemId(group, from),
          to: itemId(group, to),
          label,
          isDashed: type !== 'owns',
          isFailing: type === 'blockedBy' || (failingIds.has(from) && failingIds.has(to)),
        })),
      }
    })
}

/** A hub is a shared object, such as a Gateway or IngressClass. If it has more edges, they are hidden. */
const maxEdgesToHub = 3

/** Hides edges to shared objects, which would otherwise connect unrelated workloads. */
function getVisibleEdges({ nodes, edges }: MapGroup): MapGroup['edges'] {
  if (!nodes.some(({ card }) => card)) return edges
  const byId = new Map(nodes.map(node => [node.id, node]))
  const isSourceExpanded = ({ from }: MapEdge): boolean | undefined => byId.get(from)?.card?.isExpanded
  return [...Map.groupBy(edges, ({ to }) => to)].flatMap(([to, incoming]) => {
    if (byId.get(to)?.cause) return incoming
    if (incoming.some(isSourceExpanded)) return incoming.filter(edge => isSourceExpanded(edge) !== false)
    const isHub =
      incoming.length > maxEdgesToHub &&
      incoming.every(({ label }) => /^(attached to|uses class|uses TLS Secret)$/.test(label))
    return isHub ? [] : incoming
  })
}

/** Where a group comes from, such as `Helm release`. */
export function getGroupSource({ application }: MapGroup): string {
  return application?.source === 'Labels' ? 'Application' : (application?.source ?? '')
}

function toHeader(group: MapGroup, map: ResourceMap, showNamespace: boolean): GraphHeader {
  const { title, namespace, count, omitted } = group
  const countText = pluralize(count, 'object')
  return {
    title,
    caption: joinParts(
      showNamespace && !title.split(/[ (),]/).includes(namespace) ? namespace : '',
      getGroupSource(group),
    ),
    status: toGraphStatus(group.state, map),
    summary: omitted > 0 ? `${countText}, ${omitted.toLocaleString('en')} not shown` : countText,
  }
}

function toNode(group: MapGroup, node: MapNode, map: ResourceMap): GraphNode {
  const status = getNodeStatus(node, map)
  return {
    id: itemId(group, node.id),
    icon: iconOf(node.kind),
    caption: joinParts(node.kind, status.text === '' ? '' : node.detail),
    title: node.title,
    status: withSync(status.text === '' ? { text: node.detail, tone: null } : status, node),
    secondaryStatus: getSecondaryStatus(node, map),
    shape: node.type === 'stack' ? 'stacked' : node.type === 'object' ? undefined : 'dashed',
    isHighlighted: node.isMatch || node.isFocused,
    summary: node.card && formatCardSummary(node.card),
    isExpanded: node.card && isExpandable(node.card) ? node.card.isExpanded : undefined,
  }
}

/** Returns the status of the descendants or of the root cause, if it differs from the node's own. */
function getSecondaryStatus(
  { descendantHealth, cause, health }: MapNode,
  map: ResourceMap,
): GraphNode['secondaryStatus'] {
  if (descendantHealth !== null && descendantHealth !== 'healthy' && descendantHealth !== health.state) {
    const { text, tone } = toGraphStatus(descendantHealth, map)
    return { text: `Dependency: ${text}`, tone, label: 'dependency' }
  }
  if (cause === null || cause.state === health.state || health.state === 'degraded') return undefined
  return { ...toGraphStatus(cause.state, map), text: cause.title, label: 'problem' }
}

export function isExpandable({ isExpanded, hiddenCount }: WorkloadCard): boolean {
  return isExpanded || hiddenCount > 0
}

/**
 * Formats a workload's Pods and Services. Zero counts are omitted, because they may only mean that the user
 * cannot list those objects.
 */
function formatCardSummary({ podCount, services }: WorkloadCard): string {
  const [first, second] = services
  const serviceText = second === undefined ? `Service ${first?.name}` : pluralize(services.length, 'Service')
  return joinParts(podCount === 0 ? '' : pluralize(podCount, 'Pod'), first === undefined ? '' : serviceText)
}

const joinParts = (...parts: readonly string[]): string => parts.filter(Boolean).join(' · ')

function withSync(status: GraphStatus, { sync }: MapNode): GraphStatus {
  if (!sync || sync === status.text) return status
  const tone = sync === 'OutOfSync' && status.tone !== 'bad' ? 'warning' : status.tone
  return { text: joinParts(status.text, sync), tone }
}
