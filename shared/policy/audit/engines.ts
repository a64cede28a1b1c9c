/** Audits existing objects against the policies of Kyverno and Gatekeeper. */

import { evaluateEngines, policyEngines, readEngines } from '#shared/admission/engines/engine.ts'
import type {
  EngineCheck,
  EngineOptions,
  EnginePolicy,
  EngineResult,
  EngineState,
} from '#shared/admission/engines/model.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import {
  itemsOf,
  type KubeObject,
  listAt,
  parseApiVersion,
  type ResourceInfo,
  resourceOfKind,
  textAt,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { type AuditedAnswer, allOf, named, requestOf } from './auditor.ts'
import type { AuditFinding, Coverage, EngineRuleId } from './types.ts'

export interface EngineAuditOptions extends Pick<EngineOptions, 'rego' | 'isCancelled'> {
  readonly user: Subject
  /** Filters policies and constraints by name. */
  readonly isChosen: (name: string) => boolean
  /** A draft or review predicts admission. A plain audit reproduces the engine's background scan. */
  readonly isComparison: boolean
}

/** The fields that turn a rule off for one enforcement point, such as the background scan. */
const switches = ['spec.background', 'spec.evaluation.background', 'spec.scopedEnforcementActions']

function resourceInfoOf({ apiVersion, kind, metadata }: KubeObject): ResourceInfo {
  return {
    ...parseApiVersion(apiVersion),
    ...{ kind, resource: resourceOfKind(kind), namespaced: Boolean(metadata.namespace), preferred: true },
    ...{ singular: '', shortNames: [], categories: [], verbs: [], subresources: [] },
  }
}

/** Whether the object is an engine's policy, constraint or exception. */
export function isEngineObject(object: KubeObject): boolean {
  const info = resourceInfoOf(object)
  return Object.values(policyEngines).some(engine => engine.owns(info))
}

/** The names of the policies or constraints whose results an engine object determines. */
export function affectedNames(object: KubeObject): readonly string[] {
  if (object.kind !== 'PolicyException') return [object.metadata.name]
  return [
    ...listAt(object, 'spec', 'policyRefs').map(ref => textAt(ref, 'name')),
    ...listAt(object, 'spec', 'exceptions').map(each => textAt(each, 'policyName')),
  ].map(name => name.replace(/^.*\//, ''))
}

/** Adds the kinds of these engine objects to discovery, such as a new template's constraint kind. */
export function withEngineKinds(world: World, objects: readonly KubeObject[]): World {
  const { resources } = world.served
  const added = objects
    .filter(isEngineObject)
    .map(resourceInfoOf)
    .filter(({ group, kind }) => !resources.some(info => info.group === group && info.kind === kind))
  return { ...world, served: { ...world.served, resources: [...resources, ...added] } }
}

/** `Kind/name` of the native policies that the engines generate. */
export function generatedPolicies(world: World): ReadonlySet<string> {
  return new Set(
    readEngines(world).policies.flatMap(({ generated }) =>
      generated === null ? [] : `${generated.kind}/${generated.name}`,
    ),
  )
}

function ruleIdOf(policy: EnginePolicy, check: EngineCheck, rule = check.rule.name): EngineRuleId {
  return {
    engine: policyEngines[policy.engine].name,
    kind: policy.kind,
    policy: policy.ref.name,
    ...(check.binding === null ? {} : { binding: check.binding.ref.name }),
    ...(rule === '' ? {} : { rule }),
  }
}

const takes = ({ resources }: EngineCheck, operation: string): boolean =>
  resources.some(({ operations }) => operations.includes('*') || operations.includes(operation))

function switchedOff(results: readonly EngineResult[]): ReadonlySet<EngineCheck> {
  const off = results.filter(({ outcome, field }) => outcome === 'notMatched' && switches.includes(field))
  return new Set(off.map(({ check }) => check))
}

export class EngineAuditor {
  readonly #world: World
  readonly #options: EngineAuditOptions
  readonly #state: EngineState
  readonly #checks = new Set<EngineCheck>()
  /** The engine rule behind each generated native binding. */
  readonly #sources = new Map<string, EngineRuleId>()
  readonly #doubts = new Set<string>()

  /** Skips a rule if the cluster has its generated native policy and binding. */
  constructor(world: World, options: EngineAuditOptions) {
    this.#world = world
    this.#options = options
    const state = readEngines(world)
    const types = ['validate', 'verifyImages', ...(options.isComparison ? ['mutate'] : [])]
    for (const policy of state.policies)
      for (const check of policy.checks) {
        const names = [policy.ref.name, check.binding?.ref.name ?? policy.ref.name]
        if (this.#addGenerated(policy, check) || !names.some(options.isChosen)) continue
        if (types.includes(check.rule.type)) this.#checks.add(check)
        else if (options.isComparison)
          this.#doubts.add(
            `${policy.kind} ${policy.ref.name} has a ${check.rule.type} rule, which is not evaluated.`,
          )
      }
    const installations = state.installations.map(installation => ({
      ...installation,
      policies: installation.policies.map(policy => ({ ...policy, generated: null })),
    }))
    this.#state = { ...state, installations }
  }

  get isInstalled(): boolean {
    return this.#state.installations.length > 0
  }

  get policyCount(): number {
    return this.#state.policies.filter(({ checks }) => checks.some(check => this.#checks.has(check))).length
  }

  /** The names of all policies and constraints, including unselected ones. */
  get names(): readonly string[] {
    return this.#state.policies
      .flatMap(policy => [policy, ...(policy.bindings ?? [])])
      .map(({ ref }) => ref.name)
  }

  get rules(): readonly Rule[] {
    return [...this.#checks].flatMap(({ resources }) => resources)
  }

  /** Why the results so far may be incomplete or wrong. */
  get gaps(): readonly string[] {
    return [...this.#state.gaps.map(({ why }) => why), ...this.#doubts]
  }

  /** Links the finding of a generated native policy to its source. */
  withSource(finding: AuditFinding): AuditFinding {
    const generatedFrom = this.#sources.get(`${finding.kind}/${finding.policy}/${finding.binding}`)
    return generatedFrom === undefined ? finding : { ...finding, generatedFrom }
  }

  audit(object: KubeObject, info: ResourceInfo): AuditedAnswer {
    const findings: AuditFinding[] = []
    const coverage: Coverage[] = []
    let evaluations = 0
    for (const operation of this.#checks.size === 0 ? [] : (['CREATE', 'UPDATE'] as const)) {
      const request = requestOf(object, info, operation, this.#options.user)
      for (const result of this.#evaluate(request)) {
        const { outcome, policy, check, ruleName, actions, doubt, field } = result
        if (outcome === 'notMatched' || outcome === 'skip') continue
        const id = ruleIdOf(policy, check, policy.isDeprecated ? ruleName : '')
        if (doubt !== undefined) this.#doubts.add(doubt)
        if (outcome !== 'notEvaluated') evaluations++
        if (result.isMatchUnknown !== true)
          coverage.push({
            ...id,
            operation,
            isEnforced: actions.includes('Deny') || actions.includes('Mutate'),
          })
        for (const each of effectsOf(result, request))
          findings.push({ ...id, ...each, field, object: named(object) })
      }
    }
    // CREATE and UPDATE usually give the same result.
    return {
      findings: [...new Map(findings.map(each => [JSON.stringify(each), each])).values()],
      coverage,
      evaluations,
    }
  }

  #evaluate(request: TraceRequest): readonly EngineResult[] {
    const { isComparison, isChosen: _isChosen, user: _user, ...options } = this.#options
    const evaluate = (
      point: 'admission' | 'audit',
      select: (check: EngineCheck) => boolean,
    ): readonly EngineResult[] =>
      evaluateEngines(this.#state, request, this.#world, {
        ...options,
        point,
        isBrief: true,
        select: (_, check) => this.#checks.has(check) && select(check),
      })
    const results = isComparison
      ? [
          ...evaluate('admission', ({ webhook }) => webhook !== null),
          ...evaluate('audit', ({ webhook }) => webhook === null),
        ]
      : evaluate('audit', check => takes(check, 'CREATE') === (request.operation === 'CREATE'))
    const unscanned = switchedOff(results)
    if (unscanned.size === 0) return results
    const retried = evaluate('admission', check => unscanned.has(check))
    for (const { binding } of switchedOff(retried))
      if (binding !== null)
        this.#doubts.add(
          `Constraint ${binding.ref.name} has no action for Gatekeeper’s webhook and was not evaluated.`,
        )
    return isComparison ? results : [...results, ...retried]
  }

  #addGenerated(policy: EnginePolicy, check: EngineCheck): boolean {
    if (policy.generated === null || check.rule.language !== 'cel') return false
    const { kind, name } = policy.generated
    const has = (wanted: string, own: string): boolean =>
      itemsOf(this.#world.objects(allOf(wanted))).some(({ metadata }) => metadata.name === own)
    if (!has(kind, name)) return false
    const binding = (check.binding?.generatedNames ?? [`${name}-binding`]).find(each =>
      has(`${kind}Binding`, each),
    )
    if (binding !== undefined) this.#sources.set(`${kind}/${name}/${binding}`, ruleIdOf(policy, check))
    return binding !== undefined
  }
}

function effectsOf(
  result: EngineResult,
  request: TraceRequest,
): readonly Pick<AuditFinding, 'effect' | 'message'>[] {
  const { outcome, actions, reason, messages = [reason], object, policy } = result
  if (outcome === 'notEvaluated') return [{ effect: 'unknown', message: reason }]
  if (outcome === 'pass') {
    const isChanged = object !== undefined && JSON.stringify(object) !== JSON.stringify(request.object)
    return isChanged ? [{ effect: 'mutated', message: 'The policy changes the object.' }] : []
  }
  const isDenied = policyEngines[policy.engine].respond([result], request).denial !== null
  const otherwise = outcome === 'error' ? 'error' : actions.includes('Warn') ? 'warned' : 'audited'
  return messages.map(message => ({ effect: isDenied ? 'denied' : otherwise, message }))
}
