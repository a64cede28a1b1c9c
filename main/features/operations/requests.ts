import { resourcePath } from '#main/cluster/api/index.ts'
import { nameOf } from '#main/features/writes/plan/place.ts'
import type { Executor, PlannedRequest } from '#main/features/writes/types.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Consequence, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, pluralOf, refKey } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { askedBy, type PatchForm } from './patches.ts'
import type { Setup, Target, Targets } from './targets.ts'

/** A planned operation, ready for the writes module. */
export interface PlannedOperation {
  readonly title: string
  readonly requests: readonly PlannedRequest[]
  readonly consequences?: readonly Consequence[]
  readonly typed?: Plan['typed']
  readonly execute?: Executor
}

const fieldManager = 'gatehouse'

type Extra = Partial<PlannedRequest>

const contentTypes: Readonly<Record<PatchForm, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
}

/** Builds a PATCH request for an object or subresource. */
export function patchOf(
  { ref, kind }: Pick<Target, 'ref' | 'kind'>,
  title: string,
  form: PatchForm,
  patch: unknown,
  { subresource, ...extra }: Extra & { readonly subresource?: string } = {},
): PlannedRequest {
  const { resource, namespace, name } = ref
  return {
    ref,
    kind,
    title,
    method: 'PATCH',
    path: resourcePath(resource, {
      namespace,
      name,
      ...(subresource === undefined ? {} : { subresource }),
    }),
    query: { fieldManager },
    contentType: contentTypes[form],
    body: JSON.stringify(patch),
    dryRun: 'query',
    ...askedBy(form, patch),
    ...extra,
  }
}

/** Builds a POST request for a collection or subresource. */
export function postOf(
  place: Pick<PlannedRequest, 'ref' | 'kind' | 'title' | 'path'>,
  body: unknown,
  extra: Extra = {},
): PlannedRequest {
  return {
    ...place,
    method: 'POST',
    query: { fieldManager },
    contentType: 'application/json',
    body: JSON.stringify(body),
    dryRun: 'query',
    ...extra,
  }
}

/** Builds a PUT request for a subresource. The object's resourceVersion guards against concurrent writes. */
export function putOf(
  { ref, kind, object }: Target,
  title: string,
  subresource: string,
  noUndo: string,
): PlannedRequest {
  const path = resourcePath(ref.resource, { namespace: ref.namespace, name: ref.name, subresource })
  return postOf({ ref, kind, title, path }, object, { method: 'PUT', undo: 'none', noUndo })
}

/**
 * Builds one request per target. A rejected target stays in the plan with its error.
 * @throws AppError if the only target is rejected
 */
export function forEachTarget<T extends Target>(
  { info }: Setup,
  { found, missing }: Omit<Targets, 'found'> & { readonly found: readonly T[] },
  verb: string,
  build: (target: T) => PlannedRequest,
): readonly PlannedRequest[] {
  const requests = found.map(target => {
    try {
      return { ...build(target), origin: refKey(target.ref) }
    } catch (error) {
      if (!isAppError(error) || found.length + missing.length === 1) throw error
      return refused(target.ref, info.kind, verb, error.body)
    }
  })
  return [...requests, ...missing.map(({ ref, error }) => refused(ref, info.kind, verb, error))]
}

function refused(ref: ObjectRef, kind: string, verb: string, problem: AppErrorBody): PlannedRequest {
  const title = `${verb} ${nameOf(kind, ref)}`
  const nothing = patchOf({ ref, kind }, title, 'merge', {}, { origin: refKey(ref) })
  // A target that is already in the desired state is not an error. The dry run reports it as unchanged.
  if (problem.reason === 'NothingToDo') return { ...nothing, warnings: [problem.message] }
  return { ...nothing, dryRun: 'none', problem }
}

/** Formats a title such as "Restart Deployment shop/web" or "Restart 3 Deployments". */
export function titleOf(verb: string, { info }: Setup, refs: readonly ObjectRef[]): string {
  const [first] = refs
  const what =
    first !== undefined && refs.length === 1
      ? nameOf(info.kind, first)
      : counted(refs.length, info.kind, pluralOf(info))
  return `${verb} ${what}`
}

/** The maximum number of objects listed in a consequence. */
const mostNamed = 200

export function consequence(
  severity: Consequence['severity'],
  text: string,
  objects: readonly Pick<Target, 'kind' | 'ref'>[] = [],
  total = objects.length,
): Consequence {
  return {
    severity,
    text,
    refs: objects.slice(0, mostNamed).map(({ kind, ref }) => ({ kind, ref })),
    total,
  }
}

/** Returns no consequence if `objects` is empty. */
export function concerning(
  objects: readonly Target[],
  severity: Consequence['severity'],
  text: string,
): readonly Consequence[] {
  return objects.length === 0 ? [] : [consequence(severity, text, objects)]
}
