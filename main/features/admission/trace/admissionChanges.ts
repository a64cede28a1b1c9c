import type { ApiClient } from '#main/cluster/api/index.ts'
import { formatOriginTitle } from '#shared/admission/trace/children.ts'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import { compare, listChanges } from '#shared/diff/index.ts'
import { formatPath, type JsonObject, type KubeObject, type ObjectRef } from '#shared/kube/index.ts'
import type { TraceService } from './handlers.ts'
import { findDifferingFields, hasUnknownMutation } from './mergeDryRun.ts'
import { buildCreateQuery } from './request.ts'

/** A field that admission changes. `changedBy` is null if the responsible step is unknown. */
interface FieldChange {
  readonly field: string
  readonly changedBy: string | null
}

interface DryRunWrite {
  readonly ref: ObjectRef
  /** The submitted object. `old` is the existing one, and `stored` is the result of the dry run. */
  readonly object: KubeObject
  readonly old: KubeObject | null
  readonly stored: KubeObject
}

/** Fields that the API server allocates for Services and Jobs after admission. */
const allocatedFieldPattern = /^spec\.(?:clusterIPs?|ipFamilies|ipFamilyPolicy)$|[nN]odePort$|controller-uid/

/** Returns the fields that admission mutates in a write. Throws an AppError if the trace fails. */
export async function findAdmissionChanges(
  traces: TraceService,
  api: ApiClient,
  { object, old, stored, ref }: DryRunWrite,
  signal: AbortSignal,
): Promise<readonly FieldChange[]> {
  const updateOptions = old && ({ operation: 'UPDATE', old: JSON.stringify(old) } as const)
  const { trace } = await traces.trace(api, { ...buildCreateQuery(ref, object), ...updateOptions }, signal)
  return [...getPredictedChanges(trace), ...getUnexplainedChanges(trace, stored)]
}

function getPredictedChanges({ steps, objects }: Trace): readonly FieldChange[] {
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
function getUnexplainedChanges({ steps, objects }: Trace, stored: KubeObject): readonly FieldChange[] {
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
