import type { ApiClient } from '#main/cluster/api/index.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { StalledRequest, StalledTrace, StreamSource, TraceQuery } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { TraceService } from './trace/handlers.ts'
import { buildCreateQuery } from './trace/request.ts'

/** The result when the request cannot be traced. */
const noTrace: StalledTrace = { denial: '', matches: [] }
/** The kube-system ServiceAccount that removes each finalizer. The default is the garbage collector. */
const controllersByFinalizer: ReadonlyMap<string, string> = new Map([
  ['batch.kubernetes.io/job-tracking', 'job-controller'],
  ['kubernetes.io/pvc-protection', 'pvc-protection-controller'],
  ['kubernetes.io/pv-protection', 'pv-protection-controller'],
])

/** Traces a request that a controller may be stuck on: creating a Pod, or removing finalizers. */
export function traceStalledRequest(
  traces: TraceService,
  api: ApiClient,
  request: StalledRequest,
  notify: () => void,
): StreamSource<never, StalledTrace> {
  const abortController = new AbortController()
  let stream: ReturnType<TraceService['watch']> | undefined
  let failure: unknown
  // Secret values are never read in the background.
  const isSecret = request.ref.resource.resource === 'secrets'
  void (isSecret ? Promise.resolve(null) : api.get(request.ref, abortController.signal))
    .then(object => {
      if (object !== null && !abortController.signal.aborted)
        stream = traces.watch(api, toTraceQuery(request, object), {
          notify,
          isPodOnly: request.type === 'pod',
        })
    })
    .catch((error: unknown) => {
      failure = error
    })
    .finally(notify)
  return {
    nextValue() {
      if (isSecret || isAppError(failure)) return noTrace
      if (failure !== undefined) throw failure
      const view = stream?.nextValue()
      if (view?.state === 'traced') return summarizeTrace(view.trace)
      return view?.state === 'invalid' ? noTrace : undefined
    },
    update: () => undefined,
    close() {
      abortController.abort()
      stream?.close()
    },
  }
}

function toTraceQuery({ type, ref }: StalledRequest, object: KubeObject): TraceQuery {
  if (type === 'pod') return { ...buildCreateQuery(ref, object), assumeWebhooks: 'allow' }
  const controller = controllersByFinalizer.get(finalizersOf(object)[0] ?? '') ?? 'generic-garbage-collector'
  return {
    ...buildCreateQuery(ref, { ...object, metadata: { ...object.metadata, finalizers: [] } }),
    assumeWebhooks: 'allow',
    operation: 'UPDATE',
    ...(controller === 'job-controller' && { isPatch: true }),
    old: JSON.stringify(object),
    user: { username: `system:serviceaccount:kube-system:${controller}`, groups: [] },
  }
}

/** The names and values of the scalar fields, each with its path. */
function listScalars(value: unknown, path = '', key = ''): readonly (readonly [string, readonly string[]])[] {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([name, child]) =>
      Array.isArray(value) ? listScalars(child, path, key) : listScalars(child, `${path}/${name}`, name),
    )
  return [[`${path}=${value}`, [key, String(value)]]]
}

/** Too common in errors to show that an error is about a field. */
const commonTermPattern = /^(name|image|key|value|type|true|false|\d*)$/

function listAddedTerms(before: unknown, after: unknown): readonly string[] {
  const existing = new Map(listScalars(before))
  return listScalars(after)
    .flatMap(([path, terms]) => (existing.has(path) ? [] : terms))
    .filter(term => !commonTermPattern.test(term))
}

function summarizeTrace({ status, steps, verdict, objects }: Trace): StalledTrace {
  const matches = steps.filter(({ phase, outcome, webhook }) =>
    webhook === undefined
      ? phase === 'mutatingPolicy' && outcome === 'mutated'
      : outcome !== 'notMatched' && outcome !== 'skipped',
  )
  return {
    denial: status?.message ?? '',
    isAllowed: verdict === 'allowed',
    matches: matches.map(({ kind, name, webhook = '', change }) => ({
      kind,
      name,
      webhook,
      addedTerms: change ? listAddedTerms(objects[change.before], objects[change.after]) : [],
    })),
  }
}
