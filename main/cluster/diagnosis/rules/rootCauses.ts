/** Joins reported failures with the causes in the graph: blocked request → webhook → Service → workload. */

import { byId, type GraphResource, podKind, toLinkedObject } from '#main/cluster/model/index.ts'
import type { Cause, Failure, FailureEffect, LinkedObject } from '#shared/kinds/index.ts'
import { explainIsolatedBackend } from './backendCauses.ts'
import { explainBlockedRequest } from './blockedRequests.ts'
import {
  createExplanation,
  type Explanation,
  explainMissing,
  idOfObject,
  type RuleContext,
  toLink,
} from './causes.ts'
import { workloadOf } from './podCauses.ts'

/** A root cause and the failures it explains, most severe first. */
export interface Outage {
  readonly cause: Cause
  readonly effect: FailureEffect
  readonly chain: readonly LinkedObject[]
  readonly failures: readonly Failure[]
  readonly suggestedFix: string
}

interface CausePath {
  readonly failure: Failure
  /** The failure itself if nothing in the graph explains it. */
  readonly root: Cause
  readonly chain: readonly LinkedObject[]
}

export const effectOrder: readonly FailureEffect[] = ['blocked', 'bypassed', 'failing', 'stuck']

export class RootCauses {
  /** Keyed by root cause ID. */
  readonly outages = new Map<string, Outage>()
  readonly #context: RuleContext
  readonly #blockersByErrorKey: ReadonlyMap<string | undefined, readonly Failure[]>
  readonly #paths = new Map<Failure, CausePath | null>()
  /**
   * Causes such as a webhook's Deployment being scaled to zero, which are problems only because the API
   * server calls that backend. Keyed by object ID.
   */
  readonly #backendCauses = new Map<string, Cause>()
  readonly #failuresByObjectId = new Map<string, Failure>()

  constructor(failures: readonly Failure[], context: RuleContext) {
    const rank = ({ effect }: Failure): number => effectOrder.indexOf(effect)
    const sorted = failures.toSorted((a, b) => rank(a) - rank(b))
    this.#context = context
    const blockers = sorted.filter(({ effect }) => effect === 'blocked')
    this.#blockersByErrorKey = Map.groupBy(blockers, ({ errorKey }) => errorKey)
    for (const failure of sorted.toReversed())
      for (const object of [failure.responsibleObject, ...(failure.affected ?? [])])
        this.#failuresByObjectId.set(idOfObject(object), failure)
    const paths = sorted.flatMap(failure => this.#resolvePath(failure) ?? [])
    for (const { root } of paths)
      if (/^(scaledToZero|endpoints)$/.test(root.code))
        this.#backendCauses.set(idOfObject(root.responsibleObject), root)
    for (const [id, [first, ...others]] of Map.groupBy(paths, ({ root }) => root.id))
      if (first !== undefined) this.outages.set(id, createOutage(first, others))
  }

  get failingResources(): readonly GraphResource[] {
    return [...this.#failuresByObjectId.keys(), ...this.#backendCauses.keys()].flatMap(
      id => this.#context.model.graph.get(id) ?? [],
    )
  }

  /** Returns the object's most severe failure. */
  failureOf(id: string): Failure | undefined {
    return this.#failuresByObjectId.get(id)
  }

  /** Returns the object's root cause. `explanation` is derived from the object's own symptoms. */
  causeOf(id: string, explanation: Explanation | null): Cause | null {
    const failure = this.failureOf(id) ?? this.#findBlocker(explanation)
    const root =
      (failure && this.#resolvePath(failure)?.root) ?? explanation?.cause ?? this.#backendCauses.get(id)
    return root === undefined ? null : (this.outages.get(root.id)?.cause ?? root)
  }

  #findBlocker(explanation: Explanation | null): Failure | undefined {
    const blockers = explanation?.errorKeys?.flatMap(key => this.#blockersByErrorKey.get(key) ?? []) ?? []
    // Several configurations can have a webhook of the same name.
    const namespace = this.#context.model.graph.get(explanation?.blockedId ?? '')?.namespace ?? ''
    return blockers.find(({ namespaces }) => namespaces?.includes(namespace) ?? true) ?? blockers[0]
  }

  /** Returns null on a cycle, such as a webhook that blocks its own Pods. */
  #resolvePath(failure: Failure): CausePath | null {
    const cachedPath = this.#paths.get(failure)
    if (cachedPath !== undefined) return cachedPath
    this.#paths.set(failure, null)
    const explanation = this.#explain(failure)
    const blocker = this.#findBlocker(explanation)
    // The error of a failed release can outlast the outage that caused it.
    const mayBeOutdated = failure.code === 'releaseFailed' && !!explanation?.errorKeys?.length
    const upstream =
      blocker === undefined
        ? explanation && { root: mayBeOutdated ? failure : explanation.cause, chain: [] }
        : this.#resolvePath(blocker)
    const backend = failure.dependency ?? failure.service
    const chain = [failure.responsibleObject, backend, explanation?.chain, upstream?.chain].flatMap(
      item => item ?? [],
    )
    const path = { failure, root: upstream?.root ?? failure, chain }
    this.#paths.set(failure, path)
    return path
  }

  #explain(failure: Failure): Explanation | null {
    const { code, dependency, responsibleObject, detail, since } = failure
    const { model } = this.#context
    if (code === 'releaseFailed')
      return explainBlockedRequest(
        {
          object: responsibleObject,
          description: `release ${responsibleObject.name}`,
          message: detail,
          since,
        },
        this.#context,
      )
    if (dependency === undefined)
      return explainIsolatedBackend(failure, this.#context) ?? explainWrongPort(failure, this.#context)
    const link = toLink(model, dependency)
    if (dependency.ref === null) return explainMissing(null, link)
    const [service] = model.find(link).resources
    return service === undefined ? null : explainService(service, this.#context)
  }
}

/** A failing call confirms that an undeclared target port is wrong. */
function explainWrongPort(
  { service, responsibleObject, code }: Failure,
  { model, explain }: RuleContext,
): Explanation | null {
  const backendId =
    code === 'apiService' ? model.graph.get(idOfObject(responsibleObject))?.links[0]?.id : undefined
  const backend = model.graph.get(service ? idOfObject(service) : (backendId ?? ''))
  const result = backend && explain(backend)
  return result?.cause.code === 'targetPort' ? result : null
}

/** Explains why a Service has no ready endpoints. */
export function explainService(service: GraphResource, context: RuleContext): Explanation | null {
  const { model, explain } = context
  const link = service.links.find(({ selector }) => selector !== null)
  if (link === undefined) return null
  if (model.isMissing(link)) return explainMissing(service, link)
  const own = explain(service)
  if (own?.cause.code === 'targetPort' && !own.isLikely) return own
  const selected = model.find(link).resources.toSorted(byId)
  for (const resource of selected) {
    const explanation = explain(resource)
    if (explanation !== null)
      return { ...explanation, chain: [toLinkedObject(workloadOf(resource, context))] }
  }
  const workload = selected.find(({ kind }) => kind !== podKind)
  if (workload === undefined) return null
  const name = `${workload.kind.kind} ${workload.name}`
  return workload.health.ready.endsWith('/0')
    ? createExplanation('scaledToZero', workload, {
        title: `${name} is scaled to zero`,
        detail: `Scale up ${name}.`,
      })
    : createExplanation('endpoints', service, {
        title: `Service ${service.name} has no ready endpoint in ${name}`,
      })
}

function createOutage({ failure, root, chain }: CausePath, others: readonly CausePath[]): Outage {
  const { state, title, effect, suggestedFix = '' } = failure
  const { id, responsibleObject } = root
  const failures = [failure, ...others.map(item => item.failure)]
  const impactedObjects = failures
    .filter(item => item.errorKey !== undefined && item.effect === effect)
    .flatMap(item => [...(item.effect === 'blocked' ? (item.affected ?? []) : []), item.responsibleObject])
  const objects = new Map(
    [...impactedObjects, ...chain, responsibleObject].map(item => [idOfObject(item), item]),
  )
  // The failure's own text already names a missing dependency, or the policy that denied a release.
  const isSelfExplanatory =
    root === failure || failure.dependency?.ref === null || failure.code === 'releaseFailed'
  return {
    cause: {
      ...{ id, state, title, responsibleObject },
      code: isSelfExplanatory ? failure.code : root.code,
      detail: isSelfExplanatory ? failure.detail : `${root.title}. ${failure.detail}\n${root.detail}`.trim(),
      since: root.since || failure.since,
      ...(root.container && { container: root.container }),
    },
    effect,
    chain: [...objects.values()],
    failures,
    // Omit the fix for these causes, because it applies only to unready Pods.
    suggestedFix: /^(selector|scaledToZero|endpoints|networkPolicy)$/.test(root.code) ? '' : suggestedFix,
  }
}
