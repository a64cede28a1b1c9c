import { resourcePath } from '#main/cluster/api/index.ts'
import {
  appFieldManager,
  formatObjectName,
  type PatchType,
  patchContentTypes,
} from '#main/features/writes/plan/request.ts'
import type { PlannedRequest, PlanRequest } from '#main/features/writes/types.ts'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { type ObjectRef, pluralOf, type ResourceInfo, refKey } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { getPatchIntent } from './patches.ts'
import { type OperationContext, refsOf, type Target, type Targets } from './targets.ts'

export type Planner<Type extends Operation['type']> = (
  ctx: OperationContext,
  targets: Targets,
  operation: Operation & { readonly type: Type },
) => Promise<PlanRequest>

type RequestOverrides = Partial<PlannedRequest>

/** Builds a PATCH request for an object or subresource. */
export function patchRequest(
  { ref, kind }: Pick<Target, 'ref' | 'kind'>,
  title: string,
  type: PatchType,
  patch: unknown,
  { subresource, ...overrides }: RequestOverrides & { readonly subresource?: string } = {},
): PlannedRequest {
  return {
    ref,
    kind,
    title,
    method: 'PATCH',
    path: resourcePath(ref.resource, subresource === undefined ? ref : { ...ref, subresource }),
    query: { fieldManager: appFieldManager },
    contentType: patchContentTypes[type],
    body: JSON.stringify(patch),
    dryRun: 'query',
    ...getPatchIntent(type, patch),
    ...overrides,
  }
}

/** Builds a POST request for a collection or subresource. */
export function postRequest(
  target: Pick<PlannedRequest, 'ref' | 'kind' | 'title' | 'path'>,
  body: unknown,
  overrides: RequestOverrides = {},
): PlannedRequest {
  return {
    ...target,
    method: 'POST',
    query: { fieldManager: appFieldManager },
    contentType: 'application/json',
    body: JSON.stringify(body),
    dryRun: 'query',
    ...overrides,
  }
}

/** Builds a request to a subresource that performs an action, which cannot be undone. */
export function actionRequest(
  { ref, kind }: Pick<Target, 'ref' | 'kind'>,
  title: string,
  subresource: string,
  body: unknown,
  overrides: RequestOverrides,
): PlannedRequest {
  const path = resourcePath(ref.resource, { ...ref, subresource })
  return postRequest({ ref, kind, title, path }, body, { undo: 'none', ...overrides })
}

/**
 * Plans one request per target. A rejected target stays in the plan with its error.
 * @throws AppError if the only target is rejected
 */
export function planForTargets<T extends Target>(
  { info }: OperationContext,
  { items, missing }: Omit<Targets, 'items'> & { readonly items: readonly T[] },
  verb: string,
  build: (target: T, name: string) => PlannedRequest,
): PlanRequest {
  const requests = items.map(target => {
    try {
      return { ...build(target, formatObjectName(target.kind, target.ref)), sourceId: refKey(target.ref) }
    } catch (error) {
      if (!isAppError(error) || items.length + missing.length === 1) throw error
      return rejectedRequest(target.ref, info.kind, verb, error.body)
    }
  })
  return {
    title: formatTitle(verb.charAt(0).toUpperCase() + verb.slice(1), info, refsOf({ items, missing })),
    requests: [...requests, ...missing.map(({ ref, error }) => rejectedRequest(ref, info.kind, verb, error))],
  }
}

function rejectedRequest(
  ref: ObjectRef,
  kind: string,
  verb: string,
  knownError: AppErrorBody,
): PlannedRequest {
  const title = `${verb} ${formatObjectName(kind, ref)}`
  const emptyPatch = patchRequest({ ref, kind }, title, 'merge', {}, { sourceId: refKey(ref) })
  // A target that is already in the desired state is not an error. The dry run reports it as unchanged.
  if (knownError.reason === 'NothingToDo') return { ...emptyPatch, warnings: [knownError.message] }
  return { ...emptyPatch, dryRun: 'none', knownError }
}

/** Formats a title such as "Restart Deployment shop/web" or "Restart 3 Deployments". */
export function formatTitle(verb: string, info: ResourceInfo, refs: readonly ObjectRef[]): string {
  const [first] = refs
  if (first !== undefined && refs.length === 1) return `${verb} ${formatObjectName(info.kind, first)}`
  return `${verb} ${pluralize(refs.length, info.kind, pluralOf(info))}`
}

/** The maximum number of objects listed in a consequence (a side effect shown with the plan). */
const maxListedObjects = 200

export function createConsequence(
  severity: Consequence['severity'],
  text: string,
  objects: readonly Pick<Target, 'kind' | 'ref'>[] = [],
  total = objects.length,
): Consequence {
  const refs = objects.slice(0, maxListedObjects).map(({ kind, ref }) => ({ kind, ref }))
  return { severity, text, refs, total }
}

/** Returns no consequence if `objects` is empty. */
export function consequenceIfAny(
  objects: readonly Pick<Target, 'kind' | 'ref'>[],
  severity: Consequence['severity'],
  text: string,
): readonly Consequence[] {
  return objects.length === 0 ? [] : [createConsequence(severity, text, objects)]
}

export function warningIf(condition: boolean, text: string): readonly Consequence[] {
  return condition ? [createConsequence('warning', text)] : []
}
