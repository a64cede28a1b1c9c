/** The rows and filters of the Policies table. */

import type { LocalRow } from '#renderer/components/table/index.ts'
import type { Tone } from '#renderer/components/ui/index.ts'
import { describeRules } from '#shared/admission/model/format.ts'
import { mayMatchResource } from '#shared/admission/model/rules.ts'
import type { Column } from '#shared/ipc/index.ts'
import { actionsOf, getPolicyProblems } from '#shared/policy/catalog/catalog.ts'
import type { CatalogPolicy } from '#shared/policy/catalog/types.ts'
import { pluralize, splitFilterTerms, truncate } from '#shared/text/index.ts'
import { getReach, type PolicyListing } from './policyListings.ts'
import {
  formatMissingResults,
  formatViolations,
  getPolicyViolations,
  hasValidatingAction,
  type PolicyResults,
  type Violations,
} from './violations.ts'

export interface PolicyRow extends PolicyListing {
  /** Red for a broken policy. Amber for a risk, or for existing objects that could not be updated. */
  readonly tone: Tone | undefined
  readonly violations: Violations | null
  /** The text of the Violations column. */
  readonly result: string
}

/** Empty values match everything. */
export interface PolicyFilter {
  readonly text: string
  readonly engine: string
  readonly resource: string
}

export const noFilter: PolicyFilter = { text: '', engine: '', resource: '' }

const maxRuleLength = 200
const scrollbarWidth = 16
const nameCharWidth = 6.8
const collator = new Intl.Collator('en', { numeric: true })
const tonesWorstFirst: readonly (Tone | undefined)[] = ['bad', 'warning', 'unknown', undefined]

/** Broken policies come first, then those that deny most widely. Unused policies come last. */
export function buildPolicyRows(
  listings: readonly PolicyListing[],
  results: PolicyResults,
): readonly PolicyRow[] {
  const rows = listings.map((listing): PolicyRow => {
    const { policy, constraint, problem } = listing
    const violations = getPolicyViolations(
      policy,
      results,
      ({ binding }) => constraint === undefined || binding === undefined || binding === constraint.name,
    )
    const tone = problem?.tone ?? (violations?.byEffect.denied ? 'warning' : undefined)
    return { ...listing, tone, violations, result: describeResult(listing, violations, results) }
  })
  return rows.sort(
    (a, b) =>
      Number(a.isUnused) - Number(b.isUnused) ||
      tonesWorstFirst.indexOf(a.tone) - tonesWorstFirst.indexOf(b.tone) ||
      getReach(b) - getReach(a) ||
      collator.compare(a.name, b.name),
  )
}

function describeResult(
  { policy, problem, isUnused }: PolicyListing,
  violations: Violations | null,
  results: PolicyResults,
): string {
  const counts = violations?.count ? formatViolations(violations) : ''
  if (problem !== null)
    return [problem.label, problem.tone === 'bad' ? '' : counts].filter(Boolean).join(' · ')
  if (isUnused) return counts || (policy.bindings.length === 0 ? 'Not bound' : '–')
  if (violations !== null) return formatViolations(violations)
  return hasValidatingAction(policy) ? formatMissingResults(policy, results) : '–'
}

export const columnNames = { name: 'Name', rule: 'Rule', engine: 'Engine', violations: 'Violations' } as const

interface PolicyTable {
  readonly columns: readonly Column[]
  readonly rows: readonly LocalRow[]
  /** In pixels, by column name. */
  readonly widths: Readonly<Record<string, number>>
}

/** The cells of drawn columns hold their sort keys. A narrow table omits the engine, which the details show. */
export function buildPolicyTable(
  rows: readonly PolicyRow[],
  namespaceCount: number | undefined,
  width: number,
): PolicyTable {
  const isNarrow = width < 940
  const barColumn = namespaceCount === undefined ? 'Namespaces' : pluralize(namespaceCount, 'namespace')
  const definitions: readonly (readonly [string, string, (row: PolicyRow, index: number) => string])[] = [
    [
      columnNames.name,
      'Name of the policy, or of a Gatekeeper constraint and its template',
      row => row.shortName,
    ],
    [columnNames.rule, 'The policy’s own message or description', getRuleText],
    [columnNames.engine, 'The component that evaluates the policy', row => row.policy.engine],
    [
      barColumn,
      'The strictest action in each namespace',
      row => String(Number.MAX_SAFE_INTEGER - getReach(row)),
    ],
    [
      columnNames.violations,
      'Problems, and existing objects that violate the policy',
      (_, index) => String(index),
    ],
  ]
  const shown = definitions.filter(([name]) => !isNarrow || name !== columnNames.engine)
  const fixed = {
    [columnNames.engine]: isNarrow ? 0 : 100,
    [barColumn]: isNarrow ? 240 : 290,
    [columnNames.violations]: isNarrow ? 150 : 170,
  }
  const rest = Math.max(
    260,
    Object.values(fixed).reduce((left, used) => left - used, width - scrollbarWidth),
  )
  const longestName = rows.reduce((max, { shortName }) => Math.max(max, shortName.length), 10)
  const nameWidth = Math.round(Math.min(rest / 2, longestName * nameCharWidth + 36))
  return {
    columns: shown.map(([name, description]) => ({ name, description, type: 'string', priority: 0 })),
    rows: rows.map((row, index) => ({
      key: row.key,
      namespace: '',
      name: row.shortName,
      cells: shown.map(([, , getCell]) => getCell(row, index)),
    })),
    widths: { ...fixed, [columnNames.name]: nameWidth, [columnNames.rule]: rest - nameWidth },
  }
}

/** Falls back to the first expression if the policy has no message or description. */
export function getRuleText({ summary, policy }: PolicyListing): string {
  const code = policy.rules.find(({ path }) => /(validations|mutations)\[/.test(path))?.code
  return (
    summary || truncate(code?.text.replace(/\s+/g, ' ') ?? describeRules(policy.resourceRules), maxRuleLength)
  )
}

function getSearchText({ name, policy, summary }: PolicyListing): string {
  const terms = [
    ...[name, summary, policy.engine, policy.kind, policy.check?.label ?? '', ...actionsOf(policy)],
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
  return terms.join('\n').toLowerCase()
}

export function filterRows(rows: readonly PolicyRow[], filter: PolicyFilter): readonly PolicyRow[] {
  const terms = splitFilterTerms(filter.text)
  const [resource = '', subresource = ''] = filter.resource.split('/')
  return rows.filter(row => {
    const { policy } = row
    const text = terms.length === 0 ? '' : getSearchText(row)
    return (
      terms.every(term => text.includes(term)) &&
      (filter.engine === '' || policy.engine === filter.engine) &&
      (resource === '' || mayMatchResource(policy.resourceRules, resource, subresource))
    )
  })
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
