import { forbiddenWithName } from '#shared/admission/model/statuses.ts'
import { findCrd } from '#shared/apiserver/request/findCrd.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import { findCondition, textAt } from '#shared/kube/index.ts'
import { terminatingCrdKind } from './attribution.ts'
import type { TraceRun } from './traceRun.ts'

/** Runs before all other admission. Source: apiextensions-apiserver, forbidCreateAdmission. */
export function rejectTerminatingCrd(run: TraceRun): void {
  const { resource, operation } = run.request
  if (run.denial !== null || operation !== 'CREATE' || !isCustomGroup(resource.group)) return
  if (run.engines.offlineState !== undefined) return
  const { name, crd } = findCrd(resource, run.clusterWithoutErrorLog)
  if (crd === undefined || textAt(findCondition(crd, 'Terminating'), 'status') !== 'True') return
  const status = forbiddenWithName(
    run.request,
    'create not allowed while custom resource definition is terminating',
  )
  const reason = `CRD ${name} is being deleted, so the API server accepts no new objects of this kind.`
  run.addStep({
    phase: 'builtIn',
    kind: terminatingCrdKind,
    name,
    round: 0,
    outcome: 'denied',
    certainty: 'predicted',
    reason,
    status,
  })
  run.deny(status, 'the deletion of the CRD')
}
