import { mapConcurrent } from '#shared/async/index.ts'
import { AppError, ignoreErrors } from '#shared/errors/index.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { mainOwner, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  configKeyErrors,
  type LabelSelector,
  labelValueErrors,
  matchesLabels,
  qualifiedNameErrors,
  stringMapAt,
} from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { consequenceIfAny, type Planner, patchRequest, planForTargets } from './requests.ts'
import { type OperationContext, operationError, type Target } from './targets.ts'

type MetadataOperation = Extract<Operation, { readonly type: 'labels' | 'annotations' }>
type Changes = Readonly<Record<string, string | null>>

/** Limit for all annotations of an object. Source: apimachinery, pkg/api/validation/objectmeta.go. */
const maxAnnotationBytes = 256 * 1024

/** Patches individual labels or annotations, preserving concurrent changes to other keys. */
export const planMetadata: Planner<'labels' | 'annotations'> = async (ctx, targets, { type, changes }) => {
  const keys = Object.keys(changes)
  if (keys.length === 0) throw operationError('NothingToDo', `Specify the ${type} to set or remove.`)
  validateMetadataChanges(type, changes)
  const summary = keys.map(key => formatChange(key, changes[key] ?? null)).join(', ')
  const verb = type === 'labels' ? 'label' : 'annotate'
  const plan = planForTargets(ctx, targets, verb, (target, name) => {
    const current = stringMapAt(target.object, 'metadata', type) ?? {}
    if (keys.every(key => (Object.hasOwn(current, key) ? current[key] : null) === changes[key]))
      throw operationError('NothingToDo', `${name} already has these ${type}.`)
    if (type === 'annotations') validateAnnotationSize(name, { ...current, ...changes })
    return patchRequest(target, `${verb} ${name}: ${summary}`, 'merge', { metadata: { [type]: changes } })
  })
  const consequences = type === 'labels' ? await getOrphanWarnings(ctx, targets.items, changes) : []
  return { ...plan, consequences }
}

/** Truncates long values. The diff shows them in full. */
function formatChange(key: string, value: string | null): string {
  if (value === null) return `${key} removed`
  return value.length > 60 ? `${key}=${value.slice(0, 60)}…` : `${key}=${value}`
}

/** @throws AppError listing each invalid key or value */
export function validateMetadataChanges(type: MetadataOperation['type'], changes: Changes): void {
  const errors = Object.entries(changes).flatMap(([key, value]) => [
    // Annotation keys are validated in lowercase, so their prefix can contain uppercase letters.
    ...qualifiedNameErrors(type === 'annotations' ? key.toLowerCase() : key).map(
      error => `Key ${JSON.stringify(key)}: ${error}`,
    ),
    ...(type === 'labels' && value !== null
      ? labelValueErrors(value).map(error => `Value ${JSON.stringify(value)} of ${key}: ${error}`)
      : []),
  ])
  if (errors.length > 0) throw validationError(`Invalid ${type}.`, errors)
}

/** @throws AppError listing the keys that are invalid in a ConfigMap or Secret */
export function validateDataKeys(keys: readonly string[]): void {
  const errors = keys.flatMap(key =>
    configKeyErrors(key).map(error => `Key ${JSON.stringify(key)}: ${error}`),
  )
  if (errors.length > 0) throw validationError('Invalid keys.', errors)
}

function validationError(message: string, causes: readonly string[]): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'Invalid',
    message: `${message} ${causes[0]}`,
    causes: causes.slice(0, 50),
  })
}

function validateAnnotationSize(objectName: string, annotations: Changes): void {
  const bytes = Object.entries(annotations).reduce(
    (sum, [key, value]) => sum + (value === null ? 0 : Buffer.byteLength(key) + Buffer.byteLength(value)),
    0,
  )
  if (bytes > maxAnnotationBytes)
    throw operationError(
      'TooLong',
      `The annotations of ${objectName} would total ${bytes} bytes. The limit is ${maxAnnotationBytes}.`,
    )
}

/** Warns about objects that would stop matching their controller's selector and be replaced. */
async function getOrphanWarnings(
  ctx: OperationContext,
  targets: readonly Target[],
  changes: Changes,
): Promise<readonly Consequence[]> {
  const owned = targets.filter(({ object }) => mainOwner(object)?.isController === true)
  const byOwner = Map.groupBy(owned, ({ ref, object }) => JSON.stringify([ref.namespace, mainOwner(object)]))
  const orphansByOwner = await mapConcurrent([...byOwner.values()], 8, async siblings => {
    const selector = siblings[0] && (await fetchOwnerSelector(ctx, siblings[0]))
    return selector ? siblings.filter(target => stopsMatching(selector, target, changes)) : []
  })
  const orphans = orphansByOwner.flat()
  const text = `${pluralize(orphans.length, 'object')} will no longer match the controller's selector. The controller will orphan and replace ${orphans.length === 1 ? 'it' : 'them'}.`
  return consequenceIfAny(orphans, 'danger', text)
}

async function fetchOwnerSelector(
  { api, signal }: OperationContext,
  { ref, object }: Target,
): Promise<LabelSelector | null> {
  const owner = mainOwner(object)
  const info = owner && api.findKind(owner.kind.group, owner.kind.kind)
  if (!owner || !info) return null
  const controller = await api
    .get({ resource: info, namespace: info.namespaced ? ref.namespace : '', name: owner.name }, signal)
    .catch(ignoreErrors())
  // A ReplicationController's selector is a plain map instead of a LabelSelector.
  const selector = at(controller, 'spec', 'selector')
  return selectorAt(info.kind === 'ReplicationController' ? { matchLabels: selector } : selector)
}

function stopsMatching(selector: LabelSelector, { object }: Target, changes: Changes): boolean {
  const before = stringMapAt(object, 'metadata', 'labels') ?? {}
  const after = Object.fromEntries(
    Object.entries({ ...before, ...changes }).filter((pair): pair is [string, string] => pair[1] !== null),
  )
  return matchesLabels(selector, before) && !matchesLabels(selector, after)
}
