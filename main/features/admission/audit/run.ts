import type { RegoAnswer, RegoQuery } from '#shared/admission/engines/model.ts'
import { CompiledPolicies } from '#shared/admission/evaluation/compiled.ts'
import type { Dependency, World } from '#shared/apiserver/request/types.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { AuditFile } from '#shared/ipc/index.ts'
import { apiVersionOf, type KubeObject, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import { type AuditedAnswer, Auditor, allOf, named } from '#shared/policy/audit/auditor.ts'
import { compareFindings } from '#shared/policy/audit/compare.ts'
import {
  affectedNames,
  EngineAuditor,
  generatedPolicies,
  isEngineObject,
  withEngineKinds,
} from '#shared/policy/audit/engines.ts'
import { auditCsv, auditJson, auditSarif } from '#shared/policy/audit/files.ts'
import { compareResults, ImpactTally } from '#shared/policy/audit/impact.ts'
import { withChanges, withDraft, withPolicies } from '#shared/policy/audit/overlay.ts'
import { ownerDepth } from '#shared/policy/audit/owners.ts'
import { levelChangeOf, podSecurityImpact, podSecurityResources } from '#shared/policy/audit/podSecurity.ts'
import { engineRuleResources, resourcesOf } from '#shared/policy/audit/scope.ts'
import { AuditTally } from '#shared/policy/audit/tally.ts'
import type { AuditedObject, AuditFinding, AuditRemarks, NotEvaluated } from '#shared/policy/audit/types.ts'
import { maskTexts } from '../trace/mask.ts'
import type { ClusterStateStore } from '../trace/stateStore.ts'
import { EngineTally } from './engineTally.ts'
import type { AuditProgress, AuditSetup, ObjectId, RegoAnswers, RegoBatch } from './messages.ts'

const mostShown = 100
const version = process.env.GATEHOUSE_VERSION ?? 'development'

/** Findings that the worker sends in one message. */
const pageSize = 2000
const noAnswers: RegoAnswers = { answers: new Map(), isFinal: true }

interface Side {
  readonly world: World
  readonly auditor: Auditor
  readonly engines: EngineAuditor
}

const resourceName = ({ group, resource }: ResourceInfo): string => `${group}/${resource}`

/** The worker side of an audit: evaluates batches of objects and accumulates the findings. */
export class AuditRun {
  readonly #setup: AuditSetup
  readonly #facts: ClusterStateStore
  readonly #isCancelled: () => boolean
  readonly #compiled = new CompiledPolicies()
  readonly #tally = new AuditTally()
  readonly #engines = new EngineTally()
  /** Findings from both tallies, in discovery order. */
  readonly #findings: AuditFinding[] = []
  readonly #impact = new ImpactTally()
  readonly #byKind = new Map<string, ResourceInfo>()
  #resources: readonly ResourceInfo[] = []
  #engineResources: readonly string[] = []
  #engineNames: readonly string[] = []
  #policies = 0
  #skipsSecrets = false

  /** @param isCancelled returns true if the current batch was canceled, in which case it is not counted */
  constructor(setup: AuditSetup, facts: ClusterStateStore, isCancelled: () => boolean = () => false) {
    this.#setup = setup
    this.#facts = facts
    this.#isCancelled = isCancelled
  }

  /** Reads the policies and determines which resources they match. */
  begin(): AuditProgress {
    const { world, asked } = this.#world()
    const { review } = this.#setup
    const sides = this.#sides(world, () => undefined)
    const last = sides[1] ?? sides[0]
    this.#policies = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']
      .map(kind => last.world.objects(allOf(kind)))
      .reduce((count, known) => count + (known.state === 'known' ? known.items.length : 0), 0)
    for (const kind of ['ValidatingAdmissionPolicyBinding', 'MutatingAdmissionPolicyBinding'])
      last.world.objects(allOf(kind))
    this.#engines.begin(last.engines)
    this.#engineNames = last.engines.names
    const hasLevelChange = review?.changes.some(change => levelChangeOf(change) !== null)
    const native = [
      ...(hasLevelChange ? podSecurityResources(world) : []),
      ...(review === undefined ? [last] : sides).flatMap(side => resourcesOf(side.world, this.#webhooks)),
    ]
    const byName = new Map(native.map(info => [resourceName(info), info]))
    const rules = sides.flatMap(({ engines }) => engines.rules)
    const added = engineRuleResources(world, rules).filter(info => !byName.has(resourceName(info)))
    for (const info of added) byName.set(resourceName(info), info)
    // Listing Secrets raises alerts in many clusters, so reviews skip them.
    if (review !== undefined) this.#skipsSecrets = byName.delete('/secrets')
    this.#resources = [...byName.values()].sort((a, b) => (review ? ownerDepth(a) - ownerDepth(b) : 0))
    this.#engineResources = added.map(resourceName)
    this.#byKind.clear()
    for (const info of this.#resources) this.#byKind.set(`${apiVersionOf(info)} ${info.kind}`, info)
    return this.#progress(asked())
  }

  /**
   * Evaluates a batch. If cluster state or Rego results are still pending, nothing is counted and the batch
   * must be sent again.
   */
  take(
    objects: readonly KubeObject[],
    isFinal: boolean,
    rego: RegoAnswers = noAnswers,
    owners: readonly AuditedObject[] = [],
  ): AuditProgress {
    const { world, asked } = this.#world()
    const queries = new Map<string, RegoBatch>()
    const sides = this.#sides(world, ({ key, input, ...shared }) => {
      const answer = rego.answers.get(key)
      if (answer !== undefined || rego.isFinal) return answer
      const batch = queries.get(shared.batchKey) ?? { ...shared, inputs: new Map() }
      queries.set(shared.batchKey, batch)
      batch.inputs.set(key, input)
      return undefined
    })
    const results = objects.flatMap(object => {
      const info = this.#byKind.get(`${object.apiVersion} ${object.kind}`)
      if (info === undefined || this.#isCancelled()) return []
      const native = sides.map(({ auditor }) => auditor.audit(object, info))
      return [{ object, info, native, engines: sides.map(({ engines }) => engines.audit(object, info)) }]
    })
    if (this.#isCancelled() || (!isFinal && this.#isWaiting(asked()))) return this.#progress(asked())
    if (queries.size > 0) return { ...this.#progress(asked()), queries: [...queries.values()] }
    for (const { engines } of sides) this.#engines.addGaps(engines.gaps)
    const levels = this.#setup.review?.changes.flatMap(change => levelChangeOf(change) ?? [])
    for (const { object, info, native, engines } of results) {
      if (levels === undefined) this.#count(object, info, native, engines, sides[0].engines)
      else {
        const items = [native, engines].flatMap(([before, after]) =>
          before && after ? compareResults(before, after) : [],
        )
        const owner = owners[objects.indexOf(object)] ?? named(object)
        const ownerInfo = world.served.resources.find(
          each => each.kind === owner.kind && apiVersionOf(each) === owner.apiVersion,
        )
        this.#impact.add(object.kind, owner, ownerInfo ?? info, [
          ...items,
          ...podSecurityImpact(object, levels, world.minor),
        ])
      }
    }
    return this.#progress(asked())
  }

  /** One page of the native and engine findings. */
  findings(start: number): readonly AuditFinding[] {
    return this.#findings.slice(start, start + pageSize)
  }

  notEvaluatedFor(object: ObjectId): readonly NotEvaluated[] {
    return this.#engines.notEvaluatedFor(object)
  }

  #count(
    object: KubeObject,
    info: ResourceInfo,
    native: readonly AuditedAnswer[],
    engines: readonly AuditedAnswer[],
    sources: EngineAuditor,
  ): void {
    const add = (
      tally: Pick<AuditTally, 'add' | 'findings'>,
      answers: readonly AuditedAnswer[],
      objects: number,
    ): void => {
      const [without = [], drafted] = answers.map(({ findings }) => findings)
      const found = (drafted === undefined ? without : compareFindings(without, drafted)).map(each =>
        sources.withSource(each),
      )
      const kept = tally.findings.length
      tally.add(
        maskTexts(found, [object]),
        objects,
        answers.reduce((sum, { evaluations }) => sum + evaluations, 0),
      )
      this.#findings.push(...tally.findings.slice(kept))
    }
    add(this.#tally, native, this.#engineResources.includes(resourceName(info)) ? 0 : 1)
    add(this.#engines, engines, engines.some(({ coverage }) => coverage.length > 0) ? 1 : 0)
  }

  file(format: 'csv' | 'json' | 'sarif', remarks: AuditRemarks): AuditFile {
    const { findings, totals } = this.#tally
    const report = { ...remarks, findings, totals }
    switch (format) {
      case 'csv':
        return { name: 'audit.csv', mediaType: 'text/csv', text: auditCsv(report) }
      case 'json':
        return { name: 'audit.json', mediaType: 'application/json', text: auditJson(report) }
      case 'sarif':
        return {
          name: 'audit.sarif',
          mediaType: 'application/sarif+json',
          text: auditSarif(report, version),
        }
      default:
        return assertNever(format)
    }
  }

  #world(): ReturnType<ClusterStateStore['world']> {
    const { minor, now, user } = this.#setup
    const { world, asked } = this.#facts.world({ minor, now, assumeWebhooks: 'unknown' })
    // The audit user is assumed to be an administrator, so no access review is needed.
    const authorize: World['authorize'] = question =>
      question.subject === user ? { decision: 'allow', reason: '' } : world.authorize(question)
    return { world: { ...world, authorize }, asked }
  }

  /** Returns the current cluster state and, for a draft or review, the state after the changes. */
  #sides(
    world: World,
    rego: (query: RegoQuery) => RegoAnswer | undefined,
  ): readonly [Side] | readonly [Side, Side] {
    const { draft, user, review } = this.#setup
    const isComparison = draft !== null || review !== undefined
    const common = { user, isCancelled: this.#isCancelled }
    const options = {
      ...common,
      compiled: this.#compiled,
      webhooks: this.#webhooks,
      isExhaustive: review !== undefined,
    }
    const written = [
      ...(draft ?? []),
      ...(review?.changes.flatMap(({ before, after }) => after ?? before ?? []) ?? []),
    ]
    // A generated native policy does not reflect a change to its source, so the source is evaluated instead.
    const outdated = written.some(isEngineObject) ? generatedPolicies(world) : new Set<string>()
    const isChosen = this.#choice()
    const side = (all: World): Side => {
      const chosen = withPolicies(
        all,
        ({ kind, metadata: { name } }) => isChosen(name) && !outdated.has(`${kind}/${name}`),
      )
      const engines = new EngineAuditor(chosen, { ...common, rego, isChosen, isComparison })
      return { world: chosen, auditor: new Auditor(chosen, options), engines }
    }
    if (!isComparison) return [side(world)]
    const served = withEngineKinds(world, written)
    return [
      side(world),
      side(review === undefined ? withDraft(served, written) : withChanges(served, review.changes)),
    ]
  }

  /** Names of the webhook configurations in the draft or review. */
  get #webhooks(): ReadonlySet<string> {
    if (this.#setup.review !== undefined) return new Set(this.#setup.review.webhooks)
    const own = (this.#setup.draft ?? []).filter(({ kind }) => kind.endsWith('WebhookConfiguration'))
    return new Set(own.map(({ metadata }) => metadata.name))
  }

  /** Selects policies by name. A draft selects its own policies, or all if it has parameters or namespaces. */
  #choice(): (name: string) => boolean {
    const { policies, draft } = this.#setup
    const isAboutPolicies = draft?.every(object => isAdmissionKind(object.kind) || isEngineObject(object))
    const names = policies ?? (isAboutPolicies ? draft?.flatMap(policyNamesOf) : null)
    return name => names?.includes(name) ?? true
  }

  #isWaiting(asked: readonly Dependency[]): boolean {
    return asked.some(wish => !this.#facts.has(wish))
  }

  #progress(asked: readonly Dependency[]): AuditProgress {
    const { groups, others } = this.#tally.groups(mostShown)
    return {
      asked,
      isWaiting: this.#isWaiting(asked),
      resources: this.#resources,
      engineResources: this.#engineResources,
      policies: this.#policies,
      engines: this.#engines.result(),
      engineNames: this.#engineNames,
      queries: [],
      totals: this.#tally.totals,
      groups,
      otherGroups: others,
      impact: this.#impact.groups(),
      skipsSecrets: this.#skipsSecrets,
    }
  }
}

function isAdmissionKind(kind: string): boolean {
  return /^(?:Validating|Mutating)(?:AdmissionPolicy(?:Binding)?|WebhookConfiguration)$/.test(kind)
}

function policyNamesOf(object: KubeObject): readonly string[] {
  if (isEngineObject(object)) return affectedNames(object)
  return [object.kind.endsWith('Binding') ? textAt(object, 'spec', 'policyName') : object.metadata.name]
}
