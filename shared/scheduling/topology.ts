/** The constraints that depend on where other Pods run. */

import { getOrCreate } from '#shared/async/index.ts'
import { namespaceOf, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  fieldsOf,
  isSet,
  type KubeObject,
  type LabelSelector,
  listAt,
  matchesLabels,
  numberAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import { matchesNodeAffinity, requiredField, toleratesNode } from './nodeRules.ts'
import type { NodeFilter, SchedulingState } from './types.ts'

const podsWithAffinity = new WeakMap<readonly KubeObject[], readonly KubeObject[]>()

export function createTopologyFilters(pod: KubeObject, state: SchedulingState): readonly NodeFilter[] {
  return [
    ...createSpreadFilters(pod, state),
    createAffinityFilter(pod, state),
    ...createAntiAffinityFilters(pod, state),
  ]
}

function termsOf(pod: KubeObject, field: 'podAffinity' | 'podAntiAffinity'): readonly unknown[] {
  return listAt(pod, 'spec', 'affinity', field, requiredField)
}

function domainOf(node: KubeObject | undefined, term: unknown): string | undefined {
  return ownValue(node?.metadata.labels ?? {}, textAt(term, 'topologyKey'))
}

function findDomains(
  pods: readonly KubeObject[],
  term: unknown,
  nodes: SchedulingState['nodes'],
): readonly string[] {
  return pods.flatMap(pod => domainOf(nodes.get(textAt(pod, 'spec', 'nodeName')), term) ?? [])
}

function isInDomains(node: KubeObject, term: unknown, domains: readonly string[]): boolean {
  const domain = domainOf(node, term)
  return domain !== undefined && domains.includes(domain)
}

/** Null matches no Pods. */
function selectorOf(term: unknown, { metadata: { labels = {} } }: KubeObject): LabelSelector | null {
  const selector = selectorAt(term, 'labelSelector')
  const fromKeys = (field: string, operator: 'in' | 'notIn'): LabelSelector =>
    listAt(term, field)
      .map(String)
      .filter(key => Object.hasOwn(labels, key))
      .map(key => ({ key, operator, values: [textAt(labels, key)] }))
  return (
    selector && [...selector, ...fromKeys('matchLabelKeys', 'in'), ...fromKeys('mismatchLabelKeys', 'notIn')]
  )
}

function namespacesOf(term: unknown, owner: KubeObject): readonly string[] {
  const namespaces = listAt(term, 'namespaces').map(String)
  return namespaces.length > 0 || isSet(term, 'namespaceSelector') ? namespaces : [namespaceOf(owner)]
}

function matchesTerm(term: unknown, owner: KubeObject, pod: KubeObject, state: SchedulingState): boolean {
  const selector = selectorOf(term, owner)
  if (selector === null || !matchesLabels(selector, pod.metadata.labels)) return false
  if (namespacesOf(term, owner).includes(namespaceOf(pod))) return true
  const namespaceSelector = selectorAt(term, 'namespaceSelector')
  return (
    namespaceSelector !== null && matchesLabels(namespaceSelector, state.namespaceLabels(namespaceOf(pod)))
  )
}

function findMatches(term: unknown, owner: KubeObject, state: SchedulingState): readonly KubeObject[] {
  const selector = selectorOf(term, owner)
  if (selector === null) return []
  return isSet(term, 'namespaceSelector')
    ? state.selectPods('', selector).filter(pod => matchesTerm(term, owner, pod, state))
    : namespacesOf(term, owner).flatMap(namespace => state.selectPods(namespace, selector))
}

function createAffinityFilter(pod: KubeObject, state: SchedulingState): NodeFilter {
  const terms = termsOf(pod, 'podAffinity')
  const matchesAll = (other: KubeObject): boolean => terms.every(term => matchesTerm(term, pod, other, state))
  const matches = findMatches(terms[0], pod, state).filter(matchesAll)
  const rules = terms.map(term => ({ term, domains: findDomains(matches, term, state.nodes) }))
  // The first Pod of a group with affinity to itself may go anywhere.
  const isFirst = rules.every(({ domains }) => domains.length === 0) && matchesAll(pod)
  return node =>
    rules.every(({ term, domains }) =>
      isFirst ? domainOf(node, term) !== undefined : isInDomains(node, term, domains),
    )
      ? null
      : "node(s) didn't match pod affinity rules"
}

/** Whether a Pod spec keeps other Pods out of more than its own node, such as its zone. */
export function hasWideAntiAffinity(spec: unknown): boolean {
  return listAt(spec, 'affinity', 'podAntiAffinity', requiredField).some(
    term => at(term, 'topologyKey') !== 'kubernetes.io/hostname',
  )
}

/** Pods on other nodes are checked only in the Pod's own namespace, because the rest needs every Pod of the cluster. */
function createAntiAffinityFilters(pod: KubeObject, state: SchedulingState): readonly NodeFilter[] {
  const avoid = (pods: readonly KubeObject[], term: unknown, reason: string): NodeFilter => {
    const domains = findDomains(pods, term, state.nodes)
    return node => (isInDomains(node, term, domains) ? reason : null)
  }
  const avoidExisting = (others: readonly KubeObject[]): readonly NodeFilter[] =>
    getOrCreate(podsWithAffinity, others, () => others.filter(({ spec }) => fieldsOf(spec).affinity)).flatMap(
      other =>
        termsOf(other, 'podAntiAffinity')
          .filter(term => matchesTerm(term, other, pod, state))
          .map(term => avoid([other], term, "node(s) didn't satisfy existing pods anti-affinity rules")),
    )
  return [
    ...termsOf(pod, 'podAntiAffinity').map(term =>
      avoid(findMatches(term, pod, state), term, "node(s) didn't match pod anti-affinity rules"),
    ),
    ...avoidExisting(state.podsWithAntiAffinity(namespaceOf(pod))),
    node =>
      avoidExisting(state.podsOnNode(node.metadata.name))
        .map(filter => filter(node))
        .find(Boolean) ?? null,
  ]
}

function createSpreadFilters(pod: KubeObject, state: SchedulingState): readonly NodeFilter[] {
  const constraints = listAt(pod, 'spec', 'topologySpreadConstraints').filter(
    item => textAt(item, 'whenUnsatisfiable') === 'DoNotSchedule',
  )
  return constraints.map(constraint => {
    const nodes = new Map(
      [...state.nodes].filter(
        ([, node]) =>
          constraints.every(item => domainOf(node, item) !== undefined) &&
          (textAt(constraint, 'nodeAffinityPolicy') === 'Ignore' || matchesNodeAffinity(pod, node)) &&
          (textAt(constraint, 'nodeTaintsPolicy') !== 'Honor' || toleratesNode(pod, node)),
      ),
    )
    const counts = new Map([...nodes.values()].map(node => [domainOf(node, constraint), 0]))
    const selector = selectorOf(constraint, pod)
    // An empty selector counts no Pods.
    const matches = selector?.length ? state.selectPods(namespaceOf(pod), selector) : []
    for (const domain of findDomains(matches, constraint, nodes))
      counts.set(domain, (counts.get(domain) ?? 0) + 1)
    const minCount =
      counts.size < (numberAt(constraint, 'minDomains') ?? 1) ? 0 : Math.min(...counts.values())
    const selfCount = Number(selector !== null && matchesLabels(selector, pod.metadata.labels))
    return node => {
      const domain = domainOf(node, constraint)
      if (domain === undefined)
        return "node(s) didn't match pod topology spread constraints (missing required label)"
      const skew = (counts.get(domain) ?? 0) + selfCount - minCount
      return skew > (numberAt(constraint, 'maxSkew') ?? 1)
        ? "node(s) didn't match pod topology spread constraints"
        : null
    }
  })
}
