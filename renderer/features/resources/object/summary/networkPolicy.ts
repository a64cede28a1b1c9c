import { selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  isSet,
  type KubeObject,
  listAt,
  numberAt,
  printLabelSelector,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { type Summary, type SummaryTable, scalarText, textPart, toField } from './summaryFields.ts'

type Direction = 'Ingress' | 'Egress'

export function summarizeNetworkPolicy(policy: KubeObject): Summary {
  const policyTypes = stringsOf(at(policy, 'spec', 'policyTypes'))
  const rulesOf = (direction: Direction): readonly unknown[] =>
    listAt(policy, 'spec', direction.toLowerCase())
  // Without policyTypes, a policy always restricts ingress, and restricts egress if it has egress rules.
  const isRestricted = (direction: Direction): boolean =>
    policyTypes.length > 0
      ? policyTypes.includes(direction)
      : direction === 'Ingress' || rulesOf(direction).length > 0
  const describeEffect = (direction: Direction): string => {
    if (!isRestricted(direction)) return 'Not restricted by this policy'
    return rulesOf(direction).length === 0
      ? 'Denied, unless another policy allows it'
      : 'Denied, unless this or another policy allows it'
  }
  const directions = ['Ingress', 'Egress'] as const
  return {
    fields: [
      ...toField('Applies to', textPart(`${describePods(at(policy, 'spec'))} in this namespace`)),
      ...directions.flatMap(direction => toField(direction, textPart(describeEffect(direction)))),
    ],
    tables: directions.filter(isRestricted).map(direction => buildRuleTable(direction, rulesOf(direction))),
  }
}

function buildRuleTable(direction: Direction, rules: readonly unknown[]): SummaryTable {
  const [field, column, anyPeer] =
    direction === 'Ingress' ? ['from', 'From', 'Any source'] : ['to', 'To', 'Any destination']
  const rows = rules.flatMap(rule => {
    const peers = listAt(rule, field).map(describePeer)
    const ports = listAt(rule, 'ports').map(formatPort).join(', ') || 'All ports'
    return (peers.length === 0 ? [anyPeer] : peers).map(peer => [[textPart(peer)], [textPart(ports)]])
  })
  return { title: `Allowed ${direction.toLowerCase()}`, columns: [column, 'Ports'], rows }
}

/** Empty if the selector matches everything. */
function formatSelector(parent: unknown, field: string): string {
  if (!isSet(parent, field)) return ''
  const selector = selectorAt(parent, field)
  return selector === null
    ? '(invalid selector)'
    : printLabelSelector(selector).replace(/ in \(([^,()]*)\)/g, '=$1')
}

function describePods(parent: unknown): string {
  const selector = formatSelector(parent, 'podSelector')
  return selector === '' ? 'All Pods' : `Pods with ${selector}`
}

function describePeer(peer: unknown): string {
  const cidr = textAt(peer, 'ipBlock', 'cidr')
  const except = stringsOf(at(peer, 'ipBlock', 'except'))
  if (cidr !== '') return except.length === 0 ? cidr : `${cidr} except ${except.join(', ')}`
  if (!isSet(peer, 'namespaceSelector')) return `${describePods(peer)} in this namespace`
  const selector = formatSelector(peer, 'namespaceSelector')
  if (selector === '') return `${describePods(peer)} in all namespaces`
  const [, name] = /^kubernetes\.io\/metadata\.name=([^,]+)$/.exec(selector) ?? []
  return `${describePods(peer)} in ${name === undefined ? `namespaces with ${selector}` : `namespace ${name}`}`
}

function formatPort(entry: unknown): string {
  const protocol = textAt(entry, 'protocol') || 'TCP'
  const port = scalarText(at(entry, 'port'))
  const endPort = numberAt(entry, 'endPort')
  if (port === '') return `All ${protocol} ports`
  return endPort === null ? `${protocol} ${port}` : `${protocol} ${port}–${endPort}`
}
