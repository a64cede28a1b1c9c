import { nameOf } from '#main/features/writes/plan/place.ts'
import { mapAtOnce } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Consequence, Operation } from '#shared/ipc/index.ts'
import { mainOwner, selectorAt } from '#shared/kinds/index.ts'
import {
  at,
  fileNameFaults,
  type LabelSelector,
  labelValueFaults,
  matchesLabels,
  qualifiedNameFaults,
  textsAt,
} from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { consequence, forEachTarget, type PlannedOperation, patchOf, titleOf } from './requests.ts'
import { refsOf } from './rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

type Metadata = Extract<Operation, { readonly type: 'labels' | 'annotations' }>
type Changes = Readonly<Record<string, string | null>>

/** The total size of an object's annotations. Source: apimachinery, pkg/api/validation/objectmeta.go. */
const mostAnnotationBytes = 256 * 1024

/** Patches individual labels or annotations, preserving concurrent changes to other keys. */
export async function planMetadata(
  setup: Setup,
  targets: Targets,
  { type, changes }: Metadata,
): Promise<PlannedOperation> {
  const names = Object.keys(changes)
  if (names.length === 0) throw refusal('NothingToDo', `Specify the ${type} to set or remove.`)
  checkPairs(type, changes)
  const words = names.map(name => wordsOf(name, changes[name] ?? null)).join(', ')
  const requests = forEachTarget(setup, targets, type === 'labels' ? 'label' : 'annotate', target => {
    const name = nameOf(target.kind, target.ref)
    const present = textsAt(target.object, 'metadata', type) ?? {}
    if (names.every(key => (Object.hasOwn(present, key) ? present[key] : null) === changes[key]))
      throw refusal('NothingToDo', `${name} already has these ${type}.`)
    if (type === 'annotations') checkSize(name, { ...present, ...changes })
    return patchOf(target, `${type === 'labels' ? 'label' : 'annotate'} ${name}: ${words}`, 'merge', {
      metadata: { [type]: changes },
    })
  })
  return {
    title: titleOf(type === 'labels' ? 'Label' : 'Annotate', setup, refsOf(targets)),
    requests,
    consequences: type === 'labels' ? await leavers(setup, targets.found, changes) : [],
  }
}

/** Truncates long values. The diff shows them in full. */
function wordsOf(name: string, value: string | null): string {
  if (value === null) return `${name} removed`
  return value.length > 60 ? `${name}=${value.slice(0, 60)}…` : `${name}=${value}`
}

/** @throws AppError listing each invalid key or value */
export function checkPairs(type: Metadata['type'], changes: Changes): void {
  const faults = Object.entries(changes).flatMap(([name, value]) => [
    // Annotation keys are validated in lowercase, so their prefix can contain uppercase letters.
    ...qualifiedNameFaults(type === 'annotations' ? name.toLowerCase() : name).map(
      fault => `Key ${JSON.stringify(name)}: ${fault}`,
    ),
    ...(type === 'labels' && value !== null
      ? labelValueFaults(value).map(fault => `Value ${JSON.stringify(value)} of ${name}: ${fault}`)
      : []),
  ])
  if (faults.length > 0) throw refusedPairs(`Invalid ${type}.`, faults)
}

/** @throws AppError listing the keys that are invalid in a ConfigMap or Secret */
export function checkKeys(keys: readonly string[]): void {
  const faults = keys.flatMap(key => fileNameFaults(key).map(fault => `Key ${JSON.stringify(key)}: ${fault}`))
  if (faults.length > 0) throw refusedPairs('Invalid keys.', faults)
}

function refusedPairs(message: string, causes: readonly string[]): AppError {
  return new AppError({
    kind: 'invalid',
    reason: 'Invalid',
    message: `${message} ${causes[0]}`,
    causes: causes.slice(0, 50),
  })
}

function checkSize(name: string, annotations: Changes): void {
  const bytes = Object.entries(annotations).reduce(
    (sum, [key, value]) => sum + (value === null ? 0 : Buffer.byteLength(key) + Buffer.byteLength(value)),
    0,
  )
  if (bytes > mostAnnotationBytes)
    throw refusal(
      'TooLong',
      `The annotations of ${name} would total ${bytes} bytes. The limit is ${mostAnnotationBytes}.`,
    )
}

/** Warns about objects that would stop matching their controller's selector and be replaced. */
async function leavers(
  setup: Setup,
  targets: readonly Target[],
  changes: Changes,
): Promise<readonly Consequence[]> {
  const owned = targets.filter(({ object }) => mainOwner(object)?.isController === true)
  const families = Map.groupBy(owned, ({ ref, object }) => JSON.stringify([ref.namespace, mainOwner(object)]))
  const leaving = await mapAtOnce([...families.values()], 8, async family => {
    const selector = family[0] && (await selectorOfOwner(setup, family[0]))
    return selector ? family.filter(target => isLeaving(selector, target, changes)) : []
  })
  const found = leaving.flat()
  if (found.length === 0) return []
  const text = `${counted(found.length, 'object')} will no longer match the controller's selector. The controller will orphan and replace ${found.length === 1 ? 'it' : 'them'}.`
  return [consequence('danger', text, found)]
}

async function selectorOfOwner(
  { api, signal }: Setup,
  { ref, object }: Target,
): Promise<LabelSelector | null> {
  const owner = mainOwner(object)
  const info = owner && api.findKind(owner.kind.group, owner.kind.kind)
  if (!owner || !info) return null
  const controller = await api
    .get({ resource: info, namespace: info.namespaced ? ref.namespace : '', name: owner.name }, signal)
    .catch(unlessCancelled(signal))
  // A ReplicationController's selector is a plain map instead of a LabelSelector.
  const selector = at(controller, 'spec', 'selector')
  return selectorAt(info.kind === 'ReplicationController' ? { matchLabels: selector } : selector)
}

function isLeaving(selector: LabelSelector, { object }: Target, changes: Changes): boolean {
  const before = textsAt(object, 'metadata', 'labels') ?? {}
  const after = Object.fromEntries(
    Object.entries({ ...before, ...changes }).filter((pair): pair is [string, string] => pair[1] !== null),
  )
  return matchesLabels(selector, before) && !matchesLabels(selector, after)
}

/** Turns API errors into null, but rethrows if planning was canceled. */
function unlessCancelled(signal: AbortSignal) {
  return (error: unknown): null => {
    if (signal.aborted || !(error instanceof AppError)) throw error
    return null
  }
}
