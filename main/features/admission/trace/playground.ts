import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { PlaygroundInput, PlaygroundResult } from '#shared/ipc/index.ts'
import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import { evaluateExpression, evaluatePolicy } from '#shared/policy/playground/index.ts'
import { getSingleObject, invalidManifest, readManifest } from './manifest.ts'

/** Evaluates Playground input against a request. Runs in a worker, because expressions can be slow. */
export function evaluatePlayground(
  input: PlaygroundInput,
  request: TraceRequest,
  cluster: ClusterState,
  isCanceled: () => boolean = () => false,
): PlaygroundResult {
  const start = performance.now()
  if (input.type === 'expression') {
    const evaluations = evaluateExpression(input.text, request, cluster, { isCanceled })
    return { state: 'evaluated', ...evaluations, durationMs: performance.now() - start }
  }
  const parsed = getSingleObject(readManifest(input.text))
  if (parsed.type === 'invalid') return { state: 'invalid', part: 'input', ...parsed.problem }
  const { object, line } = parsed
  if (object.kind !== 'ValidatingAdmissionPolicy' && object.kind !== 'MutatingAdmissionPolicy') {
    const message = 'Expected a ValidatingAdmissionPolicy or MutatingAdmissionPolicy.'
    return { state: 'invalid', part: 'input', ...invalidManifest(message, line).problem }
  }
  const metadata = isMapping(object.metadata) ? object.metadata : {}
  const policy = { ...object, metadata: { name: '', ...metadata } } as unknown as KubeObject
  const evaluations = evaluatePolicy(policy, request, cluster, { isCanceled })
  return { state: 'evaluated', ...evaluations, durationMs: performance.now() - start }
}
