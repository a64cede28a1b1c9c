import { type RuleAttributes, ruleMatches } from '#shared/admission/model/rules.ts'
import { isEmptySelector, type LabelSelector, selectorMatches } from '#shared/admission/model/selectors.ts'
import type { Webhook } from '#shared/admission/model/webhooks.ts'
import type { Labels } from '#shared/kube/index.ts'

/**
 * The API server's deadline for a mutating request. Source: apiserver, pkg/endpoints/handlers/rest.go,
 * requestTimeoutUpperBound.
 */
export const requestDeadlineSeconds = 34

/** Webhooks that are called in series for one request. */
export interface SlowChain {
  readonly webhooks: readonly Webhook[]
  /** Sum of the timeouts in seconds. */
  readonly seconds: number
  /** An example of an affected request, such as `create pods`. */
  readonly request: string
}

/** Whether a webhook's rules match a request. Versions are ignored with matchPolicy `Equivalent`. */
export function webhookMatches(webhook: Webhook, request: RuleAttributes): boolean {
  const effectiveRequest = webhook.matchPolicy.value === 'Exact' ? request : { ...request, version: '' }
  return webhook.rules.some(rule => ruleMatches(rule, effectiveRequest))
}

/**
 * Maps each mutating webhook to its slowest chain, if that chain can exceed the request deadline. Mutually
 * exclusive selectors are detected by trying label combinations. Match conditions are assumed to be true.
 * @param namespaces The labels of existing namespaces. Empty if unknown.
 */
export function findSlowChains(
  webhooks: readonly Webhook[],
  namespaces: readonly Labels[],
): ReadonlyMap<Webhook, SlowChain> {
  const mutating = webhooks.filter(item => item.phase === 'mutating')
  const slowest = new Map<Webhook, SlowChain>()
  const seen = new Set<string>()
  for (const request of enumerateRequests(mutating)) {
    const matching = mutating.filter(item => webhookMatches(item, request))
    const key = matching.map(item => mutating.indexOf(item)).join()
    if (sumTimeouts(matching) <= requestDeadlineSeconds || seen.has(key)) continue
    seen.add(key)
    const chain = findSlowestChain(matching, request.namespaced ? namespaces : [])
    const seconds = sumTimeouts(chain)
    if (seconds <= requestDeadlineSeconds) continue
    const slowChain = { webhooks: chain, seconds, request: formatRequest(request) }
    for (const webhook of chain) {
      if ((slowest.get(webhook)?.seconds ?? 0) < seconds) slowest.set(webhook, slowChain)
    }
  }
  return slowest
}

export function sumTimeouts(webhooks: readonly Webhook[]): number {
  return webhooks.reduce((sum, item) => sum + item.timeoutSeconds.value, 0)
}

function formatRequest(request: RuleAttributes): string {
  const suffix = request.subresource === '' ? '' : `/${request.subresource}`
  return `${request.operation.toLowerCase()} ${request.resource === '*' ? 'any resource' : request.resource}${suffix}`
}

// Returns one request per operation and resource that the rules name. Other requests cannot match a different
// set of webhooks.
function enumerateRequests(webhooks: readonly Webhook[]): readonly RuleAttributes[] {
  const requests = new Map<string, RuleAttributes>()
  for (const rule of webhooks.flatMap(item => item.rules)) {
    const operations = rule.operations.includes('*') ? ['CREATE', 'UPDATE', 'DELETE'] : rule.operations
    for (const group of rule.apiGroups) {
      for (const pattern of rule.resources) {
        const [resource = '', subresourcePattern = ''] = pattern.split('/')
        for (const operation of operations) {
          const subresource = subresourcePattern === '*' ? '' : subresourcePattern
          requests.set([operation, group, resource, subresource].join('|'), {
            operation,
            group,
            version: '',
            resource,
            subresource,
            namespaced: rule.scope !== 'Cluster',
          })
        }
      }
    }
  }
  return [...requests.values()]
}

/** Limits the number of label combinations to try. */
const maxCombinations = 512

function findSlowestChain(webhooks: readonly Webhook[], namespaces: readonly Labels[]): readonly Webhook[] {
  const objectLabelSets = labelCombinations(webhooks.map(item => item.objectSelector))
  const namespaceLabelSets = distinctNamespaces(
    namespaces.length > 0 ? namespaces : labelCombinations(webhooks.map(item => item.namespaceSelector)),
    webhooks,
  )
  let slowest: readonly Webhook[] = []
  for (const namespaceLabels of namespaceLabelSets) {
    const inNamespace = webhooks.filter(
      item => selectorMatches(item.namespaceSelector, namespaceLabels) !== false,
    )
    if (sumTimeouts(inNamespace) <= Math.max(sumTimeouts(slowest), requestDeadlineSeconds)) continue
    for (const labels of objectLabelSets) {
      const chain = inNamespace.filter(item => selectorMatches(item.objectSelector, labels) !== false)
      if (sumTimeouts(chain) > sumTimeouts(slowest)) slowest = chain
    }
  }
  return slowest
}

// Keeps one namespace from each group that the selectors treat identically.
function distinctNamespaces(namespaces: readonly Labels[], webhooks: readonly Webhook[]): readonly Labels[] {
  const selectors = new Map(
    webhooks.map(item => [JSON.stringify(item.namespaceSelector), item.namespaceSelector]),
  )
  const bySignature = new Map<string, Labels>()
  for (const labels of namespaces) {
    bySignature.set([...selectors.values()].map(item => selectorMatches(item, labels)).join(), labels)
  }
  return [...bySignature.values()]
}

/** Combines, for each key, every value that a selector mentions, one other value, and no value. */
function labelCombinations(selectors: readonly LabelSelector[]): readonly Labels[] {
  const valuesByKey = new Map<string, Set<string | null>>()
  for (const { requirements } of selectors.filter(item => !isEmptySelector(item))) {
    for (const { key, values: selectorValues } of requirements) {
      const candidates = valuesByKey.get(key) ?? new Set<string | null>([null, ''])
      for (const value of selectorValues) candidates.add(value)
      valuesByKey.set(key, candidates)
    }
  }
  let combinations: Labels[] = [{}]
  for (const [key, candidates] of valuesByKey) {
    if (combinations.length * candidates.size > maxCombinations) continue
    combinations = combinations.flatMap(labels =>
      [...candidates].map(value => (value === null ? labels : { ...labels, [key]: value })),
    )
  }
  return combinations
}
