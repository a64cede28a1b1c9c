import type { StepOutcome, TraceRequest, TraceStatus, TraceStep } from '#shared/apiserver/request/types.ts'
import type { JsonObject, UnknownLookup } from '#shared/kube/index.ts'
import type { PluginResult } from './admissionPlugin.ts'
import { admissionForbidden } from './statuses.ts'

type StepDetails = Partial<Pick<TraceStep, 'name' | 'field' | 'status' | 'param'>>

export function createPluginStep(
  plugin: string,
  outcome: StepOutcome,
  reason: string,
  details: StepDetails = {},
): TraceStep {
  const certainty = outcome === 'unknown' ? 'unknown' : 'predicted'
  return { phase: 'builtIn', kind: plugin, name: '', round: 0, outcome, certainty, reason, ...details }
}

/** The result for a request that the plugin does not handle. */
export const notApplicable = (object: JsonObject | null): PluginResult => ({ steps: [], object })

export function passed(
  plugin: string,
  object: JsonObject | null,
  reason: string,
  details: StepDetails = {},
): PluginResult {
  return { steps: [createPluginStep(plugin, 'passed', reason, details)], object }
}

export function mutated(
  plugin: string,
  object: JsonObject,
  reason: string,
  details: StepDetails = {},
): PluginResult {
  return { steps: [createPluginStep(plugin, 'mutated', reason, details)], object }
}

/** Denies the request with a custom status. */
export function denyWithStatus(
  plugin: string,
  object: JsonObject | null,
  denied: TraceStatus,
  reason: string,
  details: StepDetails = {},
): PluginResult {
  return {
    steps: [createPluginStep(plugin, 'denied', reason, { ...details, status: denied })],
    object,
    denied,
  }
}

/** Denies the request with the API server's standard 403 response. */
export function denyForbidden(
  plugin: string,
  request: TraceRequest,
  object: JsonObject | null,
  message: string,
  details: StepDetails = {},
): PluginResult {
  return denyWithStatus(
    plugin,
    object,
    admissionForbidden(request, object, message),
    toSentence(message),
    details,
  )
}

/** The result when required objects are still loading or cannot be read. */
export function unknownResult(
  plugin: string,
  object: JsonObject | null,
  missing: UnknownLookup,
  details: StepDetails = {},
): PluginResult {
  return {
    steps: [createPluginStep(plugin, 'unknown', missing.reason, details)],
    object,
    ...(missing.gap === undefined ? {} : { gaps: [missing.gap] }),
  }
}

/** The result when the plugin needs the object's content but the trace has no object. */
export function dependsOnContent(plugin: string, object: JsonObject | null, reason: string): PluginResult {
  return {
    steps: [createPluginStep(plugin, 'unknown', `${reason}. Provide an object to evaluate this step.`)],
    object,
  }
}

const toSentence = (text: string): string => {
  const capitalized = text.charAt(0).toUpperCase() + text.slice(1)
  return /[.!?]$/.test(capitalized) ? capitalized : `${capitalized}.`
}

/** To match a subresource, pass `resource/subresource`. */
export function isRequestFor(request: TraceRequest, group: string, resource: string): boolean {
  const combined =
    request.subresource === ''
      ? request.resource.resource
      : `${request.resource.resource}/${request.subresource}`
  return request.resource.group === group && combined === resource
}
