import type { StepOutcome, TraceRequest, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import type { JsonObject, NotKnown } from '#shared/kube/index.ts'
import type { GateResult } from './gate.ts'
import { refused } from './statuses.ts'

type Extras = Partial<Pick<TraceStep, 'name' | 'field' | 'status' | 'param'>>

export function stepOf(plugin: string, outcome: StepOutcome, reason: string, extras: Extras = {}): TraceStep {
  const certainty = outcome === 'unknown' ? 'unknown' : 'predicted'
  return { phase: 'builtIn', kind: plugin, name: '', round: 0, outcome, certainty, reason, ...extras }
}

/** The result for a request that the plugin does not handle. */
export const unconcerned = (object: JsonObject | null): GateResult => ({ steps: [], object })

export function passed(
  plugin: string,
  object: JsonObject | null,
  reason: string,
  extras: Extras = {},
): GateResult {
  return { steps: [stepOf(plugin, 'passed', reason, extras)], object }
}

export function mutated(plugin: string, object: JsonObject, reason: string, extras: Extras = {}): GateResult {
  return { steps: [stepOf(plugin, 'mutated', reason, extras)], object }
}

/** Denies the request with a custom status. */
export function endedBy(
  plugin: string,
  object: JsonObject | null,
  denied: TraceStatus,
  reason: string,
  extras: Extras = {},
): GateResult {
  return { steps: [stepOf(plugin, 'denied', reason, { ...extras, status: denied })], object, denied }
}

/** Denies the request with the API server's standard 403 response. */
export function deniedBy(
  plugin: string,
  request: TraceRequest,
  object: JsonObject | null,
  why: string,
  extras: Extras = {},
): GateResult {
  return endedBy(plugin, object, refused(request, object, why), sentence(why), extras)
}

/** The result when required objects are still loading or cannot be read. */
export function notKnown(
  plugin: string,
  object: JsonObject | null,
  missing: NotKnown,
  extras: Extras = {},
): GateResult {
  return {
    steps: [stepOf(plugin, 'unknown', missing.why, extras)],
    object,
    ...(missing.gap === undefined ? {} : { gaps: [missing.gap] }),
  }
}

/** The result when the plugin needs the object's content but the trace has no object. */
export function dependsOnContent(plugin: string, object: JsonObject | null, what: string): GateResult {
  return { steps: [stepOf(plugin, 'unknown', `${what}. Provide an object to evaluate this step.`)], object }
}

const sentence = (text: string): string => {
  const upper = text.charAt(0).toUpperCase() + text.slice(1)
  return /[.!?]$/.test(upper) ? upper : `${upper}.`
}

/** To match a subresource, pass `resource/subresource`. */
export function isRequestOn(request: TraceRequest, group: string, resource: string): boolean {
  const combined =
    request.subresource === ''
      ? request.resource.resource
      : `${request.resource.resource}/${request.subresource}`
  return request.resource.group === group && combined === resource
}
