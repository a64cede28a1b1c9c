import { getOrCreate } from '#shared/async/index.ts'
import { parseApiVersion } from '#shared/kube/index.ts'
import type { EngineAuditor } from '#shared/policy/audit/engines.ts'
import { AuditCounter } from '#shared/policy/audit/tally.ts'
import type { AuditFinding, EngineAudit, UnevaluatedRule } from '#shared/policy/audit/types.ts'
import type { ObjectId } from './messages.ts'

/** Limit on distinct reasons. Beyond it, unevaluated objects are grouped by rule only. */
const maxReasons = 500

const keyOf = ({ group, kind, namespace, name }: ObjectId): string => [group, kind, namespace, name].join('/')

/**
 * Counts policy engine results. Unknown results are aggregated by rule, because an unsupported rule produces
 * one for every object.
 */
export class EngineCounter {
  readonly #counter = new AuditCounter()
  readonly #notEvaluated = new Map<string, Omit<UnevaluatedRule, 'objects'> & { objects: number }>()
  /** Shares its entries with `#notEvaluated`. */
  readonly #notEvaluatedByObject = new Map<string, UnevaluatedRule[]>()
  readonly #gaps = new Set<string>()
  #policyCount: number | null = null

  begin({ isInstalled, policyCount, gaps }: EngineAuditor): void {
    this.#policyCount = isInstalled ? policyCount : null
    this.#gaps.clear()
    this.addGaps(gaps)
  }

  get findings(): readonly AuditFinding[] {
    return this.#counter.findings
  }

  addGaps(gaps: readonly string[]): void {
    for (const gap of gaps) if (this.#gaps.size < maxReasons) this.#gaps.add(gap)
  }

  add(findings: readonly AuditFinding[], objectCount: number, evaluationCount: number): void {
    const evaluated = findings.filter(({ effect }) => effect !== 'unknown')
    this.#counter.add(evaluated, objectCount, evaluationCount)
    for (const { effect, change, object, field: _field, message: reason, engine = '', ...rule } of findings) {
      if (effect !== 'unknown' || change === 'gone') continue
      const ruleKey = JSON.stringify(rule)
      const reasonKey = `${ruleKey} ${reason}`
      const key =
        this.#notEvaluated.has(reasonKey) || this.#notEvaluated.size < maxReasons ? reasonKey : ruleKey
      const entry = getOrCreate(this.#notEvaluated, key, () => ({ ...rule, engine, reason, objects: 0 }))
      entry.objects++
      const objectKey = keyOf({ ...object, group: parseApiVersion(object.apiVersion).group })
      const entries = getOrCreate(this.#notEvaluatedByObject, objectKey, () => [])
      entries.push(entry)
    }
  }

  getUnevaluatedRules(object: ObjectId): readonly UnevaluatedRule[] {
    return this.#notEvaluatedByObject.get(keyOf(object)) ?? []
  }

  /** Null if the cluster has no policy engine. */
  result(): EngineAudit | null {
    if (this.#policyCount === null) return null
    const { totals } = this.#counter
    return {
      policies: this.#policyCount,
      totals,
      notEvaluated: [...this.#notEvaluated.values()].map(entry => ({ ...entry })),
      gaps: [...this.#gaps],
    }
  }
}
