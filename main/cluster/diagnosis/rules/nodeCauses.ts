import { byId, type GraphResource, nodeKind } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { createExplanation, type Explanation, type RuleContext } from './causes.ts'

const nodesByFault = new WeakMap<RuleContext, ReadonlyMap<string, readonly GraphResource[]>>()

function faultOf({ health }: GraphResource): string {
  return `${health.reason.split(',')[0]}|${health.message}`
}

/** Degraded nodes with the same condition and message are one problem. */
export function explainNode(node: GraphResource, context: RuleContext): Explanation {
  const groups = getOrCreate(nodesByFault, context, () =>
    Map.groupBy(context.model.list(nodeKind, '').resources.toSorted(byId), faultOf),
  )
  const nodes = groups.get(faultOf(node)) ?? [node]
  const { reason, message = '', since } = node.health
  const groupTitle = reason.startsWith('NotReady')
    ? `${nodes.length} nodes are not ready`
    : `${nodes.length} nodes are degraded: ${reason}`
  return createExplanation('node', nodes[0] ?? node, {
    title: nodes.length > 1 ? groupTitle : `Node ${node.name} is degraded: ${reason}`,
    detail: message.includes('runtime network not ready')
      ? `The network plugin is not ready.\n${message}`
      : message,
    since,
  })
}
