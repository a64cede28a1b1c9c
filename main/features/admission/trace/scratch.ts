import type { TraceRequest, World } from '#shared/apiserver/request/types.ts'
import type { Scratch, ScratchAnswer } from '#shared/ipc/index.ts'
import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import { evaluateExpression, evaluatePolicy } from '#shared/policy/playground/index.ts'
import { oneObject, readManifest } from './manifest.ts'

/** Evaluates Playground input against a request. Runs in a worker, because expressions can be slow. */
export function evaluateScratch(
  scratch: Scratch,
  request: TraceRequest,
  world: World,
  isCancelled: () => boolean = () => false,
): ScratchAnswer {
  const began = performance.now()
  if (scratch.type === 'expression') {
    const evaluations = evaluateExpression(scratch.text, request, world, { isCancelled })
    return { state: 'evaluated', ...evaluations, took: performance.now() - began }
  }
  const parsed = oneObject(readManifest(scratch.text))
  if (parsed.type === 'invalid') return { state: 'invalid', part: 'scratch', ...parsed.problem }
  const { object, line } = parsed
  if (object.kind !== 'ValidatingAdmissionPolicy' && object.kind !== 'MutatingAdmissionPolicy')
    return {
      state: 'invalid',
      part: 'scratch',
      error: {
        kind: 'invalid',
        message: 'Expected a ValidatingAdmissionPolicy or MutatingAdmissionPolicy.',
      },
      line,
      column: 1,
    }
  const metadata = isMapping(object.metadata) ? object.metadata : {}
  const policy = { ...object, metadata: { name: '', ...metadata } } as unknown as KubeObject
  const evaluations = evaluatePolicy(policy, request, world, { isCancelled })
  return { state: 'evaluated', ...evaluations, took: performance.now() - began }
}
