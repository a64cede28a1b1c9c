/** Turns the flags of `gatehouse plan` into one plan, and reads its forecast. */

import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import type { RejectedStep } from '#main/features/writes/types.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import type { Impact, Operation, Plan } from '#shared/ipc/index.ts'
import { type ObjectRef, type ResourceInfo, toRef } from '#shared/kube/index.ts'
import { UsageError } from '../exit.ts'
import { forecastTimeoutMs, isSettled, readImpact } from '../impact.ts'
import { findKind, requireKind } from '../kinds.ts'
import { type ManifestOptions, planManifests } from '../manifests.ts'
import { defaultNamespace } from '../namespace.ts'
import type { OpenedSource } from '../session.ts'

interface Deletion {
  readonly type: string
  readonly name: string
}

export interface ChangeOptions extends ManifestOptions {
  readonly delete?: readonly string[]
  readonly drain?: readonly string[]
}

export interface PlanResult {
  readonly plan: Plan
  readonly impact: Impact
  readonly changeCount: number
  readonly rejections: readonly RejectedStep[]
  readonly incomplete: readonly string[]
}

interface Planning extends OpenedSource {
  readonly namespace: string
  /** A partial snapshot cannot show that an object or a kind does not exist. */
  readonly isPartial: boolean
  readonly rejections: RejectedStep[]
  readonly incomplete: string[]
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
  files: readonly ManifestFile[] | null,
  options: ChangeOptions,
): Promise<PlanResult> {
  const { engine, entry, api, signal } = source
  const planning: Planning = {
    ...source,
    namespace: defaultNamespace(source, options.namespace),
    isPartial: entry.origin === 'snapshot' && !engine.snapshots.isComplete(entry.id),
    rejections: [],
    incomplete: [],
  }
  const { rejections, incomplete } = planning
  const plan = await engine.writes.combine(entry.id, planChanges(planning, files, options), signal)
  const planned = engine.writes.getChanges(plan.id, [...plan.steps.keys()])
  for (const rejection of planned.rejections) {
    const isUndiscovered = api.discovery
      .get()
      .failures.some(({ groupVersion }) => groupVersion === rejection.object.apiVersion)
    if (rejection.reason === 'KindNotServed' && (planning.isPartial || isUndiscovered))
      incomplete.push(rejection.message)
    else rejections.push(rejection)
  }
  const impact = await readImpact(source, plan, forecastTimeoutMs)
  const { snapshotError } = api.session.state.get()
  if (snapshotError) incomplete.push(snapshotError.message)
  if (!isSettled(impact)) incomplete.push('Timed out before all checks finished.')
  return {
    plan,
    impact,
    changeCount: planned.changes.length,
    rejections,
    incomplete: [...new Set([...incomplete, ...impact.gaps])],
  }
}

/** Deletions come first, so that an object that is deleted and applied is recreated. */
async function* planChanges(
  planning: Planning,
  files: readonly ManifestFile[] | null,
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
  if (files !== null) yield (await planManifests(planning, files, options)).plan
  if (options.drain === undefined) return
  for (const node of await findTargets(planning, requireKind(planning, 'nodes', findKind), options.drain))
    yield* planOperation(planning, drain, [node])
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
