/** The result of a diagnosis rule: why an object is unhealthy. */
import {
  type ClusterModel,
  type GraphResource,
  type Link,
  linkByName,
  toLinkedObject,
} from '#main/cluster/model/index.ts'
import type { FailureReport, StalledRequest, StalledTrace } from '#shared/ipc/index.ts'
import type { Cause, FailureEffect, HealthState, LinkedObject } from '#shared/kinds/index.ts'
import { printLabelSelector } from '#shared/kube/index.ts'

export interface Explanation {
  readonly cause: Cause
  /** Defaults to `failing` for a degraded cause, and to `stuck` otherwise. */
  readonly effect?: FailureEffect
  /** The objects between the symptom and the responsible object. */
  readonly chain?: readonly LinkedObject[]
  /** Keys that link this cause to a reported failure with the same `errorKey`, such as `webhook|NAME`. */
  readonly errorKeys?: readonly string[]
  /** The ID of the object whose request was rejected, such as a ReplicaSet that cannot create Pods. */
  readonly blockedId?: string
  /** The objects suggest this failure, but do not prove it. */
  readonly isLikely?: boolean
  /** How a shared cause affects this object. Listed as evidence. */
  readonly note?: string
  /** Further, independent causes on the same object. */
  readonly others?: readonly Explanation[]
}

/** What admission, Helm and the control plane know beyond the state of objects. */
export interface ExternalEvidence {
  readonly reports: readonly FailureReport[]
  /** Returns undefined, and records the request for the caller, if the trace is not available yet. */
  trace(key: string, request: StalledRequest): StalledTrace | undefined
}

export interface RuleContext {
  readonly model: ClusterModel
  readonly evidence: ExternalEvidence
  /** The current time, or the time of a snapshot. */
  readonly now: number
  /** Every object that may have a problem. */
  readonly candidates: ReadonlySet<GraphResource>
  explain(resource: GraphResource): Explanation | null
}

export const minuteMs = 60_000

const severityByState: Readonly<Record<HealthState, number>> = {
  healthy: 1,
  suspended: 2,
  unknown: 3,
  progressing: 4,
  degraded: 5,
}

export function severityOf(state: HealthState | null): number {
  return state === null ? 0 : severityByState[state]
}

export function worstOf(a: HealthState | null, b: HealthState | null): HealthState | null {
  return severityOf(a) >= severityOf(b) ? a : b
}

interface CauseFields {
  readonly title: string
  readonly detail?: string | undefined
  readonly since?: number | undefined
  readonly state?: Cause['state']
  /** Causes with the same code and key are one problem. Defaults to the ID of the object at fault. */
  readonly key?: string
}

export function createExplanation(
  code: string,
  responsible: GraphResource | LinkedObject,
  fields: CauseFields,
): Explanation {
  const { title, detail = '', since = 0, state = 'degraded' } = fields
  const object = 'info' in responsible ? toLinkedObject(responsible) : responsible
  const id = `${code}|${fields.key ?? `${object.kind}|${object.namespace}/${object.name}`}`
  return { cause: { id, code, state, title, detail, responsibleObject: object, since } }
}

/** Puts the reasons that are not empty before the detail. */
export function withReasons(explanation: Explanation, ...reasons: readonly string[]): Explanation {
  const detail = [...reasons, explanation.cause.detail].filter(Boolean).join('\n')
  return { ...explanation, cause: { ...explanation.cause, detail } }
}

/** Returns the first explanation, with the remaining distinct ones as its `others`. */
export function combine(explanations: readonly (Explanation | null)[]): Explanation | null {
  const all = explanations.flatMap(item => (item === null ? [] : [item, ...(item.others ?? [])]))
  if (all.length < 2) return all[0] ?? null
  const [first, ...others] = [...Map.groupBy(all, ({ cause }) => cause.id).values()].flatMap(
    ([item]) => item ?? [],
  )
  return first === undefined ? null : { ...first, others }
}

/** Describes a link's target without a `ref`, so the UI does not offer to open it. */
export function toUnlinkedObject({ kind, namespace, name }: Link): LinkedObject {
  return { kind: kind.kind, group: kind.group, namespace, name, ref: null }
}

export function idOfObject({ kind, ref, group, namespace, name }: LinkedObject): string {
  return `${ref?.resource.group ?? group ?? ''}/${kind}|${namespace}/${name}`
}

export function toLink(model: ClusterModel, { kind, ref, group = '', namespace, name }: LinkedObject): Link {
  return linkByName(model, { group: ref?.resource.group ?? group, kind }, namespace, name)
}

export function explainMissing(referrer: GraphResource | null, link: Link, since = 0): Explanation {
  if (referrer !== null && link.selector !== null)
    return createExplanation('selector', referrer, {
      title: `${referrer.kind.kind} ${referrer.name} selects no Pods`,
      detail: `No Pod or workload in namespace ${referrer.namespace} has the labels ${printLabelSelector(link.selector)}. Correct the selector or the labels, or restore the workload.`,
    })
  const scope = link.namespace === '' ? '' : ` in namespace ${link.namespace}`
  const reason =
    referrer === null ? '' : `${referrer.kind.kind} ${referrer.name} needs this ${link.kind.kind}. `
  return createExplanation('missing', toUnlinkedObject(link), {
    title: `${link.kind.kind} ${link.name} not found`,
    detail: `${reason}Create ${link.kind.kind} ${link.name}${scope}, or correct the reference to it.`,
    since,
  })
}
