import type { ApiClient } from '#main/cluster/api/index.ts'
import type { AdmissionChange, DryRunWrite } from '#main/features/writes/types.ts'
import { formatOriginTitle } from '#shared/admission/trace/children.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { compare, listChanges } from '#shared/diff/index.ts'
import { formatPath, type JsonObject, type KubeObject } from '#shared/kube/index.ts'
import type { TraceService } from './handlers.ts'
import { findDifferingFields, hasUnknownMutation } from './mergeDryRun.ts'
import { buildCreateQuery } from './request.ts'

/** Fields that the API server allocates for Services and Jobs after admission. */
const allocatedFieldPattern = /^spec\.(?:clusterIPs?|ipFamilies|ipFamilyPolicy)$|[nN]odePort$|controller-uid/

/** Returns the fields that admission mutates in a write. Throws an AppError if the trace fails. */
export async function findAdmissionChanges(
  traces: TraceService,
  api: ApiClient,
  { object, old, stored, ref }: DryRunWrite,
  signal: AbortSignal,
): Promise<readonly AdmissionChange[]> {
  const updateOptions = old && ({ operation: 'UPDATE', old: JSON.stringify(old) } as const)
  const { trace } = await traces.trace(api, { ...buildCreateQuery(ref, object), ...updateOptions }, signal)
  return [...getPredictedChanges(trace), ...getUnexplainedChanges(trace, stored)]
}

function getPredictedChanges({ steps, objects }: Trace): readonly AdmissionChange[] {
  return steps.flatMap(step => {
    const { change, phase } = step
    // Defaults are not attributed to admission.
    if (change === undefined || phase === 'schema') return []
    return listChanges(compare(objects[change.before], objects[change.after])).map(({ path }) => ({
      field: formatPath(path),
      changedBy: describeStep(step),
    }))
  })
}

/** Changes that defaults and policies do not explain are attributed to the called webhooks. */
function getUnexplainedChanges({ steps, objects }: Trace, stored: KubeObject): readonly AdmissionChange[] {
  const changedBy = [...new Set(steps.filter(hasUnknownMutation).map(describeStep))].join(' or ') || null
  return findDifferingFields(objects.at(-1) ?? {}, stored as unknown as JsonObject)
    .filter(field => !allocatedFieldPattern.test(field))
    .map(field => ({ field, changedBy }))
}

function describeStep({ phase, kind, name, webhook, children = [] }: TraceStep): string {
  const ruleTitles = children.flatMap(({ outcome, origin }) =>
    origin !== undefined && (outcome === 'mutated' || outcome === 'unknown') ? formatOriginTitle(origin) : [],
  )
  if (ruleTitles.length > 0) return `policy ${ruleTitles.join(' or ')}`
  if (webhook !== undefined) return `webhook ${webhook}`
  return `${phase === 'mutatingPolicy' ? 'policy' : kind} ${name}`.trim()
}
