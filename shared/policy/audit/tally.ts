import { omitUndefined } from '#shared/kube/index.ts'
import type { AuditFinding, AuditGroup, AuditTotals } from './types.ts'

export interface AuditCounterLimits {
  /** The maximum number of findings retained for export. */
  readonly findings: number
  /** The maximum number of groups. Messages can differ for every object. */
  readonly groups: number
}

const defaultLimits: AuditCounterLimits = { findings: 200_000, groups: 20_000 }
const maxNamespaces = 12
const maxExamples = 10

interface GroupCounts {
  readonly first: AuditFinding
  count: number
  readonly namespaces: Map<string, number>
  readonly examples: AuditFinding['object'][]
}

/** Counts and groups findings incrementally. Totals include findings beyond the limits. */
export class AuditCounter {
  readonly #limits: AuditCounterLimits
  readonly #groups = new Map<string, GroupCounts>()
  readonly #findings: AuditFinding[] = []
  readonly #byEffect: Partial<Record<AuditFinding['effect'], number>> = {}
  readonly #newByEffect: Partial<Record<AuditFinding['effect'], number>> = {}
  readonly #byChange: Partial<Record<NonNullable<AuditFinding['change']>, number>> = {}
  #objectCount = 0
  #evaluationCount = 0
  #findingCount = 0
  #ungroupedCount = 0

  constructor(limits: AuditCounterLimits = defaultLimits) {
    this.#limits = limits
  }

  /** @param evaluationCount the number of object-policy pairs evaluated */
  add(findings: readonly AuditFinding[], objectCount: number, evaluationCount: number): void {
    this.#objectCount += objectCount
    this.#evaluationCount += evaluationCount
    for (const finding of findings) {
      this.#findingCount++
      const { effect, change } = finding
      this.#byEffect[effect] = (this.#byEffect[effect] ?? 0) + 1
      if (change === 'new') this.#newByEffect[effect] = (this.#newByEffect[effect] ?? 0) + 1
      if (change !== undefined) this.#byChange[change] = (this.#byChange[change] ?? 0) + 1
      if (this.#findings.length < this.#limits.findings) this.#findings.push(finding)
      this.#addToGroup(finding)
    }
  }

  get totals(): AuditTotals {
    return {
      objects: this.#objectCount,
      evaluations: this.#evaluationCount,
      findings: this.#findingCount,
      omitted: this.#findingCount - this.#findings.length,
      ungrouped: this.#ungroupedCount,
      byEffect: { ...this.#byEffect },
      byChange: { ...this.#byChange },
      newByEffect: { ...this.#newByEffect },
    }
  }

  /** The retained findings, in insertion order. */
  get findings(): readonly AuditFinding[] {
    return this.#findings
  }

  /** Returns the largest groups, with those changed by a draft policy first. */
  groups(limit: number): { readonly groups: readonly AuditGroup[]; readonly omittedGroupCount: number } {
    const sorted = [...this.#groups.values()].sort(
      (left, right) => getChangeRank(left.first) - getChangeRank(right.first) || right.count - left.count,
    )
    return {
      groups: sorted.slice(0, limit).map(toGroup),
      omittedGroupCount: Math.max(0, sorted.length - limit),
    }
  }

  #addToGroup(finding: AuditFinding): void {
    const { kind, policy, binding, rule, source, webhook, effect, message, change, object } = finding
    const key = JSON.stringify([kind, policy, binding, rule, source, webhook, effect, change, message])
    let group = this.#groups.get(key)
    if (group === undefined) {
      if (this.#groups.size >= this.#limits.groups) {
        this.#ungroupedCount++
        return
      }
      group = { first: finding, count: 0, namespaces: new Map(), examples: [] }
      this.#groups.set(key, group)
    }
    group.count++
    group.namespaces.set(object.namespace, (group.namespaces.get(object.namespace) ?? 0) + 1)
    if (group.examples.length < maxExamples) group.examples.push(object)
  }
}

function getChangeRank({ change }: AuditFinding): number {
  return change === 'new' ? 0 : change === 'gone' ? 1 : 2
}

function toGroup({ first, count, namespaces, examples }: GroupCounts): AuditGroup {
  const { kind, policy, binding, rule, source, webhook, effect, message, change } = first
  const byCount = [...namespaces].sort(([, left], [, right]) => right - left)
  return {
    kind,
    policy,
    ...omitUndefined({ binding, rule, source, webhook }),
    effect,
    message,
    ...(change === undefined ? {} : { change }),
    count,
    namespaces: byCount.slice(0, maxNamespaces).map(([namespace, total]) => ({ namespace, count: total })),
    otherNamespaces: Math.max(0, byCount.length - maxNamespaces),
    examples,
  }
}

/** Both sides cover the same objects, so the object counts are not added. */
export function mergeTotals(left: AuditTotals, right: AuditTotals): AuditTotals {
  const sum = <Key extends string>(
    a: Partial<Record<Key, number>>,
    b: Partial<Record<Key, number>>,
  ): Partial<Record<Key, number>> => {
    const result = { ...a }
    for (const key of Object.keys(b) as Key[]) result[key] = (a[key] ?? 0) + (b[key] ?? 0)
    return result
  }
  return {
    objects: Math.max(left.objects, right.objects),
    evaluations: left.evaluations + right.evaluations,
    findings: left.findings + right.findings,
    omitted: left.omitted + right.omitted,
    ungrouped: left.ungrouped + right.ungrouped,
    byEffect: sum(left.byEffect, right.byEffect),
    byChange: sum(left.byChange, right.byChange),
    newByEffect: sum(left.newByEffect, right.newByEffect),
  }
}
