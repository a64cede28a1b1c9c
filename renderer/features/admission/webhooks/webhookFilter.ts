import type { WebhookStatuses } from '#renderer/components/problems/webhookStatus.ts'
import { requestDeadlineSeconds, sumTimeouts } from '#shared/admission/inventory/chains.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { allOperations, exactOrWildcard, type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import { pluralize, splitFilterTerms } from '#shared/text/index.ts'

export interface WebhookFilter {
  readonly text: string
  /** Empty matches any operation. */
  readonly operation: string
  /** `resource` or `resource.group`, optionally with `/subresource`. Empty matches any resource. */
  readonly resource: string
  /** Empty matches any namespace. */
  readonly namespace: string
  readonly severity: 'all' | 'failing' | 'atRisk'
}

export type RequestFilter = Pick<WebhookFilter, 'operation' | 'resource' | 'namespace'>

export const noFilter: WebhookFilter = {
  text: '',
  operation: '',
  resource: '',
  namespace: '',
  severity: 'all',
}

/** Always offered in the filter, even if no rule names them. */
const commonResources = ['pods', 'services', 'configmaps', 'secrets', 'namespaces', 'deployments.apps']

/** Returns the common resources and every resource named by a rule, sorted. */
export function getResourceChoices(webhooks: readonly WebhookEntry[]): readonly string[] {
  const choices = new Set(commonResources)
  for (const { webhook } of webhooks) {
    for (const rule of webhook.rules) {
      for (const group of rule.apiGroups.filter(pattern => pattern !== '*')) {
        for (const resource of rule.resources.filter(pattern => !pattern.includes('*'))) {
          choices.add(formatChoice(group, resource))
        }
      }
    }
  }
  return [...choices].sort()
}

function formatChoice(group: string, resource: string): string {
  if (group === '') return resource
  const [name = '', sub] = resource.split('/')
  return `${name}.${group}${sub === undefined ? '' : `/${sub}`}`
}

export function parseChoice(choice: string): {
  readonly group: string
  readonly resource: string
  readonly subresource: string
} {
  const [qualifiedName = '', subresource = ''] = choice.split('/')
  const dot = qualifiedName.indexOf('.')
  if (dot < 0) return { group: '', resource: qualifiedName, subresource }
  return { group: qualifiedName.slice(dot + 1), resource: qualifiedName.slice(0, dot), subresource }
}

export function filterWebhooks(
  webhooks: readonly WebhookEntry[],
  filter: WebhookFilter,
  statuses: WebhookStatuses = new Map(),
): readonly WebhookEntry[] {
  const terms = splitFilterTerms(filter.text)
  return webhooks.filter(entry => {
    const text = terms.length === 0 ? '' : `${getRowText(entry)} ${getWildcardText(entry, webhooks)}`
    return (
      terms.every(term => text.includes(term)) &&
      matchesRequest(entry.webhook.rules, filter) &&
      matchesNamespace(entry, filter.namespace) &&
      (filter.severity === 'all' || severityOf(entry, statuses) === filter.severity)
    )
  })
}

/** Returns the searchable text of a webhook's row, including its problems. */
function getRowText(entry: WebhookEntry): string {
  const { webhook, path, certificate, endpoint, problems } = entry
  const labels = [certificate.label, endpoint.label, ...problems.map(problem => problem.label)].join(' ')
  const names = `${webhook.configuration} ${webhook.name} ${entry.ruleSummary} ${entry.scopeSummary} ${path.address}`
  return `${names} ${webhook.failurePolicy.value} ${labels}`.toLowerCase()
}

// Returns the resources that a webhook matches through wildcards, so that a search finds it. A match-all rule
// is not expanded into resources, so it uses all resource choices.
function getWildcardText(
  { webhook, wildcardResources }: WebhookEntry,
  webhooks: readonly WebhookEntry[],
): string {
  const matchesAll = webhook.rules.some(
    rule =>
      rule.resources.some(pattern => pattern === '*' || pattern === '*/*') && rule.apiGroups.includes('*'),
  )
  return [...wildcardResources, ...(matchesAll ? getResourceChoices(webhooks) : [])].join(' ').toLowerCase()
}

/** Reports how many webhooks match the search text only through a wildcard. Empty if none do. */
export function formatWildcardHint(webhooks: readonly WebhookEntry[], filter: WebhookFilter): string {
  const terms = splitFilterTerms(filter.text)
  const count = webhooks.filter(entry => !terms.every(term => getRowText(entry).includes(term))).length
  return count === 0 ? '' : `${count} matched by a wildcard rule`
}

/** Returns `10 webhooks`, or `3 of 10 webhooks` if the filter hides some. */
export function formatWebhookCount(count: number, total: number): string {
  const totalText = pluralize(total, 'webhook')
  return count === total ? totalText : `${count} of ${totalText}`
}

export function hasRequest({ operation, resource, namespace }: RequestFilter): boolean {
  return operation + resource + namespace !== ''
}

export function matchesRequest(rules: readonly Rule[], { operation, resource }: RequestFilter): boolean {
  if (resource === '')
    return operation === '' || rules.some(rule => exactOrWildcard(rule.operations, operation))
  const operations = operation === '' ? allOperations : [operation]
  // The resource's scope is unknown here, so accept either.
  const requests = operations.flatMap(candidate =>
    [true, false].map(namespaced => ({
      operation: candidate,
      version: '',
      ...parseChoice(resource),
      namespaced,
    })),
  )
  return requests.some(request => rules.some(rule => ruleMatches(rule, request)))
}

// A webhook that matches only cluster-scoped kinds matches no namespace. If its namespaces are unknown, it
// matches every namespace.
function matchesNamespace({ matchScope: scope }: WebhookEntry, namespace: string): boolean {
  if (namespace === '') return true
  return scope.hasNamespacedKinds && (scope.namespaces === null || scope.namespaces.includes(namespace))
}

/** Explains which filters caused the empty result. */
export function describeNoMatches(webhooks: readonly WebhookEntry[], filter: WebhookFilter): string {
  const text = filter.text.trim()
  if (text === '') return 'No webhook matches the selected filters.'
  const withoutText = filterWebhooks(webhooks, { ...filter, text: '' })
  if (withoutText.length === 0) return `No webhook matches the selected filters and “${text}”.`
  const qualifier = withoutText.length === webhooks.length ? '' : ' that matches the selected filters'
  return `No webhook${qualifier} has “${text}” in its name, rules, address or problems.`
}

export function severityOf(entry: WebhookEntry, statuses: WebhookStatuses): 'failing' | 'atRisk' | 'ok' {
  const status = statuses.get(entry.id)?.status
  if (status === 'failing') return 'failing'
  return status === 'slow' || entry.problems.some(({ id }) => id !== 'unchecked') ? 'atRisk' : 'ok'
}

/**
 * Describes the total timeout of the mutating webhooks. Empty unless a resource and an operation are
 * selected.
 */
export function formatTimeoutHint(webhooks: readonly WebhookEntry[], filter: WebhookFilter): string {
  if (filter.resource === '' || filter.operation === '') return ''
  const mutating = webhooks.filter(entry => entry.webhook.phase === 'mutating')
  if (mutating.length === 0) return ''
  const seconds = sumTimeouts(mutating.map(entry => entry.webhook))
  const namespaceSuffix = filter.namespace === '' ? '' : ` in ${filter.namespace}`
  const request = `${filter.operation.toLowerCase()} ${filter.resource}${namespaceSuffix}`
  return `${request}: mutating webhook timeouts add up to ${seconds} s (request timeout: ${requestDeadlineSeconds} s)`
}
