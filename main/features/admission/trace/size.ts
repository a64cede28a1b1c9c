import type { Trace, TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import { stringsOf } from '#shared/kube/index.ts'

/** The API server's request size limit in bytes. Source: apiserver, server/config.go, MaxRequestBodyBytes. */
const maxRequestBytes = 3 * 1024 * 1024
/** The default etcd request size limit in bytes. Source: etcd, DefaultMaxRequestBytes. */
const maxEtcdBytes = 1.5 * 1024 * 1024
/** The data size limit of a ConfigMap or Secret in bytes. Source: core validation, MaxSecretSize. */
const maxDataBytes = 1024 * 1024

/**
 * Applies size limits to a trace. An oversized request is denied before it is read. Limits that depend on
 * the mutated object are reported as assumptions.
 */
export function applySizeLimits(trace: Trace, { operation, object }: TraceRequest): Trace {
  if (object === null || (operation !== 'CREATE' && operation !== 'UPDATE')) return trace
  const bytes = Buffer.byteLength(JSON.stringify(object))
  if (bytes > maxRequestBytes) {
    const { pods: _pods, ...workloadTrace } = trace
    return rejectOversized(workloadTrace, bytes)
  }
  const assumptions = getSizeAssumptions(object, bytes)
  return assumptions.length === 0 ? trace : { ...trace, assumptions: [...trace.assumptions, ...assumptions] }
}

/** Only authorization runs before the body is read. */
function rejectOversized(trace: Trace, bytes: number): Trace {
  const authorizationSteps = trace.steps.filter(({ phase }) => phase === 'authorization')
  const status = {
    code: 413,
    reason: 'RequestEntityTooLarge',
    message: `Request entity too large: limit is ${maxRequestBytes}`,
  }
  const cause = `The request is ${formatNumber(bytes)} bytes, above the API server’s limit of ${formatNumber(maxRequestBytes)} bytes`
  if (authorizationSteps.some(({ outcome }) => outcome !== 'passed'))
    return { ...trace, assumptions: [...trace.assumptions, `${cause}, so it would be rejected with 413.`] }
  const denial: TraceStep = {
    phase: 'schema',
    kind: 'request size',
    name: '',
    round: 0,
    outcome: 'denied',
    certainty: 'predicted',
    reason: `${cause}.`,
    status,
  }
  const rest = trace.steps.slice(authorizationSteps.length).map(step => ({ ...step, isNotReached: true }))
  return {
    ...trace,
    verdict: 'denied',
    status,
    steps: [...authorizationSteps, denial, ...rest],
    warnings: [],
    auditAnnotations: {},
  }
}

function getSizeAssumptions(object: NonNullable<TraceRequest['object']>, bytes: number): readonly string[] {
  const hasDataLimit = object.apiVersion === 'v1' && (object.kind === 'ConfigMap' || object.kind === 'Secret')
  const dataBytes = hasDataLimit ? totalBytes(object.data) + totalBytes(object.binaryData) : 0
  const assumptions: string[] = []
  if (dataBytes > maxDataBytes)
    assumptions.push(
      `The ${String(object.kind)} data is about ${formatNumber(dataBytes)} bytes, above the limit of ${formatNumber(maxDataBytes)} bytes. The API server will reject the object unless a mutation makes it smaller.`,
    )
  if (bytes > maxEtcdBytes)
    assumptions.push(
      `The object is ${formatNumber(bytes)} bytes. By default, etcd rejects objects larger than ${formatNumber(maxEtcdBytes)} bytes.`,
    )
  return assumptions
}

function totalBytes(values: unknown): number {
  if (typeof values !== 'object' || values === null) return 0
  return Buffer.byteLength(stringsOf(Object.values(values)).join(''))
}

const formatNumber = (bytes: number): string => bytes.toLocaleString('en')
