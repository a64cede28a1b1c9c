/** Turns the flags of `gatehouse plan` into one plan, and reads its forecast. */

import { findResourceForObject } from '#main/features/admission/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { RejectedStep } from '#main/features/writes/types.ts'
import { isForced, labelOf } from '#main/offline/repository/index.ts'
import { mapConcurrent, once } from '#shared/async/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import type { Impact, Operation, Plan } from '#shared/ipc/index.ts'
import { type KubeObject, type ObjectRef, type ResourceInfo, toRef } from '#shared/kube/index.ts'
import { type FilePosition, formatResultObject, type ResultObject } from '#shared/printing/results.ts'
import { indexObjects, type Locate } from '../ci/positions.ts'
import { UsageError } from '../exit.ts'
import { forecastTimeoutMs, isSettled, readImpact } from '../impact.ts'
import { findKind, requireKind } from '../kinds.ts'
import type { ManifestOptions } from '../manifests.ts'
import { defaultNamespace } from '../namespace.ts'
import { isPartialSnapshot, readObject } from '../repository/access.ts'
import type { CheckInput } from '../repository/checkInput.ts'
import type { Coverage } from '../repository/coverage.ts'
import { applyModeOf, planInput } from '../repository/planInput.ts'
import type { OpenedSource } from '../session.ts'

interface Deletion {
  readonly type: string
  readonly name: string
}

export interface ChangeOptions extends ManifestOptions {
  readonly delete?: readonly string[]
  readonly drain?: readonly string[]
}

export interface Rejection extends RejectedStep {
  readonly position?: FilePosition | undefined
}

export interface Remark {
  readonly object: ResultObject
  readonly code: string
  readonly reason: string
}

export interface InputChanges {
  readonly input: CheckInput
  readonly method?: 'overwrite'
  /** The objects that a deployer prunes. */
  readonly deleted?: readonly KubeObject[]
}

export interface PlanResult {
  readonly plan: Plan
  readonly impact: Impact
  readonly changeCount: number
  readonly rejections: readonly Rejection[]
  readonly remarks: readonly Remark[]
  readonly coverage: Coverage | undefined
  readonly locate: Locate
  readonly incomplete: readonly string[]
}

interface Planning extends OpenedSource {
  readonly namespace: string
  /** A partial snapshot cannot show that an object or a kind does not exist. */
  readonly isPartial: boolean
  readonly rejections: RejectedStep[]
  readonly incomplete: string[]
  coverage?: Coverage
}

const deletion: Operation = { type: 'delete', propagation: 'Background', grace: -1, preconditions: 'uid' }
/** Empties the node, like `kubectl drain --force --ignore-daemonsets --delete-emptydir-data`. */
const drain: Operation = {
  type: 'drain',
  grace: -1,
  timeout: 0,
  deleteEmptyDir: true,
  deleteUnmanaged: true,
  podSelector: '',
}

/** @throws UsageError for invalid input, or an object that does not exist */
export async function forecastChanges(
  source: OpenedSource,
  changes: InputChanges | null,
  options: ChangeOptions,
): Promise<PlanResult> {
  const { engine, entry, api, signal } = source
  const planning: Planning = {
    ...source,
    namespace: defaultNamespace(source, options.namespace),
    isPartial: isPartialSnapshot(source),
    rejections: [],
    incomplete: [],
  }
  const { rejections, incomplete } = planning
  const plan = await engine.writes.combine(entry.id, planChanges(planning, changes, options), signal)
  const planned = engine.writes.getChanges(plan.id, [...plan.steps.keys()])
  for (const rejection of planned.rejections) {
    const isUndiscovered = api.discovery
      .get()
      .failures.some(({ groupVersion }) => groupVersion === rejection.object.apiVersion)
    if (rejection.reason === 'KindNotServed' && (planning.isPartial || isUndiscovered))
      incomplete.push(rejection.message)
    else if (isRecreated(rejection, changes))
      incomplete.push(
        `${formatResultObject(rejection.object)} will be deleted and recreated to change an immutable field. The effects were not checked.`,
      )
    else rejections.push(rejection)
  }
  const impact = await readImpact(source, plan, forecastTimeoutMs)
  const { snapshotError } = api.session.state.get()
  if (snapshotError) incomplete.push(snapshotError.message)
  if (!isSettled(impact)) incomplete.push('Timed out before all checks finished.')
  const getLocator = once(() => indexObjects(changes?.input.getObjects() ?? []))
  return {
    plan,
    remarks: [],
    coverage: planning.coverage,
    locate: object => getLocator()(object),
    impact,
    changeCount: planned.changes.length,
    rejections,
    incomplete: [...new Set([...incomplete, ...impact.gaps])],
  }
}

function isRecreated({ object: rejected, message }: RejectedStep, changes: InputChanges | null): boolean {
  if (!changes?.input.coverage.isRendered || !/immutable/.test(message)) return false
  return changes.input.getObjects().some(input => {
    const object = input.object as KubeObject
    return (
      isForced(object, input.deployer?.delivery ?? null) &&
      labelOf({ object }) === formatResultObject(rejected)
    )
  })
}

/** Deletions come first, so that an object that is deleted and applied is recreated. */
async function* planChanges(
  planning: Planning,
  changes: InputChanges | null,
  options: ChangeOptions,
): AsyncGenerator<Plan> {
  const byKind = Map.groupBy(options.delete?.map(parseDeletion) ?? [], ({ type }) =>
    requireKind(planning, type, findKind),
  )
  for (const [info, deletions] of byKind)
    yield* planOperation(
      planning,
      deletion,
      await findTargets(
        planning,
        info,
        deletions.map(({ name }) => name),
      ),
    )
  if (changes !== null) yield* planInputChanges(planning, changes, options)
  if (options.drain === undefined) return
  for (const node of await findTargets(planning, requireKind(planning, 'nodes', findKind), options.drain))
    yield* planOperation(planning, drain, [node])
}

async function* planInputChanges(
  planning: Planning,
  { input, method, deleted = [] }: InputChanges,
  options: ChangeOptions,
): AsyncGenerator<Plan> {
  const recreated = input.coverage.isRendered
    ? input.getObjects().filter(item => applyModeOf(item) === 'recreate')
    : []
  const objects = [...deleted, ...recreated.map(({ object }) => object as KubeObject)].filter(
    ({ metadata }) => metadata.name,
  )
  const { resources } = planning.api.discovery.get()
  for (const [info, group] of Map.groupBy(objects, object => findResourceForObject(resources, object, ''))) {
    if (info === null) {
      planning.incomplete.push(
        `The deletion of ${group[0]?.kind} ${group[0]?.metadata.name} was not checked, because its kind is not served.`,
      )
      continue
    }
    const refs = group.map(({ metadata }) =>
      toRef(info, info.namespaced ? (metadata.namespace ?? '') : '', metadata.name),
    )
    const found = await mapConcurrent(refs, 8, ref => readObject(planning, info, ref))
    for (const ref of refs.filter((_, index) => found[index] === 'unknown'))
      planning.incomplete.push(
        `Could not read ${formatObjectName(info.kind, ref)}, so its deletion was not checked.`,
      )
    yield* planOperation(
      planning,
      deletion,
      refs.filter((_, index) => typeof found[index] !== 'string'),
    )
  }
  const { plan, coverage } = await planInput(planning, input, options, method)
  planning.coverage = coverage
  if (plan !== null) yield plan
}

function parseDeletion(text: string): Deletion {
  const [, type, name] = /^([^/,]+)\/([^/]+)$/.exec(text) ?? []
  if (type !== undefined && name !== undefined) return { type, name }
  throw new UsageError(`Invalid value "${text}" for --delete. Use KIND/NAME, such as service/web.`)
}

async function findTargets(
  planning: Planning,
  info: ResourceInfo,
  names: readonly string[],
): Promise<ObjectRef[]> {
  const targets: ObjectRef[] = []
  for (const name of new Set(names)) {
    const ref = toRef(info, info.namespaced ? planning.namespace : '', name)
    const label = formatObjectName(info.kind, ref)
    try {
      const { metadata } = await planning.api.get(ref, planning.signal)
      if (metadata.deletionTimestamp === undefined || info.kind === 'Node') targets.push(ref)
    } catch (error) {
      if (!isAppError(error) || isCanceled(error)) throw error
      if (error.body.kind === 'invalid') throw new UsageError(error.message)
      if (error.body.kind === 'gone' && !planning.isPartial) throw new UsageError(`${label} not found.`)
      planning.incomplete.push(`Could not read ${label}. ${error.message}`)
    }
  }
  return targets
}

async function* planOperation(
  planning: Planning,
  operation: Operation,
  targets: ObjectRef[],
): AsyncGenerator<Plan> {
  const { engine, entry, signal } = planning
  const [first] = targets
  if (first === undefined) return
  try {
    yield await engine.handlers['operations.plan']({ context: entry.id, targets, operation }, signal)
  } catch (error) {
    if (!isAppError(error) || isCanceled(error)) throw error
    const { reason, message } = error.body
    if (reason === 'PdbUnsatisfiable')
      planning.rejections.push({
        object: { apiVersion: 'v1', kind: 'Node', namespace: '', name: first.name },
        message,
      })
    else if (reason !== 'NothingToDo') planning.incomplete.push(message)
  }
}
