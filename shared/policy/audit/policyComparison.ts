/** Compares the audit results of two policies, object by object. */

import { getOrCreate } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { ObjectAuditResult } from './auditor.ts'
import { isEngineObject } from './engines.ts'
import type { AuditedObject, AuditFinding, Coverage } from './types.ts'

export interface Decision {
  readonly result: 'pass' | 'fail' | 'failOnUpdate' | 'notMatched' | 'unknown'
  readonly message?: string
  /** Absent if the result is `notMatched` or `unknown`. */
  readonly action?: string
}

export interface ComparedObject {
  readonly object: AuditedObject
  readonly decisions: readonly Decision[]
}

/** `policies`, `decisions` and `actions` have one item for each of the two sides. */
export interface ComparisonResults {
  /** `kinds` are the kinds of the side's policies that matched objects. */
  readonly policies: readonly { readonly name: string; readonly kinds: readonly string[] }[]
  /** `passOne` objects pass one policy, and the other policy does not match them. */
  readonly totals: Readonly<Record<'pass' | 'passOne' | 'fail' | 'different' | 'unknown', number>>
  /** The objects with different results, then those with an unknown result. */
  readonly objects: readonly ComparedObject[]
  /** Counts the objects that have the same result but different actions. */
  readonly actionDifferences: readonly { readonly actions: readonly string[]; readonly objects: number }[]
}

const maxListedObjects = 1000
/** Strongest first. */
const actionsByEffect = Object.entries({ denied: 'Deny', warned: 'Warn', audited: 'Audit' })

/** Each side's policies, as `NAME` or `KIND/NAME`. Without a second name, the draft's policies are compared. */
export function getSides(
  names: readonly string[] | null,
  draft: readonly KubeObject[] | null,
): readonly string[][] {
  const drafted = (draft ?? [])
    .filter(object => object.kind.endsWith('AdmissionPolicy') || isEngineObject(object))
    .flatMap(({ kind, metadata }) => (kind === 'PolicyException' ? [] : `${kind}/${metadata.name}`))
  const sides = (names ?? []).map(name => [name])
  return sides.length === 1 && drafted.length > 0 ? [...sides, drafted] : sides
}

export const withoutKind = (id: string): string => id.replace(/^.*\//, '')

function isSource({ engine, kind, policy, binding }: AuditFinding | Coverage, id: string): boolean {
  // A Gatekeeper constraint's kind is the name of its template.
  const constraintIds = engine && binding ? [binding, `${policy}/${binding}`] : []
  return [policy, `${kind.toLowerCase()}/${policy}`, ...constraintIds].includes(id.toLowerCase())
}

function decide(findings: readonly AuditFinding[], coverage: readonly Coverage[]): Decision {
  if (
    findings.some(item => item.effect === 'mutated') ||
    coverage.some(item => item.kind.includes('Mutating'))
  )
    return { result: 'unknown', message: 'The policy mutates objects. Only validation is compared.' }
  const undecided = findings.find(item => !actionsByEffect.some(([effect]) => effect === item.effect))
  if (undecided !== undefined) return { result: 'unknown', message: undecided.message }
  const action = actionsByEffect.find(([effect]) => findings.some(item => item.effect === effect))?.[1]
  if (action !== undefined) {
    const isUpdateOnly = coverage.length > 0 && coverage.every(({ operation }) => operation === 'UPDATE')
    const message = [...new Set(findings.map(item => item.message))].join('\n')
    return { result: isUpdateOnly ? 'failOnUpdate' : 'fail', message, action }
  }
  if (coverage.length === 0) return { result: 'notMatched' }
  return { result: 'pass', action: coverage.some(item => item.isEnforced) ? 'Deny' : 'Warn or Audit' }
}

function classify(results: readonly Decision['result'][]): keyof ComparisonResults['totals'] {
  if (results.includes('unknown')) return 'unknown'
  if (results[0] === results[1]) return results[0] === 'pass' ? 'pass' : 'fail'
  return results.includes('pass') && results.includes('notMatched') ? 'passOne' : 'different'
}

export class PolicyComparer {
  readonly #sides: readonly { readonly ids: readonly string[]; readonly kinds: Set<string> }[]
  readonly #totals = { pass: 0, passOne: 0, fail: 0, different: 0, unknown: 0 }
  readonly #listed: Record<'different' | 'unknown', ComparedObject[]> = { different: [], unknown: [] }
  readonly #actionDifferences = new Map<string, { actions: readonly string[]; objects: number }>()

  constructor(sides: readonly string[][]) {
    this.#sides = sides.map(ids => ({ ids, kinds: new Set() }))
  }

  /** @param results for each side, the object's results from all engines */
  add(object: AuditedObject, results: readonly ObjectAuditResult[][], mask: (text: string) => string): void {
    const decisions = this.#sides.map(({ ids, kinds }, side) => {
      const isOnSide = (source: AuditFinding | Coverage): boolean => ids.some(id => isSource(source, id))
      const findings = (results[side] ?? []).flatMap(result => result.findings).filter(isOnSide)
      const coverage = (results[side] ?? []).flatMap(result => result.coverage).filter(isOnSide)
      for (const { kind } of [...findings, ...coverage]) kinds.add(kind)
      const decision = decide(findings, coverage)
      return decision.message ? { ...decision, message: mask(decision.message) } : decision
    })
    if (decisions.every(({ result }) => result === 'notMatched')) return
    const group = classify(decisions.map(({ result }) => result))
    const count = ++this.#totals[group]
    const actions = decisions.flatMap(({ action }) => action ?? [])
    if (group === 'different' || group === 'unknown') {
      if (count <= maxListedObjects) this.#listed[group].push({ object, decisions })
    } else if (new Set(actions).size > 1)
      getOrCreate(this.#actionDifferences, actions.join(), () => ({ actions, objects: 0 })).objects++
  }

  get results(): ComparisonResults {
    return {
      policies: this.#sides.map(({ ids, kinds }) => ({ name: ids.join(', '), kinds: [...kinds] })),
      totals: this.#totals,
      objects: [...this.#listed.different, ...this.#listed.unknown],
      actionDifferences: [...this.#actionDifferences.values()],
    }
  }
}
