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
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  guessResourceName,
  itemsOf,
  type KubeObject,
  listAt,
  parseApiVersion,
  type ResourceInfo,
  textAt,
  toManifestRef,
} from '#shared/kube/index.ts'
import { type AuditorOptions, createAuditRequest, type ObjectAuditResult } from './auditor.ts'
import { admissionKindQuery } from './clusterState.ts'
import { getOriginalName } from './copies.ts'
import { getLikelyRequester } from './requester.ts'
import type { AuditFinding, Coverage, EngineRuleId } from './types.ts'

export interface EngineAuditOptions
  extends Pick<EngineOptions, 'rego' | 'isCanceled'>,
    Pick<AuditorOptions, 'beforePolicy' | 'user'> {
  /** Filters policies and constraints by name. */
  readonly isSelected: (name: string) => boolean
  /**
   * If true, predicts admission results, to compare them before and after a change. If false, reproduces the
   * engine's background scan.
   */
  readonly isComparison: boolean
}

/** The fields that turn a rule off for one enforcement point, such as the background scan. */
const enablementFields = ['spec.background', 'spec.evaluation.background', 'spec.scopedEnforcementActions']

function inferResourceInfo({ apiVersion, kind, metadata }: KubeObject): ResourceInfo {
  return {
    ...parseApiVersion(apiVersion),
    ...{ kind, resource: guessResourceName(kind), namespaced: Boolean(metadata.namespace), preferred: true },
    ...{ singular: '', shortNames: [], categories: [], verbs: [], subresources: [] },
  }
}

/** Whether the object is an engine's policy, constraint or exception. */
export function isEngineObject(object: KubeObject): boolean {
  const info = inferResourceInfo(object)
  return Object.values(policyEngines).some(engine => engine.ownsResource(info))
}

/** Returns the names of the object and its original, or of the policies that a PolicyException refers to. */
export function getAffectedPolicyNames(object: KubeObject): readonly string[] {
  if (object.kind !== 'PolicyException') return [...new Set([object.metadata.name, getOriginalName(object)])]
  return [
    ...listAt(object, 'spec', 'policyRefs').map(ref => textAt(ref, 'name')),
    ...listAt(object, 'spec', 'exceptions').map(item => textAt(item, 'policyName')),
  ].map(name => name.replace(/^.*\//, ''))
}

/** Adds the kinds of these engine objects to discovery, such as a new template's constraint kind. */
export function withEngineKinds(cluster: ClusterState, objects: readonly KubeObject[]): ClusterState {
  const { resources } = cluster.servedApis
  const addedResources = objects
    .filter(isEngineObject)
    .map(inferResourceInfo)
    .filter(({ group, kind }) => !resources.some(info => info.group === group && info.kind === kind))
  return { ...cluster, servedApis: { ...cluster.servedApis, resources: [...resources, ...addedResources] } }
}

/** Returns the `Kind/name` of each Kubernetes admission policy that Kyverno or Gatekeeper generates. */
export function getGeneratedPolicies(cluster: ClusterState): ReadonlySet<string> {
  return new Set(
    readEngines(cluster).policies.flatMap(({ generated }) =>
      generated === null ? [] : `${generated.kind}/${generated.name}`,
    ),
  )
}

function toRuleId(policy: EnginePolicy, check: EngineCheck, rule = check.rule.name): EngineRuleId {
  return {
    engine: policyEngines[policy.engine].name,
    kind: policy.kind,
    policy: policy.ref.name,
    ...(check.binding === null ? {} : { binding: check.binding.ref.name }),
    ...(rule === '' ? {} : { rule }),
  }
}

/** Names a copy after its original, so that an object that moves between the two is not reported as changed. */
function withOriginalNames(id: EngineRuleId, policy: EnginePolicy, { binding }: EngineCheck): EngineRuleId {
  return {
    ...id,
    policy: getOriginalName(policy.object),
    ...(binding && { binding: getOriginalName(binding.object) }),
  }
}

const matchesOperation = ({ resources }: EngineCheck, operation: string): boolean =>
  resources.some(({ operations }) => operations.includes('*') || operations.includes(operation))

function findDisabledChecks(results: readonly EngineResult[]): ReadonlySet<EngineCheck> {
  const disabled = results.filter(
    ({ outcome, field }) => outcome === 'notMatched' && enablementFields.includes(field),
  )
  return new Set(disabled.map(({ check }) => check))
}

export class EngineAuditor {
  readonly #cluster: ClusterState
  readonly #options: EngineAuditOptions
  readonly #state: EngineState
  readonly #checks = new Set<EngineCheck>()
  /** Maps each generated admission policy binding to the Kyverno or Gatekeeper rule that it came from. */
  readonly #rulesByBinding = new Map<string, EngineRuleId>()
  readonly #uncertainties = new Set<string>()

  /**
   * Collects the checks to audit. A check is one rule, paired with its constraint if it has one. Skips checks
   * that a generated Kubernetes admission policy and binding already enforce.
   */
  constructor(cluster: ClusterState, options: EngineAuditOptions) {
    this.#cluster = cluster
    this.#options = options
    const state = readEngines(cluster)
    const ruleTypes = ['validate', 'verifyImages', ...(options.isComparison ? ['mutate'] : [])]
    for (const policy of state.policies)
      for (const check of policy.checks) {
        const names = [policy, check.binding ?? policy].flatMap(({ object }) =>
          getAffectedPolicyNames(object),
        )
        if (this.#recordIfGenerated(policy, check) || !names.some(options.isSelected)) continue
        if (ruleTypes.includes(check.rule.type)) this.#checks.add(check)
        else if (options.isComparison)
          this.#uncertainties.add(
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
  get policyNames(): readonly string[] {
    return this.#state.policies
      .flatMap(policy => [policy, ...(policy.bindings ?? [])])
      .map(({ ref }) => ref.name)
  }

  get resourceRules(): readonly Rule[] {
    return [...this.#checks].flatMap(({ resources }) => resources)
  }

  /** Why the results so far may be incomplete or wrong. */
  get gaps(): readonly string[] {
    return [...this.#state.gaps.map(({ reason }) => reason), ...this.#uncertainties]
  }

  /** If the finding comes from a generated admission policy, adds the rule that generated the policy. */
  withGeneratedFrom(finding: AuditFinding): AuditFinding {
    const generatedFrom = this.#rulesByBinding.get(`${finding.kind}/${finding.policy}/${finding.binding}`)
    return generatedFrom === undefined ? finding : { ...finding, generatedFrom }
  }

  audit(object: KubeObject, info: ResourceInfo): ObjectAuditResult {
    const findings: AuditFinding[] = []
    const coverage: Coverage[] = []
    let evaluations = 0
    const updateFindings: AuditFinding[] = []
    for (const operation of this.#checks.size === 0 ? [] : (['CREATE', 'UPDATE'] as const)) {
      const request = createAuditRequest(
        object,
        info,
        operation,
        this.#options.user ?? getLikelyRequester(object),
      )
      for (const result of this.#evaluate(request)) {
        const { outcome, policy, check, ruleName, actions, uncertainty, field } = result
        if (outcome === 'notMatched' || outcome === 'skip') continue
        const ownId = toRuleId(policy, check, policy.isDeprecated ? ruleName : '')
        const id = this.#options.isComparison ? withOriginalNames(ownId, policy, check) : ownId
        if (uncertainty !== undefined) this.#uncertainties.add(uncertainty)
        if (outcome !== 'notEvaluated') evaluations++
        if (result.isMatchUnknown !== true)
          coverage.push({
            ...id,
            operation,
            isEnforced: actions.includes('Deny') || actions.includes('Mutate'),
          })
        const added = getEffects(result, request).map(item => ({
          ...id,
          ...item,
          field,
          object: toManifestRef(object),
        }))
        findings.push(...added)
        if (operation === 'UPDATE' && uncertainty === undefined && check.webhook !== null)
          updateFindings.push(...added)
      }
    }
    // Deduplicate, because CREATE and UPDATE usually produce the same findings.
    return {
      findings: [...new Map(findings.map(item => [JSON.stringify(item), item])).values()],
      coverage,
      evaluations,
      ...(this.#options.isComparison && { updateFindings }),
    }
  }

  #evaluate(request: TraceRequest): readonly EngineResult[] {
    const { isComparison, isSelected: _isSelected, user: _user, ...options } = this.#options
    const evaluate = (
      enforcementPoint: 'admission' | 'audit',
      select: (check: EngineCheck) => boolean,
    ): readonly EngineResult[] =>
      evaluateEngines(this.#state, request, this.#cluster, {
        ...options,
        enforcementPoint,
        omitValues: true,
        select: (policy, check) => {
          if (!this.#checks.has(check) || !select(check)) return false
          this.#options.beforePolicy?.(policy.ref.name)
          return true
        },
      })
    const results = isComparison
      ? [
          ...evaluate('admission', ({ webhook }) => webhook !== null),
          ...evaluate('audit', ({ webhook }) => webhook === null),
        ]
      : evaluate('audit', check => matchesOperation(check, 'CREATE') === (request.operation === 'CREATE'))
    const disabledChecks = findDisabledChecks(results)
    if (disabledChecks.size === 0) return results
    const admissionResults = evaluate('admission', check => disabledChecks.has(check))
    for (const { binding } of findDisabledChecks(admissionResults))
      if (binding !== null)
        this.#uncertainties.add(
          `Constraint ${binding.ref.name} has no action for Gatekeeper’s webhook and was not evaluated.`,
        )
    return isComparison ? results : [...results, ...admissionResults]
  }

  #recordIfGenerated(policy: EnginePolicy, check: EngineCheck): boolean {
    if (policy.generated === null || check.rule.language !== 'cel') return false
    const { kind, name } = policy.generated
    const exists = (objectKind: string, objectName: string): boolean =>
      itemsOf(this.#cluster.objects(admissionKindQuery(objectKind))).some(
        ({ metadata }) => metadata.name === objectName,
      )
    if (!exists(kind, name)) return false
    const binding = (check.binding?.generatedNames ?? [`${name}-binding`]).find(item =>
      exists(`${kind}Binding`, item),
    )
    if (binding !== undefined) this.#rulesByBinding.set(`${kind}/${name}/${binding}`, toRuleId(policy, check))
    return binding !== undefined
  }
}

function getEffects(
  result: EngineResult,
  request: TraceRequest,
): readonly Pick<AuditFinding, 'effect' | 'message'>[] {
  const { outcome, actions, reason, messages = [reason], object, policy } = result
  if (outcome === 'notEvaluated') return [{ effect: 'unknown', message: reason }]
  if (outcome === 'pass') {
    const isChanged = object !== undefined && JSON.stringify(object) !== JSON.stringify(request.object)
    return isChanged ? [{ effect: 'mutated', message: 'The policy changes the object.' }] : []
  }
  const isDenied = policyEngines[policy.engine].buildResponse([result], request).denial !== null
  const fallbackEffect = outcome === 'error' ? 'error' : actions.includes('Warn') ? 'warned' : 'audited'
  return messages.map(message => ({ effect: isDenied ? 'denied' : fallbackEffect, message }))
}
