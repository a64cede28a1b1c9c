import {
  exactOrWildcard,
  type Rule,
  type RuleAttributes,
  resourceMatches,
  ruleMatches,
} from '#shared/admission/model/rules.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { GroupVersionResource } from '#shared/cel/kubernetes/index.ts'
import { apiVersionOf, type GroupVersionKind } from '#shared/kube/index.ts'
import { findEquivalents } from './equivalents.ts'
import type { NotMatched } from './result.ts'

export type RuleMatch =
  | {
      readonly type: 'matched'
      readonly index: number
      readonly resource: GroupVersionResource
      readonly kind: GroupVersionKind
      readonly isEquivalent: boolean
    }
  | NotMatched
  | { readonly type: 'unknown'; readonly reason: string; readonly field: string }

export interface RuleSet {
  readonly rules: readonly Rule[]
  /** The field that contains the rules, such as `resourceRules`. */
  readonly field: string
  readonly matchPolicy: string
}

/**
 * Finds the first rule that matches the request exactly. With `Equivalent`, falls back to the first rule that
 * matches another version, in the API server's registration order.
 */
export function matchRules(
  { rules, field, matchPolicy }: RuleSet,
  request: TraceRequest,
  cluster: ClusterState,
): RuleMatch {
  const attributes = toAttributes(request)
  const exactIndex = rules.findIndex(rule => ruleMatches(rule, attributes) && matchesName(rule, request))
  const { resource, kind } = request
  if (exactIndex >= 0) return { type: 'matched', index: exactIndex, resource, kind, isEquivalent: false }
  if (matchPolicy !== 'Equivalent' || !rules.some(rule => couldBeEquivalent(rule, attributes, request)))
    return explainMismatch(rules, field, request)
  const { resources, incompleteReason } = findEquivalents(request, cluster)
  for (const [index, rule] of rules.entries()) {
    const equivalent = resources.find(
      candidate => ruleMatches(rule, { ...attributes, ...candidate.resource }) && matchesName(rule, request),
    )
    if (equivalent !== undefined) return { type: 'matched', index, ...equivalent, isEquivalent: true }
  }
  return incompleteReason === ''
    ? explainMismatch(rules, field, request)
    : { type: 'unknown', field, reason: `Cannot evaluate ${field}: ${incompleteReason}.` }
}

// Events are the only resource with an equivalent in another group.
function couldBeEquivalent(rule: Rule, attributes: RuleAttributes, request: TraceRequest): boolean {
  const groups = request.resource.resource === 'events' ? ['', 'events.k8s.io'] : [attributes.group]
  return (
    groups.some(group => ruleMatches(rule, { ...attributes, group, version: '' })) &&
    matchesName(rule, request)
  )
}

function toAttributes({ operation, resource, subresource, namespace }: TraceRequest): RuleAttributes {
  return { operation, ...resource, subresource, namespaced: namespace !== '' }
}

function matchesName(rule: Rule, { name }: TraceRequest): boolean {
  return rule.resourceNames.length === 0 || rule.resourceNames.includes(name)
}

/** Reports the first mismatched field of the rule that is closest to matching. */
function explainMismatch(rules: readonly Rule[], field: string, request: TraceRequest): NotMatched {
  let nearest: { readonly checkIndex: number; readonly index: number } | null = null
  for (const [index, rule] of rules.entries()) {
    const checkIndex = fieldChecks.findIndex(check => !check.matches(rule, request))
    if (checkIndex >= 0 && (nearest === null || nearest.checkIndex < checkIndex))
      nearest = { checkIndex, index }
  }
  const rule = nearest === null ? undefined : rules[nearest.index]
  const check = nearest === null ? undefined : fieldChecks[nearest.checkIndex]
  if (nearest === null || rule === undefined || check === undefined)
    return { type: 'notMatched', field, reason: `No ${field} are defined.` }
  const path = `${field}[${nearest.index}].${check.name}`
  const values = check.name === 'scope' ? [rule.scope] : rule[check.name]
  const valuesText = values.length === 0 ? 'empty' : values.map(value => value || '""').join(', ')
  return {
    type: 'notMatched',
    field: path,
    reason: `${path} (${valuesText}) does not include ${check.describe(request)}.`,
  }
}

interface RuleFieldCheck {
  readonly name: keyof Rule
  readonly matches: (rule: Rule, request: TraceRequest) => boolean
  readonly describe: (request: TraceRequest) => string
}

const formatResource = ({ resource, subresource }: TraceRequest): string =>
  subresource === '' ? resource.resource : `${resource.resource}/${subresource}`

/** In evaluation order. */
const fieldChecks: readonly RuleFieldCheck[] = [
  {
    name: 'apiGroups',
    matches: (rule, { resource }) => exactOrWildcard(rule.apiGroups, resource.group),
    describe: ({ resource }) => `group ${resource.group || '""'}`,
  },
  {
    name: 'resources',
    matches: (rule, { resource, subresource }) =>
      rule.resources.some(candidate => resourceMatches(candidate, resource.resource, subresource)),
    describe: formatResource,
  },
  {
    name: 'apiVersions',
    matches: (rule, { resource }) => exactOrWildcard(rule.apiVersions, resource.version),
    describe: ({ resource }) => apiVersionOf(resource),
  },
  {
    name: 'operations',
    matches: (rule, { operation }) => exactOrWildcard(rule.operations, operation),
    describe: ({ operation }) => operation,
  },
  {
    name: 'scope',
    matches: (rule, request) => ruleMatches(rule, toAttributes(request)),
    describe: request =>
      `${formatResource(request)}${request.namespace === '' ? '' : ` in namespace ${request.namespace}`}`,
  },
  {
    name: 'resourceNames',
    matches: matchesName,
    describe: ({ name }) => (name === '' ? 'a request without a name' : name),
  },
]
