/** The rows and filters of the Policies table. */

import type { LocalRow } from '#renderer/components/table/index.ts'
import { statusCell } from '#renderer/components/view/Status.tsx'
import { describeResources } from '#shared/admission/model/format.ts'
import { resourceMatches } from '#shared/admission/model/rules.ts'
import type { Column } from '#shared/ipc/index.ts'
import {
  actionsOf,
  getPolicyProblems,
  getPolicyStatus,
  toListEntries,
} from '#shared/policy/catalog/catalog.ts'
import { canApply, computeCoverage, createNamespaceResolver } from '#shared/policy/catalog/coverage.ts'
import type { CatalogPolicy, PolicyCatalog, PolicyStatus } from '#shared/policy/catalog/types.ts'
import { formatViolationCount, getPolicyViolations, type PolicyResults } from './violations.ts'

export interface PolicyRow extends LocalRow {
  readonly policy: CatalogPolicy
  readonly status: PolicyStatus
  /** Lowercase text for the filter. */
  readonly searchText: string
}

/** Empty values match everything. */
export interface PolicyFilter {
  readonly text: string
  readonly engine: string
  readonly namespace: string
  readonly resource: string
}

export const noFilter: PolicyFilter = { text: '', engine: '', namespace: '', resource: '' }

const columns: readonly Column[] = Object.entries({
  Name: 'Name of the policy, or of a Gatekeeper constraint and its template',
  Status: 'The worst problem of the policy and its bindings',
  Engine: 'The component that evaluates the policy',
  Action: 'The actions of all bindings',
  Resources: 'The resources that the policy matches',
  Namespaces: 'The namespaces that the bindings select',
  Violations: 'Violations from reports and the last audit. A dash means not checked.',
}).map(([name, description]) => ({ name, description, type: 'string', priority: 0 }))

const isShownWhenNarrow = columns.map(({ name }) => !['Engine', 'Resources', 'Namespaces'].includes(name))
const narrowColumns = columns.filter((_, index) => isShownWhenNarrow[index])

/** A narrow table omits the columns that the details pane and the filters also show. */
export function buildPolicyTable(
  rows: readonly PolicyRow[],
  isNarrow: boolean,
): { readonly columns: readonly Column[]; readonly rows: readonly LocalRow[] } {
  if (!isNarrow) return { columns, rows }
  return {
    columns: narrowColumns,
    rows: rows.map(row => ({ ...row, cells: row.cells.filter((_, index) => isShownWhenNarrow[index]) })),
  }
}

const collator = new Intl.Collator('en', { numeric: true })

/** Sorted by status, worst first, and then by name. */
export function buildPolicyRows(
  catalog: PolicyCatalog,
  results: PolicyResults | null,
  isStale: boolean,
): readonly PolicyRow[] {
  const resolveNamespaces = createNamespaceResolver(catalog.namespaces)
  const rows = catalog.policies.flatMap(toListEntries).map(({ key, name, policy, constraint }): PolicyRow => {
    const current = getPolicyStatus(policy)
    const status: PolicyStatus =
      isStale && current.tone === 'good' ? { tone: 'unknown', label: 'Unknown' } : current
    const cells = [
      name,
      statusCell(status),
      policy.engine,
      actionsOf(policy).join(', ') || '–',
      describeResources(policy.resourceRules) || '–',
      formatNamespaces(policy, resolveNamespaces, catalog.namespaces?.length ?? 0),
      formatViolationCount(getPolicyViolations(policy, results, constraint?.name)),
    ]
    const terms = [policy.name, policy.engine, ...actionsOf(policy), status.label, ...getSearchTerms(policy)]
    const searchText = terms.join('\n').toLowerCase()
    return { key, namespace: '', name, cells, policy, status, searchText }
  })
  return rows.sort(
    (a, b) =>
      collator.compare(statusCell(a.status), statusCell(b.status)) || collator.compare(a.name, b.name),
  )
}

function formatNamespaces(
  policy: CatalogPolicy,
  resolveNamespaces: ReturnType<typeof createNamespaceResolver>,
  total: number,
): string {
  const bindings = policy.bindings.filter(
    ({ namespaces, outcomeOverride }) => namespaces !== null && outcomeOverride?.state !== 'inactive',
  )
  if (bindings.length === 0) return policy.fallbackOutcome?.state === 'unknown' ? 'Unknown' : '–'
  if (policy.resourceRules.length === 0) return 'Unknown'
  // Only Kyverno and Gatekeeper policies have `webhooks`. The engine's namespace exclusions may be unreadable.
  if (policy.webhooks && bindings.some(({ outcomeOverride }) => outcomeOverride?.state === 'unknown'))
    return 'Unknown'
  if (bindings.some(({ namespaces }) => namespaces?.length === 0)) return 'All'
  const lists = bindings.map(resolveNamespaces)
  return lists.includes(null) ? 'Unknown' : `${new Set(lists.flat()).size} of ${total}`
}

function getSearchTerms(policy: CatalogPolicy): readonly string[] {
  return [
    policy.kind,
    policy.check?.label ?? '',
    ...policy.resourceRules.flatMap(({ resources }) => resources),
    ...policy.rules.flatMap(({ message, code, messageCode }) => [
      message,
      code?.text ?? '',
      messageCode?.text ?? '',
    ]),
    ...policy.bindings.flatMap(({ name, parameter }) => [name, parameter?.kind ?? '', parameter?.name ?? '']),
    ...(policy.related ?? []).map(({ ref }) => ref.name),
    ...getPolicyProblems(policy).map(({ label }) => label),
  ]
}

export function filterRows(
  rows: readonly PolicyRow[],
  filter: PolicyFilter,
  namespaces: PolicyCatalog['namespaces'],
): readonly PolicyRow[] {
  const terms = filter.text.toLowerCase().split(/\s+/)
  const namespace = namespaces?.find(({ name }) => name === filter.namespace) ?? {
    name: filter.namespace,
    labels: null,
  }
  const [resource = '', subresource = ''] = filter.resource.split('/')
  return rows.filter(
    ({ policy, searchText }) =>
      terms.every(term => searchText.includes(term)) &&
      (filter.engine === '' || policy.engine === filter.engine) &&
      (filter.namespace === '' || canApply(computeCoverage(policy, namespace).state)) &&
      (resource === '' ||
        policy.resourceRules.some(rule =>
          rule.resources.some(pattern => resourceMatches(pattern, resource, subresource)),
        )),
  )
}

/** Returns the non-wildcard resources that appear in any policy's rules. */
export function getResourceChoices(policies: readonly CatalogPolicy[]): readonly string[] {
  const patterns = policies.flatMap(({ resourceRules }) =>
    resourceRules.flatMap(({ resources }) => resources),
  )
  return [...new Set(patterns.map(pattern => pattern.replace(/\/\*$/, '')))]
    .filter(pattern => !pattern.includes('*'))
    .sort()
}
