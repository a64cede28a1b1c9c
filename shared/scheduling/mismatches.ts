/** Names the label or taint behind a scheduler's message, which only counts nodes. */

import { at, type KubeObject, listAt, stringMapAt, textAt } from '#shared/kube/index.ts'
import { cordonTaint } from './findNode.ts'
import { matchesNodeSelector, requiredField, tolerates } from './nodeRules.ts'

const maxValues = 4

/** For a Pod whose `nodeSelector` and node affinity match none of the nodes. */
export function describeLabelMismatch(pod: KubeObject, nodes: readonly KubeObject[]): string {
  const selector = Object.entries(stringMapAt(pod, 'spec', 'nodeSelector') ?? {}).map(([key, value]) => ({
    key,
    operator: 'In',
    values: [value],
  }))
  const terms = listAt(pod, 'spec', 'affinity', 'nodeAffinity', requiredField, 'nodeSelectorTerms')
  const sentences = (terms.length > 0 ? terms : [{}]).map(term => {
    const required = [...selector, ...listAt(term, 'matchExpressions')]
    const unmet = required.filter(
      item =>
        !nodes.some(node => matchesNodeSelector({ nodeSelectorTerms: [{ matchExpressions: [item] }] }, node)),
    )
    if (unmet.length === 0) {
      const all = [...required, ...listAt(term, 'matchFields')].map(formatRequirement)
      return all.length === 0
        ? 'An empty node affinity term matches no node.'
        : `No single node has ${all.join(' and ')}.`
    }
    const key = textAt(unmet[0], 'key')
    const values = [...new Set(nodes.map(node => textAt(node.metadata.labels, key)).filter(Boolean))].sort()
    const sentence = `No node has ${unmet.map(formatRequirement).join(' or ')}.`
    return values.length === 0
      ? sentence
      : `${sentence} Values of ${key} include ${values.slice(0, maxValues).join(', ')}.`
  })
  return [...new Set(sentences)].join(' ')
}

function formatRequirement(requirement: unknown): string {
  const key = textAt(requirement, 'key')
  const operator = textAt(requirement, 'operator')
  const values = listAt(requirement, 'values')
  if (operator === 'Exists') return `the label ${key}`
  if (operator === 'DoesNotExist') return `labels without ${key}`
  return operator === 'In' && values.length === 1
    ? `${key}=${values[0]}`
    : `${key} ${operator} (${values.join(', ')})`
}

/** The taints that keep the Pod off the node, as `key=value:effect`. A cordon counts as its taint. */
export function listUntoleratedTaints(pod: KubeObject, node: KubeObject): readonly string[] {
  const taints = [
    ...listAt(node, 'spec', 'taints'),
    ...(at(node, 'spec', 'unschedulable') === true ? [cordonTaint] : []),
  ]
  return taints
    .filter(taint => textAt(taint, 'effect') !== 'PreferNoSchedule' && !tolerates(pod, taint))
    .map(
      taint =>
        `${[textAt(taint, 'key'), textAt(taint, 'value')].filter(Boolean).join('=')}:${textAt(taint, 'effect')}`,
    )
}
