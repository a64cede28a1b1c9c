/** Sync, Refresh, Suspend and Resume for Argo CD Applications. */

import { appFieldManager } from '#main/features/writes/plan/request.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { createManagerLookup } from '#shared/apiserver/apply/owners.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import {
  getArgoRevisions,
  getArgoSources,
  getAutomatedSync,
  isDeliverySuspended,
  isSyncRunning,
  listOutOfSync,
  ownersOf,
  shortenRevision,
} from '#shared/kinds/index.ts'
import {
  at,
  type Fields,
  isEqual,
  isMapping,
  type KubeObject,
  listAt,
  namespacedName,
  textAt,
} from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { consequenceIfAny, createConsequence, type Planner, planForTargets, warningIf } from '../requests.ts'
import { assertOperationSupported, operationError, type Target } from '../targets.ts'
import { guardedPatch, withoutUndo } from './guardedPatch.ts'

const automatedPath = ['spec', 'syncPolicy', 'automated'] as const

export const planSync: Planner<'sync'> = async (ctx, targets, { prune }) => {
  assertOperationSupported(ctx, 'sync', 'Only Argo CD Applications can be synced.')
  const username = ctx.api.session.state.get().userName || appFieldManager
  const plan = planForTargets(ctx, targets, 'sync', (target, name) => {
    if (target.object.metadata.deletionTimestamp !== undefined)
      throw operationError('NothingToDo', `Cannot sync ${name} because it is being deleted.`)
    if (isSyncRunning(target.object))
      throw operationError(
        'OperationRunning',
        `Cannot sync ${name} because an operation is running. Wait for it to end, or terminate it in Argo CD.`,
      )
    if (getComparedRevisions(target.object).length === 0)
      throw operationError(
        'NotCompared',
        `Cannot sync ${name} because Argo CD has not compared it with its current source. Refresh it first.`,
      )
    // Argo CD's server clears the state too (`SetAppOperation`), so that no option of the last sync carries over.
    const patch = {
      operation: { initiatedBy: { username }, sync: buildSync(target.object, prune) },
      status: { operationState: null },
    }
    const getReviewed = (object: KubeObject): unknown => [
      isSyncRunning(object),
      object.metadata.deletionTimestamp ?? null,
      getComparedRevisions(object),
      prune && listPruned(object),
    ]
    return { ...guardedPatch(target, `sync ${name}`, patch, getReviewed), ...withoutUndo }
  })
  const accepted = targets.items.filter((_, index) => plan.requests[index]?.knownError === undefined)
  return { ...plan, consequences: accepted.flatMap(target => describeSync(target, prune)) }
}

/** One revision for each source. Empty if the status describes other sources, or the comparison failed. */
export function getComparedRevisions(application: KubeObject): readonly string[] {
  const sync = at(application, 'status', 'sync')
  const identify = (spec: unknown): unknown =>
    withoutZeroValues([getArgoSources({ spec }), textAt(spec, 'destination', 'namespace')])
  // With `sourceHydrator`, the spec has no source to compare.
  const isCurrent =
    getArgoSources(application).length === 0 ||
    isEqual(identify(application.spec), identify(at(sync, 'comparedTo') ?? application.spec))
  return isCurrent && /^(Synced|OutOfSync)$/.test(textAt(sync, 'status')) ? getArgoRevisions(sync) : []
}

/** Go omits these from the status, except in a chart's values. */
function withoutZeroValues(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutZeroValues)
  if (!isMapping(value)) return value
  return Object.fromEntries(
    Object.entries(value)
      .map(([name, item]) => [name, name === 'valuesObject' ? item : withoutZeroValues(item)])
      .filter(([, item]) => item && !isEqual(item, {}) && !isEqual(item, [])),
  )
}

function buildSync(application: KubeObject, prune: boolean): Fields {
  const revisions = getComparedRevisions(application)
  // The controller reads the options from the operation, not from the spec.
  const syncOptions = listAt(application, 'spec', 'syncPolicy', 'syncOptions')
  return {
    ...(listAt(application, 'spec', 'sources').length > 0 ? { revisions } : { revision: revisions[0] }),
    ...(syncOptions.length > 0 && { syncOptions }),
    prune,
  }
}

function listPruned(application: KubeObject): readonly string[] {
  return listOutOfSync(application)
    .filter(({ requiresPruning }) => requiresPruning)
    .map(item => `${item.kind} ${namespacedName(item)}`)
    .sort()
}

function describeSync({ object, ref: { name } }: Target, prune: boolean): readonly Consequence[] {
  const revision = getComparedRevisions(object).map(shortenRevision).join(', ')
  const pruned = listPruned(object)
  const destructive = ['Replace=true', 'Force=true'].filter(option =>
    listAt(object, 'spec', 'syncPolicy', 'syncOptions').includes(option),
  )
  const pruning =
    pruned.length > 0
      ? createConsequence(
          'danger',
          `The sync of ${name} deletes ${pluralize(pruned.length, 'object')}: ${pruned.join(', ')}.`,
        )
      : createConsequence(
          'warning',
          `The sync of ${name} deletes any object that is not in the source. Argo CD lists none now.`,
        )
  return [
    createConsequence(
      'info',
      `Argo CD applies revision ${revision} of ${name} and runs its hooks, as soon as the project’s sync windows allow it. The result of the last sync is cleared. To deploy a newer commit, refresh the Application first.`,
    ),
    prune ? pruning : createConsequence('info', `The sync of ${name} prunes nothing.`),
    ...warningIf(
      destructive.length > 0,
      `Application ${name} syncs with ${formatNameList(destructive)}, so Argo CD can replace or recreate its objects.`,
    ),
  ]
}

export const planRefresh: Planner<'refresh'> = async (ctx, targets, { isHard }) => {
  assertOperationSupported(ctx, 'refresh', 'Only Argo CD Applications can be refreshed.')
  const patch = { metadata: { annotations: { 'argocd.argoproj.io/refresh': isHard ? 'hard' : 'normal' } } }
  const plan = planForTargets(ctx, targets, 'refresh', (target, name) => ({
    ...guardedPatch(target, `refresh ${name}`, patch),
    ...withoutUndo,
  }))
  return {
    ...plan,
    consequences: [
      createConsequence('info', 'Argo CD fetches the source and compares it with the cluster.'),
      ...describeAutomatedSync(targets.items.filter(({ object }) => getAutomatedSync(object) !== null)),
      ...describeRunning(targets.items),
    ],
  }
}

function describeAutomatedSync(targets: readonly Target[]): readonly Consequence[] {
  const select = (option: string): readonly Target[] =>
    targets.filter(({ object }) => at(object, ...automatedPath, option) === true)
  return [
    ...consequenceIfAny(targets, 'info', 'Automated sync deploys any new revision.'),
    ...consequenceIfAny(select('selfHeal'), 'info', 'selfHeal is on, so Argo CD overwrites manual changes.'),
    ...consequenceIfAny(
      select('prune'),
      'warning',
      'prune is on, so Argo CD deletes the objects that were removed from the source.',
    ),
  ]
}

function describeRunning(targets: readonly Target[]): readonly Consequence[] {
  const running = targets.filter(({ object }) => isSyncRunning(object))
  return consequenceIfAny(
    running,
    'warning',
    'The running sync and its retries continue. To stop them, terminate the operation in Argo CD.',
  )
}

export const planArgoSuspend: Planner<'suspend' | 'unsuspend'> = async (ctx, targets, { type }) => {
  const enabled = type === 'unsuspend'
  const verb = enabled ? 'resume' : 'suspend'
  const changed: Target[] = []
  const plan = planForTargets(ctx, targets, verb, (target, name) => {
    if ((getAutomatedSync(target.object) !== null) === enabled)
      throw operationError('NothingToDo', `Automated sync of ${name} is already ${enabled ? 'on' : 'off'}.`)
    if (enabled && !wasAutomated(target.object))
      throw operationError(
        'NotAutomated',
        `Cannot resume ${name} because it has no record of automated sync. Use Sync, or edit spec.syncPolicy.automated.`,
      )
    changed.push(target)
    return guardedPatch(target, `${verb} ${name}`, { spec: { syncPolicy: { automated: { enabled } } } })
  })
  const effects = enabled
    ? describeAutomatedSync(changed)
    : [
        createConsequence(
          'info',
          'Automated sync and self-healing stop until you resume the Application. Manual syncs still work.',
        ),
        ...describeRunning(changed),
      ]
  return { ...plan, consequences: [...describeApplicationSets(changed), ...effects] }
}

/** An Application can also be created with `enabled: false`. */
function wasAutomated(application: KubeObject): boolean {
  // Suspend patches the field, whereas a manifest is applied.
  const managedFields = (application.metadata.managedFields ?? []).filter(
    ({ operation }) => operation === 'Update',
  )
  const syncs = [
    ...listAt(application, 'status', 'history'),
    at(application, 'status', 'operationState', 'operation'),
  ]
  return (
    isDeliverySuspended(application) &&
    (syncs.some(sync => at(sync, 'initiatedBy', 'automated') === true) ||
      createManagerLookup({ ...application, metadata: { ...application.metadata, managedFields } })([
        ...automatedPath,
        'enabled',
      ]).includes(appFieldManager))
  )
}

function describeApplicationSets(targets: readonly Target[]): readonly Consequence[] {
  const byOwner = Map.groupBy(
    targets,
    ({ object }) => ownersOf(object).find(({ kind }) => kind.kind === 'ApplicationSet')?.name,
  )
  byOwner.delete(undefined)
  return [...byOwner].map(([name, owned]) =>
    createConsequence(
      'warning',
      `ApplicationSet ${name} undoes this change, unless it only creates Applications or its ignoreApplicationDifferences covers spec.syncPolicy. Change its template instead.`,
      owned,
    ),
  )
}
