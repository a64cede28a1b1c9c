import type { ExceptionSubject } from '#renderer/components/panels/rollout.ts'
import { getStepCause } from '#shared/admission/trace/children.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { textAt } from '#shared/kube/index.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import { hasRollout } from '#shared/policy/rollout/types.ts'

/** Returns undefined unless a policy that can have exceptions denies the traced object or its Pods. */
export function toTraceSubject(
  trace: Trace,
  cause: TraceStep,
  namespace: string,
): ExceptionSubject | undefined {
  const step = getStepCause(cause)
  const ownSource = step.kind === 'PodSecurity' ? { kind: podSecurityKind, name: 'Pod Security' } : step
  const { kind, name } = step.origin ?? ownSource
  const manifest = trace.objects[0]
  if (step.outcome !== 'denied' || !hasRollout(kind) || !manifest) return undefined
  const policy = {
    kind,
    name,
    namespace: step.origin?.namespace ?? '',
    constraint: step.origin?.constraint?.name,
  }
  const type = { apiVersion: textAt(manifest, 'apiVersion'), kind: textAt(manifest, 'kind') }
  const object = { ...type, namespace, name: textAt(manifest, 'metadata', 'name') }
  return { policy, object, manifest, rule: step.origin?.rule }
}
