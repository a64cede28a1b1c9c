import type { ObjectRef, ResourceInfo } from '#shared/kube/index.ts'
import type { ObjectAuditResult } from './auditor.ts'
import { objectKey } from './owners.ts'
import type { AuditEffect, AuditedObject, AuditFinding, Coverage } from './types.ts'

export type ImpactType =
  | Exclude<AuditEffect, 'reported'>
  /** The workload is allowed, but its Pods are denied. */
  | 'podsDenied'
  /** No longer denied. */
  | 'allowed'
  | 'covered' // Newly matched by a policy.
  | 'uncovered' // No longer matched by a policy.
  /** Still matched, but violations are no longer denied. */
  | 'unenforced'
  /** No longer sent to a webhook. */
  | 'uncalled'

/** One effect of a policy change on one object. */
export interface ImpactItem {
  readonly type: ImpactType
  readonly source: string
  readonly message: string
}

interface Cause extends Omit<ImpactItem, 'type'> {
  count: number
  readonly examples: { readonly kind: string; readonly ref: ObjectRef }[]
}

/** Summarizes all objects that have the same impact type. */
export interface ImpactGroup {
  readonly type: ImpactType
  /** The number of affected top-level owners by kind. An owner with several causes counts once. */
  readonly kinds: readonly { readonly kind: string; readonly resource: string; readonly count: number }[]
  /** The kinds of the directly affected objects, such as Pod when the owner is a Deployment. */
  readonly affectedKinds: readonly string[]
  /** The number of affected top-level owners by namespace. A Namespace counts in itself. */
  readonly namespaces: Readonly<Record<string, number>>
  /** True if some owners are affected only through the objects that they own. */
  readonly isIndirect: boolean
  readonly causes: readonly Readonly<Cause>[]
  readonly omittedCauses: number
}

export function formatSource({
  engine,
  kind,
  policy,
  binding,
  rule,
  webhook,
}: AuditFinding | Coverage): string {
  if (engine !== undefined && binding !== undefined) return `Constraint ${binding} of ${policy}`
  if (engine !== undefined) return `${kind} ${policy}${rule === undefined ? '' : `, rule ${rule}`}`
  if (webhook !== undefined) return `Webhook ${webhook} in ${policy}`
  return `${kind.startsWith('Mutating') ? 'Mutating policy' : 'Policy'} ${policy}`
}

const sourceKey = (result: AuditFinding | Coverage): string => `${result.kind} ${formatSource(result)}`

/** Compares an object's results before and after a change, ignoring message and binding renames. */
export function compareResults(before: ObjectAuditResult, after: ObjectAuditResult): readonly ImpactItem[] {
  const unknownFindings = [
    ...after.findings.filter(({ effect }) => effect === 'unknown'),
    ...findUnknownMatches(before),
  ]
  const unknownKeys = new Set(unknownFindings.map(sourceKey))
  const unknownMatchKeys = new Set(
    [...findUnknownMatches(before), ...findUnknownMatches(after)].map(sourceKey),
  )
  const isMatchKnown = (coverage: Coverage): boolean => !unknownMatchKeys.has(sourceKey(coverage))
  const isKnown = (result: AuditFinding | Coverage): boolean => !unknownKeys.has(sourceKey(result))
  const newFindings = differenceBy(after.findings, before.findings, findingKey).filter(
    ({ effect }) => effect !== 'unknown' && effect !== 'called',
  )
  const removedDenials = differenceBy(before.findings, after.findings, findingKey).filter(
    finding => finding.effect === 'denied' && isKnown(finding),
  )
  const [oldCoverage, newCoverage] = [
    before.coverage.filter(isMatchKnown),
    after.coverage.filter(isMatchKnown),
  ]
  const lostCoverage = differenceBy(oldCoverage, newCoverage, coverageKey)
  const filterEnforced = (entries: readonly Coverage[]) => entries.filter(({ isEnforced }) => isEnforced)
  const unenforcedCoverage = differenceBy(
    differenceBy(filterEnforced(oldCoverage), filterEnforced(newCoverage), coverageKey),
    lostCoverage,
    coverageKey,
  )
  const addedKeys = new Set(newFindings.map(sourceKey))
  const gainedCoverage = differenceBy(newCoverage, oldCoverage, coverageKey).filter(
    entry => isKnown(entry) && !addedKeys.has(sourceKey(entry)),
  )
  const isWebhook = ({ webhook }: Coverage): boolean => webhook !== undefined
  return [
    ...[...newFindings, ...unknownFindings].flatMap(finding =>
      finding.effect === 'reported' ? [] : toImpactItem(finding.effect, finding),
    ),
    ...removedDenials.map(finding => toImpactItem('allowed', finding)),
    ...toCoverageItems(lostCoverage, entry => (isWebhook(entry) ? 'uncalled' : 'uncovered')),
    ...toCoverageItems(unenforcedCoverage, () => 'unenforced'),
    ...toCoverageItems(gainedCoverage, entry => (isWebhook(entry) ? 'called' : 'covered')),
  ]
}

/**
 * Returns the findings with an unknown result, excluding those from Kyverno or Gatekeeper rules that
 * definitely match the object.
 */
function findUnknownMatches({ findings, coverage }: ObjectAuditResult): readonly AuditFinding[] {
  const engineCoverage = coverage.filter(({ engine }) => engine !== undefined)
  const unknownFindings = findings.filter(({ effect }) => effect === 'unknown')
  return differenceBy<AuditFinding | Coverage, AuditFinding>(unknownFindings, engineCoverage, sourceKey)
}

const findingKey = (finding: AuditFinding): string =>
  `${sourceKey(finding)} ${finding.effect} ${finding.effect === 'mutated' ? finding.message : ''}`

const coverageKey = (coverage: Coverage): string => `${sourceKey(coverage)} ${coverage.operation}`

function differenceBy<Key, T extends Key>(
  items: readonly T[],
  others: readonly Key[],
  key: (item: Key) => string,
): readonly T[] {
  const keys = new Set(others.map(key))
  return items.filter(item => !keys.has(key(item)))
}

function toImpactItem(type: ImpactType, finding: AuditFinding): ImpactItem {
  return { type, source: formatSource(finding), message: finding.message }
}

function toCoverageItems(
  entries: readonly Coverage[],
  typeOf: (entry: Coverage) => ImpactType,
): readonly ImpactItem[] {
  return [...Map.groupBy(entries, sourceKey).values()].flatMap(group => {
    const message = `${[...new Set(group.map(({ operation }) => operation))].join(' and ')} requests`
    return group.slice(0, 1).map(first => ({ type: typeOf(first), source: formatSource(first), message }))
  })
}

const maxExamples = 20
const maxListedCauses = 20
/** Bounds memory use, because each object can produce a distinct message. */
const maxCauses = 20_000

interface GroupTotals {
  readonly kinds: Map<string, ImpactGroup['kinds'][number]>
  readonly causes: Map<string, Cause>
  /** Maps each owner to the policies and webhooks for which it has already been counted. */
  readonly owners: Map<string, readonly string[]>
  readonly affectedKinds: Set<string>
  readonly namespaces: Map<string, number>
  isIndirect: boolean
}

/**
 * Counts differences by top-level owner. Add owners before their dependents, because only the first message
 * for each owner and source is kept.
 */
export class ImpactAggregator {
  readonly #byType = new Map<ImpactType, GroupTotals>()

  add(
    affectedKind: string,
    owner: AuditedObject,
    { group, version, resource }: ResourceInfo,
    items: readonly ImpactItem[],
  ): void {
    const { kind, namespace, name } = owner
    const ref = { resource: { group, version, resource }, namespace, name }
    for (const [type, entries] of Map.groupBy(items, item => item.type)) {
      const totals: GroupTotals = this.#byType.get(type) ?? {
        kinds: new Map(),
        causes: new Map(),
        owners: new Map(),
        affectedKinds: new Set(),
        namespaces: new Map(),
        isIndirect: false,
      }
      this.#byType.set(type, totals)
      const sources = totals.owners.get(objectKey(owner)) ?? []
      const newItems = entries.filter(({ source }) => !sources.includes(source))
      totals.owners.set(objectKey(owner), [...sources, ...newItems.map(({ source }) => source)])
      totals.affectedKinds.add(affectedKind)
      if (sources.length === 0) {
        totals.kinds.set(kind, { kind, resource, count: (totals.kinds.get(kind)?.count ?? 0) + 1 })
        const scope = group === '' && kind === 'Namespace' ? name : namespace
        totals.namespaces.set(scope, (totals.namespaces.get(scope) ?? 0) + 1)
        totals.isIndirect ||= affectedKind !== kind
      }
      for (const [key, { source, message }] of new Map(newItems.map(item => [JSON.stringify(item), item]))) {
        const cause = totals.causes.get(key) ?? { source, message, count: 0, examples: [] }
        if (totals.causes.size < maxCauses) totals.causes.set(key, cause)
        cause.count++
        if (cause.examples.length < maxExamples) cause.examples.push({ kind, ref })
      }
    }
  }

  isDenied(owner: AuditedObject, source: string): boolean {
    return this.#byType.get('denied')?.owners.get(objectKey(owner))?.includes(source) ?? false
  }

  groups(): readonly ImpactGroup[] {
    const byCount = (a: { count: number }, b: { count: number }): number => b.count - a.count
    return [...this.#byType].map(([type, { kinds, causes, affectedKinds, namespaces, isIndirect }]) => ({
      type,
      namespaces: Object.fromEntries(namespaces),
      isIndirect,
      affectedKinds: [...affectedKinds],
      kinds: [...kinds.values()].sort(byCount),
      causes: [...causes.values()].sort(byCount).slice(0, maxListedCauses),
      omittedCauses: Math.max(0, causes.size - maxListedCauses),
    }))
  }
}
