import type {
  ClusterState,
  StepOutcome,
  TraceRequest,
  TraceStatus,
  TraceStep,
} from '#shared/apiserver/request/types.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import {
  checkIncomplete,
  type GroupVersionKind,
  type JsonObject,
  type KubeObject,
  listObjects,
  objectOf,
  textAt,
  type UnknownLookup,
} from '#shared/kube/index.ts'
import { admissionForbidden } from './statuses.ts'

export interface PluginResult {
  readonly steps: readonly TraceStep[]
  /** The resulting object. Same reference as the input if the plugin changed nothing. */
  readonly object: JsonObject | null
  /** The response status, if the plugin denied the request. */
  readonly denied?: TraceStatus
  /** Values of the `Warning` response headers. */
  readonly warnings?: readonly string[]
  readonly auditAnnotations?: Readonly<Record<string, string>>
  /** User-facing descriptions of the assumptions behind this result. */
  readonly assumptions?: readonly string[]
  /** Read errors that could affect the result. */
  readonly gaps?: readonly AppErrorBody[]
}

/** A built-in admission plugin, simulated from the cluster's objects. */
export interface AdmissionPlugin {
  /** Name of the plugin, as in `--enable-admission-plugins`. */
  readonly name: string
  /** @param object The object after earlier mutations, or null for a delete. */
  readonly run: (request: TraceRequest, object: JsonObject | null, cluster: ClusterState) => PluginResult
}

/** To match a subresource, pass `resource/subresource`. */
export function isRequestFor(request: TraceRequest, resource: string, group = ''): boolean {
  const suffix = request.subresource === '' ? '' : `/${request.subresource}`
  return request.resource.group === group && request.resource.resource + suffix === resource
}

/** Defines a plugin that handles creates and updates that have an object. */
export const defineWritePlugin = (
  name: string,
  admit: (run: PluginRun) => PluginResult,
): AdmissionPlugin => ({
  name,
  run: (request, object, cluster) =>
    object !== null && (request.operation === 'CREATE' || request.operation === 'UPDATE')
      ? admit(new PluginRun(name, request, object, cluster))
      : { steps: [], object },
})

type StepDetails = Partial<Pick<TraceStep, 'name' | 'field' | 'status' | 'chargedQuota'>>

/** One plugin handling one request. Methods that record something return the result so far. */
export class PluginRun {
  readonly #plugin: string
  readonly request: TraceRequest
  readonly cluster: ClusterState
  result: PluginResult

  constructor(plugin: string, request: TraceRequest, object: JsonObject | null, cluster: ClusterState) {
    this.#plugin = plugin
    this.request = request
    this.cluster = cluster
    this.result = { steps: [], object }
  }

  /** Includes the plugin's own mutations so far. */
  get object(): JsonObject {
    return objectOf(this.result.object)
  }

  get spec(): JsonObject {
    return objectOf(this.object.spec)
  }

  get objectName(): string {
    return this.request.name || textAt(this.object.metadata, 'name')
  }

  isCreate(resource: string, group = ''): boolean {
    return this.request.operation === 'CREATE' && isRequestFor(this.request, resource, group)
  }

  isUpdate(resource: string): boolean {
    return this.request.operation === 'UPDATE' && isRequestFor(this.request, resource)
  }

  updateResult(fields: Partial<PluginResult>): PluginResult {
    this.result = { ...this.result, ...fields }
    return this.result
  }

  /** Sets fields of the spec or the metadata, on a copy of the object. */
  patch(section: 'spec' | 'metadata', fields: JsonObject): void {
    this.updateResult({
      object: { ...this.object, [section]: { ...objectOf(this.object[section]), ...fields } },
    })
  }

  addStep(outcome: StepOutcome, reason: string, details: StepDetails = {}): PluginResult {
    const certainty = outcome === 'unknown' ? 'unknown' : 'predicted'
    const step = { phase: 'builtIn', kind: this.#plugin, name: '', round: 0, outcome, certainty } as const
    return this.updateResult({ steps: [...this.result.steps, { ...step, reason, ...details }] })
  }

  deny(status: TraceStatus, reason: string, details?: StepDetails): PluginResult {
    this.addStep('denied', reason, { ...details, status })
    return this.updateResult({ denied: status })
  }

  /** Denies the request with the API server's standard 403 response. */
  forbid(message: string, details?: StepDetails, request = this.request): PluginResult {
    const sentence = message.charAt(0).toUpperCase() + message.slice(1) + (/[.!?]$/.test(message) ? '' : '.')
    return this.deny(admissionForbidden(request, this.object, message), sentence, details)
  }

  /** Records an unknown step because required objects are loading or unreadable. */
  markUnknown({ reason, error }: UnknownLookup, details?: StepDetails): PluginResult {
    if (error !== undefined) this.updateResult({ gaps: [error] })
    return this.addStep('unknown', reason, details)
  }

  /** Records an unknown step because the plugin needs the object, and none was provided. */
  markNeedsObject(dependency: string, prefix = 'The result depends on'): PluginResult {
    return this.addStep('unknown', `${prefix} ${dependency}. Provide an object to evaluate this step.`)
  }

  /** Records an unknown step and returns null if the list may be incomplete. */
  list(kind: GroupVersionKind, namespace: string, details?: StepDetails): readonly KubeObject[] | null {
    const lookup = listObjects(this.cluster, kind, namespace)
    const failedLookup = checkIncomplete(lookup)
    if (failedLookup !== null) this.markUnknown(failedLookup, details)
    return lookup.state === 'known' && failedLookup === null ? lookup.items : null
  }
}
