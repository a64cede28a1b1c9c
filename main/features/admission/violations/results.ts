/** Merged violations. `truncations` lists the Gatekeeper constraints whose status omits some violations. */

import type {
  Violation,
  ViolationCount,
  ViolationGroup,
  ViolationQuery,
  ViolationScope,
  ViolationTruncation,
} from '#shared/ipc/index.ts'
import { compareNames, omitUndefined, parseApiVersion } from '#shared/kube/index.ts'
import { getSourceRule, isViolation, ruleLabel } from '#shared/policy/audit/labels.ts'
import { groupByOwner, namespaceOf, type OwnerResolver, toPodRule } from '#shared/policy/audit/owners.ts'
import { excludeAudited, type ReportedFindings } from '#shared/policy/audit/reported.ts'
import { type AuditFinding, auditEffects, type UnevaluatedRule } from '#shared/policy/audit/types.ts'
import { splitFilterTerms } from '#shared/text/index.ts'

export interface Results {
  readonly rows: readonly Violation[]
  readonly truncations: readonly ViolationTruncation[]
}

/** Used for a rule that was not evaluated. Its row has a count in `objects` instead of one object. */
const noObject = { apiVersion: '', kind: '', namespace: '', name: '' }

export function mergeResults(
  audited: readonly AuditFinding[],
  notEvaluated: readonly UnevaluatedRule[],
  reported: readonly ReportedFindings[],
): Results {
  const reportedFindings = reported.flatMap(({ findings }) => findings)
  const rows: readonly Violation[] = [
    ...audited,
    ...notEvaluated.map(({ reason, ...rule }) => ({
      ...rule,
      effect: 'unknown' as const,
      message: reason,
      object: noObject,
    })),
    ...excludeAudited(audited, reportedFindings),
  ]
  const reportedTruncations = reported.flatMap(({ truncation }) => truncation ?? [])
  const listedCounts = countBy(reportedTruncations.length === 0 ? [] : rows.filter(isViolation), row => {
    const { kind, policy, binding } = getSourceRule(row)
    return kind === 'ConstraintTemplate' ? `${policy}/${binding}` : undefined
  })
  const truncations = reportedTruncations
    .map(({ policy, binding = '', total }) => ({
      policy,
      binding,
      total,
      listed: listedCounts[`${policy}/${binding}`] ?? 0,
    }))
    .filter(truncation => truncation.listed < truncation.total)
  return { rows, truncations }
}

/** Drops an object's unknown result for a rule if Kyverno or Gatekeeper has reported the actual result. */
export function dropResolvedUnknowns(rows: readonly Violation[]): readonly Violation[] {
  const keyOf = ({ kind, policy, binding, rule, object }: Violation): string =>
    [kind, policy, binding, rule, object.kind].join('/')
  const reportedKeys = new Set(rows.filter(({ source }) => source !== undefined).map(keyOf))
  return rows.filter(row => row.effect !== 'unknown' || !reportedKeys.has(keyOf(row)))
}

export function countBy<Key extends string>(
  rows: readonly Violation[],
  keyOf: (row: Violation) => Key | undefined,
): Partial<Record<Key, number>> {
  const counts: Partial<Record<Key, number>> = {}
  for (const row of rows) {
    const key = keyOf(row)
    if (key !== undefined) counts[key] = (counts[key] ?? 0) + 1
  }
  return counts
}

export function filterByScope(
  { rows, truncations }: Results,
  { policies = [], policyKind, namespaces = [], object }: Omit<ViolationScope, 'context'>,
  ownerOf: OwnerResolver = item => item,
): Results {
  const matchesPolicy = (...names: readonly (string | undefined)[]): boolean =>
    policies.length === 0 || policies.some(name => names.includes(name))
  const matchesKind = (kind: string): boolean => policyKind === undefined || policyKind === kind
  const matchesObject = ({ apiVersion, kind, namespace, name }: Violation['object']): boolean =>
    object === undefined ||
    (name === object.name &&
      kind === object.kind &&
      namespace === object.namespace &&
      (apiVersion === '' || parseApiVersion(apiVersion).group === object.group))
  return {
    rows: rows.filter(row => {
      const { kind, policy, binding } = getSourceRule(row)
      return (
        (matchesObject(row.object) || matchesObject(ownerOf(row.object))) &&
        matchesKind(kind) &&
        matchesPolicy(row.policy, policy, kind === 'ConstraintTemplate' ? binding : undefined) &&
        (namespaces.length === 0 || row.objects !== undefined || namespaces.includes(namespaceOf(row.object)))
      )
    }),
    truncations: truncations.filter(
      truncation => matchesKind('ConstraintTemplate') && matchesPolicy(truncation.policy, truncation.binding),
    ),
  }
}

/** A namespaced Kyverno policy applies only to its own namespace. */
const policyNamespace = (row: Violation): string =>
  /^(Policy$|Namespaced)/.test(row.kind) ? row.object.namespace : ''

function groupOf(
  row: Violation,
  groupBy: 'policy' | 'namespace',
): Pick<ViolationGroup, 'key' | 'name' | 'engine'> {
  const { namespace } = row.object
  if (groupBy === 'namespace') {
    const name = row.objects === undefined ? namespace || '(cluster-scoped)' : '(not evaluated)'
    return { key: name, name, engine: '' }
  }
  const { engine = 'Kubernetes', kind, policy } = getSourceRule(row)
  return { key: `${kind}/${policy}`, name: policy, engine }
}

export function filterRows(
  rows: readonly Violation[],
  { text = '', effect, change, groupBy, group }: ViolationQuery,
): readonly Violation[] {
  const terms = splitFilterTerms(text)
  const matches = (row: Violation): boolean => {
    if ((effect ?? row.effect) !== row.effect || (change ?? row.change) !== row.change) return false
    if (groupBy !== undefined && group !== undefined && groupOf(row, groupBy).key !== group) return false
    if (terms.length === 0) return true
    const { kind, namespace, name } = row.object
    const { engine, policy } = getSourceRule(row)
    const rule = `${engine ?? ''} ${policy} ${ruleLabel(row)} ${row.source ?? 'audit'}`
    const searchText = `${rule} ${kind} ${namespace}/${name} ${row.message}`.toLowerCase()
    return terms.every(word => searchText.includes(word)) || (row.members?.some(matches) ?? false)
  }
  return rows.filter(matches)
}

const changeOrder = ['new', 'gone', 'same', undefined]

const rowSortKeys = new Map<string, (row: Violation) => string | number>([
  ['Result', ({ effect }) => auditEffects.indexOf(effect)],
  ['Draft', ({ change }) => changeOrder.indexOf(change)],
  ['Policy', ruleLabel],
  ['Kind', ({ object }) => object.kind],
  ['Namespace', ({ object }) => object.namespace],
  ['Name', ({ object }) => object.name],
  ['Source', ({ source = 'audit' }) => source],
  ['Age', ({ time = 0 }) => -time],
  ['Message', ({ message }) => message],
])

const groupSortKeys = new Map<string, (group: ViolationGroup) => string | number>([
  ['Engine', ({ engine }) => engine],
  ['Violations', ({ violationCount }) => violationCount],
  ['Other results', ({ otherCount }) => otherCount],
  ['Age', ({ time }) => -time],
])

function sortBy<Row>(
  rows: readonly Row[],
  keyOf: (row: Row) => string | number,
  descending: boolean,
  tieBreak: (a: Row, b: Row) => number,
): readonly Row[] {
  const sign = descending ? -1 : 1
  return rows
    .map(row => ({ row, key: keyOf(row) }))
    .sort((a, b) => (a.key === b.key ? tieBreak(a.row, b.row) : a.key < b.key ? -sign : sign))
    .map(({ row }) => row)
}

export function sortRows(
  rows: readonly Violation[],
  { column, descending } = { column: 'Result', descending: false },
): readonly Violation[] {
  const tieBreak = (a: Violation, b: Violation): number =>
    compareNames(ruleLabel(a), ruleLabel(b)) ||
    compareNames(a.object.namespace, b.object.namespace) ||
    compareNames(a.object.name, b.object.name) ||
    compareNames(a.message, b.message)
  return sortBy(rows, rowSortKeys.get(column) ?? (() => 0), descending, tieBreak)
}

export function groupRows(
  rows: readonly Violation[],
  groupBy: 'policy' | 'namespace',
  { column, descending } = { column: 'Violations', descending: true },
): readonly ViolationGroup[] {
  const groups = new Map<string, { -readonly [Key in keyof ViolationGroup]: ViolationGroup[Key] }>()
  for (const row of rows) {
    const identity = groupOf(row, groupBy)
    const group = groups.get(identity.key) ?? { ...identity, violationCount: 0, otherCount: 0, time: 0 }
    groups.set(identity.key, group)
    if (isViolation(row)) group.violationCount++
    else group.otherCount += row.objects ?? 1
    group.time = Math.max(group.time, row.time ?? 0)
  }
  const keyOf = groupSortKeys.get(column) ?? (({ name }: ViolationGroup) => name)
  return sortBy<ViolationGroup>([...groups.values()], keyOf, descending, (a, b) =>
    compareNames(a.name, b.name),
  )
}

/** Counts the rows of the Violations table by policy and binding, with and without the audit. */
export function countResults(
  all: Results,
  reportedOnly: Results,
  ownerOf: OwnerResolver,
  isByNamespace = false,
): readonly ViolationCount[] {
  const counts = new Map<string, { -readonly [Key in keyof ViolationCount]: ViolationCount[Key] }>()
  const getEntry = (
    kind: string,
    policy: string,
    namespace: string,
    binding: string | undefined,
    objectNamespace?: string,
  ) => {
    const key = `${kind}/${namespace}/${policy}/${binding}/${objectNamespace}`
    const entry = counts.get(key) ?? {
      kind,
      policy,
      namespace,
      ...omitUndefined({ binding, objectNamespace }),
      byEffect: {},
      count: 0,
      reported: 0,
      isPartial: false,
    }
    counts.set(key, entry)
    return entry
  }
  for (const [field, { rows, truncations }] of [
    ['count', all],
    ['reported', reportedOnly],
  ] as const) {
    for (const row of groupByOwner(rows, ownerOf)) {
      const { kind, policy, rule, binding = isByNamespace ? toPodRule(rule) : undefined } = getSourceRule(row)
      // A rule that was not evaluated has no object, and applies to every namespace.
      const objectNamespace = isByNamespace && row.object.name !== '' ? namespaceOf(row.object) : undefined
      const entry = getEntry(kind, policy, policyNamespace(row), binding, objectNamespace)
      if (row.effect === 'unknown' || row.effect === 'error') entry.isPartial = true
      if (!isViolation(row)) continue
      entry[field]++
      if (field === 'count')
        entry.byEffect = { ...entry.byEffect, [row.effect]: (entry.byEffect[row.effect] ?? 0) + 1 }
    }
    // Gatekeeper truncated these constraints' violations, so the count is a lower bound.
    for (const { policy, binding } of truncations) {
      const entry = getEntry('ConstraintTemplate', policy, '', binding)
      entry[field] ||= 1
      entry[field === 'count' ? 'isPartial' : 'isCapped'] = true
    }
  }
  return [...counts.values()]
}
