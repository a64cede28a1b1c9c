import type { Trace, TraceStep } from '../../../shared/admission/index.ts'
import type { JsonObject } from '../../../shared/cel/kubernetes/index.ts'
import { changesOf, compare } from '../../../shared/diff/index.ts'
import type { TraceQuestion } from '../../../shared/ipc/index.ts'
import { formatPath, type KubeObject, type ObjectRef } from '../../../shared/kube/index.ts'
import type { ApiClient } from '../../api/index.ts'
import type { Traces } from './handlers.ts'
import { differingFields, mayHaveChanged } from './observe.ts'

/** A field that admission changes, with the name of who does; null where that is not known. */
interface FieldChange {
  readonly field: string
  readonly by: string | null
}

interface Write {
  readonly ref: ObjectRef
  /** As it is asked for, as it was, and as a dry run says that it would be stored. */
  readonly object: KubeObject
  readonly old: KubeObject | null
  readonly stored: KubeObject
}

/** What the storage of Services and Jobs allocates after admission, and no trace foresees. */
const allocated = /^spec\.(?:clusterIPs?|ipFamilies|ipFamilyPolicy)$|[nN]odePort$|controller-uid/

/** What admission changes of an object that is written, as far as a trace can tell. @throws AppError */
export async function changedByAdmission(
  traces: Traces,
  api: ApiClient,
  { object, old, stored, ref }: Write,
  signal: AbortSignal,
): Promise<readonly FieldChange[]> {
  const question: TraceQuestion = {
    operation: old === null ? 'CREATE' : 'UPDATE',
    ...{ resource: ref.resource, subresource: '', namespace: ref.namespace, name: ref.name },
    object: { type: 'text', text: JSON.stringify(object) },
    ...(old === null ? {} : { old: JSON.stringify(old) }),
    user: null,
    assumeWebhooks: 'unknown',
  }
  const { trace } = await traces.trace(api, question, signal)
  return [...predictedChanges(trace), ...otherChanges(trace, stored)]
}

function predictedChanges({ steps, objects }: Trace): readonly FieldChange[] {
  return steps.flatMap(step => {
    const { change, phase } = step
    // Decoding fills in defaults, which nobody of admission made.
    if (change === undefined || phase === 'schema') return []
    return changesOf(compare(objects[change.before], objects[change.after])).map(({ path }) => ({
      field: formatPath(path),
      by: nameOf(step),
    }))
  })
}

/** What neither defaults nor policies explain is the work of the webhooks that are called. */
function otherChanges({ steps, objects }: Trace, stored: KubeObject): readonly FieldChange[] {
  const by = [...new Set(steps.filter(mayHaveChanged).map(nameOf))].join(' or ') || null
  return differingFields(objects.at(-1) ?? {}, stored as unknown as JsonObject)
    .filter(field => !allocated.test(field))
    .map(field => ({ field, by }))
}

function nameOf({ phase, kind, name, webhook }: TraceStep): string {
  if (webhook !== undefined) return `webhook ${webhook}`
  return `${phase === 'mutatingPolicy' ? 'policy' : kind} ${name}`.trim()
}
