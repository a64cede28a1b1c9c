/** Traces in which every webhook is available, and allows the request unless its policies say otherwise. */

import { getWebhookUrl, type Webhook } from '#shared/admission/model/webhooks.ts'
import { createPatch } from '#shared/admission/trace/engineSteps.ts'
import { decodeObject } from '#shared/admission/trace/schemaSteps.ts'
import { runMutatingChain, traceRequest } from '#shared/admission/trace/traceRequest.ts'
import { TraceRun, type TraceRunOptions } from '#shared/admission/trace/traceRun.ts'
import type { ClusterState, SchemaLookup, Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { JsonObject } from '#shared/kube/index.ts'

export interface AssumedTrace {
  readonly request: TraceRequest
  readonly trace: Trace
  /** The last version of the object. */
  readonly object: JsonObject
  /** The mutating webhooks that are called, and whose changes are not predicted. */
  readonly mutators: readonly Webhook[]
  /** Why a validating webhook of Kyverno or Gatekeeper has no predicted response. */
  readonly gaps: readonly string[]
}

interface AssumedTraceOptions extends TraceRunOptions {
  readonly isMutationOnly?: boolean
  /** Makes the changes of all `mutators`, when the first of them is called. */
  readonly inject?: (object: JsonObject) => JsonObject
}

const podSchemaName = 'io.k8s.api.core.v1.Pod'
/** The API server has checked the field types of a workload, so its Pod needs only the rules of its kind. */
const podSchema: SchemaLookup = {
  state: 'known',
  root: podSchemaName,
  schemas: { [podSchemaName]: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
}

const validationSchema: ClusterState['schema'] = ({ kind }) =>
  kind === 'Pod' ? podSchema : { state: 'none' }

export function traceAssumed(
  request: TraceRequest,
  cluster: ClusterState,
  { isMutationOnly, inject, ...common }: AssumedTraceOptions,
): AssumedTrace {
  const mutators = new Set<Webhook>()
  const gaps: string[] = []
  const assumeResponse: TraceRunOptions['assumeResponse'] = (webhook, object, reason) => {
    const isFirstMutator = webhook.phase === 'mutating' && mutators.size === 0
    if (webhook.phase === 'mutating') mutators.add(webhook)
    else if (reason !== null) gaps.push(`Webhook ${webhook.name} was not evaluated. ${reason}`)
    const patch = isFirstMutator && object && inject && createPatch(object, inject(object))
    return { type: 'responded', allowed: true, ...(patch && { patch }) }
  }
  const options = {
    ...common,
    assumeResponse,
    validationSchema,
    omitsPasses: true,
    authorize: () => undefined,
  }
  const trace = (isMutationOnly ? traceMutation : traceRequest)(request, cluster, options)
  return { request, trace, object: trace.objects.at(-1) ?? {}, mutators: [...mutators], gaps }
}

function traceMutation(request: TraceRequest, cluster: ClusterState, options: TraceRunOptions): Trace {
  const run = new TraceRun(request, cluster, options)
  decodeObject(run)
  runMutatingChain(run)
  return run.finish()
}

/** Finds the same webhook with the same address on the other side of a plan. */
export function findSameWebhook(webhooks: readonly Webhook[], webhook: Webhook): Webhook | undefined {
  return webhooks.find(
    other =>
      other.configuration === webhook.configuration &&
      other.name === webhook.name &&
      getWebhookUrl(other) === getWebhookUrl(webhook),
  )
}
