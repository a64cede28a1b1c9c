import type { CompiledPolicies } from '#shared/admission/evaluation/compiled.ts'
import { decideValidations } from '#shared/admission/evaluation/decisions.ts'
import { requestNamespace, surroundingsOf, withNamespace } from '#shared/admission/evaluation/surroundings.ts'
import { redecoded } from '#shared/admission/evaluation/versions.ts'
import { type Policy, type PolicyFlavour, readPolicy } from '#shared/admission/model/policies.ts'
import {
  configurationText,
  type Invocation,
  type Item,
  matchPolicies,
  wordsOf,
} from '#shared/admission/trace/invocations.ts'
import { runMutatingPolicies } from '#shared/admission/trace/mutatingPolicies.ts'
import { newPasses } from '#shared/admission/trace/reinvocation.ts'
import { Run } from '#shared/admission/trace/run.ts'
import type { TraceRequest, TraceStep, World } from '#shared/apiserver/request/types.ts'
import { changesOf, compare } from '#shared/diff/index.ts'
import {
  formatPath,
  itemsOf,
  type JsonObject,
  type KubeObject,
  type ResourceInfo,
} from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import { admissionGroup, withPolicies } from './overlay.ts'
import type { AuditEffect, AuditFinding, Coverage } from './types.ts'
import { webhookResult } from './webhookResult.ts'

export interface AuditorOptions {
  readonly compiled: CompiledPolicies
  /** The user for the simulated requests. */
  readonly user: Subject
  /** Names of the webhook configurations to check for matches. */
  readonly webhooks: ReadonlySet<string>
  /** Evaluate both CREATE and UPDATE for every policy and webhook. */
  readonly isExhaustive?: boolean
  /** Return true to abort expression evaluation early. */
  readonly isCancelled?: () => boolean
}

export interface AuditedAnswer {
  readonly findings: readonly AuditFinding[]
  readonly coverage: readonly Coverage[]
  /** Pairs of object and policy that were evaluated. */
  readonly evaluations: number
}

interface Results {
  readonly findings: AuditFinding[]
  readonly coverage: Coverage[]
  evaluations: number
}

type Operation = 'CREATE' | 'UPDATE'

const mostFields = 6

/**
 * Evaluates policies against existing objects by simulating a CREATE, or a no-op UPDATE for policies that
 * match only updates.
 */
export class Auditor {
  readonly #worlds: readonly (readonly [Operation, World])[]
  readonly #options: AuditorOptions

  constructor(world: World, options: AuditorOptions) {
    this.#options = options
    const takes = (operation: string) => (object: KubeObject) => takesOperation(policyOf(object), operation)
    const isRepeated = (object: KubeObject) => options.isExhaustive !== true && takes('CREATE')(object)
    this.#worlds = [
      ['CREATE', withPolicies(world, takes('CREATE'))],
      ['UPDATE', withPolicies(world, object => !isRepeated(object) && takes('UPDATE')(object))],
    ]
  }

  audit(object: KubeObject, info: ResourceInfo): AuditedAnswer {
    const { user, webhooks, isExhaustive = false } = this.#options
    const into: Results = { findings: [], coverage: [], evaluations: 0 }
    const requests = this.#worlds.map(([operation, world]) => ({
      request: requestOf(object, info, operation, user),
      world,
    }))
    for (const { request, world } of requests) {
      this.#validate(request, world, object, into)
      this.#mutate(request, world, object, into)
    }
    if (webhooks.size === 0) return into
    for (const { request, world } of isExhaustive ? requests : requests.slice(0, 1))
      this.#call(request, world, object, into)
    return into
  }

  #validate(request: TraceRequest, world: World, object: KubeObject, into: Results): void {
    const run = new Run(request, world, this.#options)
    for (const item of matchPolicies('validating', run)) {
      if (item.type === 'invocation') {
        into.evaluations++
        into.findings.push(...validated(item.invocation, run, object, into.coverage))
      } else into.findings.push(...unevaluated(item, 'validating', object))
    }
  }

  #mutate(request: TraceRequest, world: World, object: KubeObject, into: Results): void {
    if (itemsOf(world.objects(allOf('MutatingAdmissionPolicy'))).length === 0) return
    // Apply current defaults first, so that they are not attributed to a policy. Objects stored by an older
    // server may be missing them.
    const decoded = request.object === null ? null : redecoded(request.object, request, world)
    const sent = decoded?.type === 'decoded' ? { ...request, object: decoded.object } : request
    const run = new Run(sent, world, this.#options)
    runMutatingPolicies(run, newPasses(), 0)
    const { steps, objects } = run.finish()
    for (const step of steps.filter(({ outcome }) => outcome !== 'notMatched')) {
      into.evaluations++
      into.findings.push(...mutated(step, objects, object))
      into.coverage.push({
        kind: step.kind,
        policy: step.name,
        operation: request.operation,
        isEnforced: true,
      })
    }
  }

  #call(request: TraceRequest, world: World, object: KubeObject, into: Results): void {
    const run = new Run(request, world, this.#options)
    for (const kind of ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']) {
      for (const configuration of itemsOf(world.objects(allOf(kind)))) {
        if (!this.#options.webhooks.has(configuration.metadata.name)) continue
        for (const hook of this.#options.compiled.webhooks(configuration, world.minor)) {
          into.evaluations++
          const result = webhookResult(hook, run)
          if (result === null) continue
          const source = { kind, policy: configuration.metadata.name, webhook: hook.webhook.name }
          into.findings.push({ ...source, ...result, object: named(object) })
          if (result.effect === 'called')
            into.coverage.push({ ...source, operation: request.operation, isEnforced: true })
        }
      }
    }
  }
}

/** Returns a query for all objects of an admission kind. */
export function allOf(kind: string) {
  return { group: admissionGroup, version: '', kind, namespace: '', name: '' } as const
}

const policies = new WeakMap<KubeObject, Policy>()

/** Parses a policy, with caching. */
export function policyOf(object: KubeObject): Policy {
  const known = policies.get(object)
  if (known !== undefined) return known
  const policy = readPolicy(object)
  policies.set(object, policy)
  return policy
}

function takesOperation({ match }: Policy, operation: string): boolean {
  return match.rules.some(({ operations }) => operations.includes('*') || operations.includes(operation))
}

export function requestOf(
  object: KubeObject,
  info: ResourceInfo,
  operation: Operation,
  user: Subject,
): TraceRequest {
  const { group, version, resource, kind, namespaced } = info
  const { name, namespace = '' } = object.metadata
  const isNamespace = group === '' && resource === 'namespaces'
  const json = object as unknown as JsonObject
  return {
    operation,
    verb: operation === 'CREATE' ? 'create' : 'update',
    resource: { group, version, resource },
    kind: { group, version, kind },
    subresource: '',
    namespace: isNamespace ? name : namespaced ? namespace : '',
    name,
    object: json,
    oldObject: operation === 'CREATE' ? null : json,
    options: { kind: `${operation === 'CREATE' ? 'Create' : 'Update'}Options`, apiVersion: 'meta.k8s.io/v1' },
    user,
    dryRun: false,
    isObjectKnown: true,
  }
}

export function named({ apiVersion, kind, metadata }: KubeObject): AuditFinding['object'] {
  return { apiVersion, kind, namespace: metadata.namespace ?? '', name: metadata.name }
}

/** Returns findings for configuration errors and unknown matches. */
function unevaluated(
  item: Exclude<Item, { type: 'invocation' }>,
  flavour: PolicyFlavour,
  object: KubeObject,
): readonly AuditFinding[] {
  const { kind } = wordsOf[flavour]
  if (item.type === 'step') {
    const { outcome, name, binding, reason, field } = item.step
    if (outcome !== 'unknown') return []
    return [
      {
        kind,
        policy: name,
        ...(binding === undefined ? {} : { binding }),
        effect: 'unknown',
        message: reason,
        ...(field === undefined ? {} : { field }),
        object: named(object),
      },
    ]
  }
  const { policy, binding } = item.error
  return [
    {
      kind,
      policy: policy.name,
      ...(binding === null ? {} : { binding: binding.name }),
      effect: policy.failurePolicy.value === 'Ignore' ? 'error' : 'denied',
      message: configurationText(item.error),
      field: binding === null ? 'spec.paramKind' : 'spec.paramRef',
      object: named(object),
    },
  ]
}

function validated(
  invocation: Invocation,
  run: Run,
  object: KubeObject,
  coverage: Coverage[],
): readonly AuditFinding[] {
  const { policy: compiled, binding, param } = invocation
  const about = {
    kind: wordsOf.validating.kind,
    policy: compiled.policy.name,
    binding: binding.name,
    ...(param.name === '' ? {} : { param: param.name }),
    object: named(object),
  }
  const found = requestNamespace(run.request, run.world)
  if (found.type === 'missing')
    return [{ ...about, effect: 'unknown', message: 'The object’s namespace does not exist.' }]
  const { variables } = compiled.expressions()
  const known = withNamespace(surroundingsOf(run, invocation, variables, param.object), found)
  const surroundings = { ...known, isBrief: true }
  const { refusals, ignored, unknown, conditions } = decideValidations(compiled, surroundings)
  const effect = effectOf(binding.validationActions)
  if (conditions.type !== 'false')
    coverage.push({
      kind: about.kind,
      policy: about.policy,
      operation: run.request.operation,
      isEnforced: effect === 'denied',
    })
  const why = conditions.type === 'unknown' ? conditions.why : unknown
  return [
    ...refusals.map(({ message, field }) => ({ ...about, effect, message, field })),
    ...ignored.map(({ message, field }) => ({ ...about, effect: 'error' as const, message, field })),
    ...(why === null ? [] : [{ ...about, effect: 'unknown' as const, message: `Result unknown: ${why}.` }]),
  ]
}

function effectOf(actions: readonly string[]): AuditEffect {
  if (actions.includes('Deny') || actions.length === 0) return 'denied'
  return actions.includes('Warn') ? 'warned' : 'audited'
}

function mutated(
  step: TraceStep,
  objects: readonly (JsonObject | null)[],
  object: KubeObject,
): readonly AuditFinding[] {
  const { outcome, name, binding, param, reason, field, status, change } = step
  const about = {
    kind: step.kind,
    policy: name,
    ...(binding === undefined ? {} : { binding }),
    ...(param === undefined ? {} : { param }),
    ...(field === undefined ? {} : { field }),
    object: named(object),
  }
  switch (outcome) {
    case 'mutated': {
      const fields =
        change === undefined
          ? []
          : fieldsBetween(objects[change.before] ?? null, objects[change.after] ?? null)
      return fields.length === 0
        ? []
        : [{ ...about, effect: 'mutated', message: `Changes ${listed(fields)}.` }]
    }
    case 'denied':
      return [{ ...about, effect: 'denied', message: afterColon(status?.message ?? reason) }]
    case 'error':
    case 'unknown':
      return [{ ...about, effect: outcome, message: reason }]
    default:
      return []
  }
}

function fieldsBetween(before: JsonObject | null, after: JsonObject | null): readonly string[] {
  return changesOf(compare(before, after)).map(({ path }) => formatPath(path))
}

function listed(fields: readonly string[]): string {
  const more = fields.length - mostFields
  const shown = fields.slice(0, mostFields).join(', ')
  return more > 0 ? `${shown} and ${more} more fields` : shown
}

/** Removes the prefix that names the object, so that identical denials can be grouped. */
function afterColon(message: string): string {
  return message.replace(/^.*? denied request: /s, '')
}
