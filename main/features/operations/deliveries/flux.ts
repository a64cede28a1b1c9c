/** Reconcile, Retry, Suspend and Resume for Flux objects. */

import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { createOrderedExecutor } from '#main/features/writes/runs/execute.ts'
import type { PlannedRequest, PlanRequest } from '#main/features/writes/types.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { deliveryKindOf, isDeliverySuspended, requestedAtKey } from '#shared/kinds/index.ts'
import { at, hasCondition, refKey, textAt } from '#shared/kube/index.ts'
import { consequenceIfAny, createConsequence, type Planner, planForTargets } from '../requests.ts'
import { assertOperationSupported, type OperationContext, operationError, type Target } from '../targets.ts'
import { readSources, waitForFetch } from './fluxSources.ts'
import { guardedPatch, withoutUndo } from './guardedPatch.ts'

export const planReconcile: Planner<'reconcile' | 'retry'> = async (ctx, targets, operation) => {
  const { type } = operation
  assertOperationSupported(
    ctx,
    type,
    type === 'retry'
      ? 'Only Flux HelmReleases can be retried.'
      : 'Only Flux Kustomizations, HelmReleases and sources can be reconciled.',
  )
  const token = new Date(ctx.clock.now()).toISOString()
  const plan = planForTargets(ctx, targets, type, target => createRequest(target, type, token))
  const active = targets.items.filter(({ object }) => !isDeliverySuspended(object))
  const stalled = active.filter(
    ({ kind, object }) => kind === 'HelmRelease' && hasCondition(object, 'Stalled'),
  )
  const consequences = [
    ...(type === 'retry'
      ? [
          createConsequence(
            'info',
            'Flux resets the failure counts and attempts the release again. Another failure can cause a rollback or an uninstall, as the remediation settings specify.',
          ),
        ]
      : consequenceIfAny(
          stalled,
          'warning',
          'Reconcile does not repeat a release that has used up its retries. Use Retry instead.',
        )),
    ...describeReconciliation(active),
  ]
  return 'withSource' in operation && operation.withSource
    ? addSources(ctx, { ...plan, consequences }, active, token)
    : { ...plan, consequences }
}

function createRequest(target: Target, verb: 'reconcile' | 'retry', token: string): PlannedRequest {
  const name = formatObjectName(target.kind, target.ref)
  if (isDeliverySuspended(target.object))
    throw operationError('Suspended', `Cannot ${verb} ${name} because it is suspended. Resume it first.`)
  if (textAt(target.object, 'spec', 'type') === 'oci')
    throw operationError(
      'WrongKind',
      `Cannot reconcile ${name} because Flux does not fetch OCI Helm repositories. Reconcile the HelmRelease instead.`,
    )
  // helm-controller ignores `resetAt` unless it equals `requestedAt`.
  const annotations = {
    [requestedAtKey]: token,
    ...(verb === 'retry' && { 'reconcile.fluxcd.io/resetAt': token }),
  }
  return { ...guardedPatch(target, `${verb} ${name}`, { metadata: { annotations } }), ...withoutUndo }
}

/** Puts one request for each source before the requests of its consumers. */
async function addSources(
  ctx: OperationContext,
  plan: PlanRequest,
  targets: readonly Target[],
  token: string,
): Promise<PlanRequest> {
  const sources: Target[] = []
  const requests: PlannedRequest[] = []
  const prerequisites = new Map<string | undefined, readonly number[]>()
  for (const target of targets) {
    const sourceId = refKey(target.ref)
    for (const source of await readSources(ctx, target)) {
      let index = sources.findIndex(({ ref }) => refKey(ref) === refKey(source.ref))
      if (index < 0) {
        index = sources.push(source) - 1
        requests.push({
          ...createRequest(source, 'reconcile', token),
          sourceId,
          dependsOn: prerequisites.get(sourceId) ?? [],
        })
      }
      prerequisites.set(sourceId, [index])
    }
  }
  return {
    ...plan,
    requests: [
      ...requests,
      ...plan.requests.map(request => ({ ...request, dependsOn: prerequisites.get(request.sourceId) ?? [] })),
    ],
    consequences: [...describeReconciliation(sources), ...(plan.consequences ?? [])],
    execute: createOrderedExecutor(waitForFetch(ctx, token)),
  }
}

function describeReconciliation(targets: readonly Target[]): readonly Consequence[] {
  const select = (kind: string | null, field?: string): readonly Target[] =>
    targets.filter(
      ({ object }) => deliveryKindOf(object) === kind && (!field || at(object, 'spec', field) === true),
    )
  return [
    ...consequenceIfAny(
      select(null),
      'info',
      'Flux fetches the source. Every delivery that uses it then deploys any new revision, and prunes if it is set to.',
    ),
    ...consequenceIfAny(
      select('Kustomization'),
      'info',
      'Flux applies the latest fetched revision, which overwrites manual changes to the fields that it declares.',
    ),
    ...consequenceIfAny(
      select('Kustomization', 'prune'),
      'warning',
      'spec.prune is on, so Flux deletes the objects that were removed from the source.',
    ),
    ...consequenceIfAny(
      select('Kustomization', 'force'),
      'warning',
      'spec.force is on, so Flux recreates objects whose immutable fields changed.',
    ),
    ...consequenceIfAny(
      select('HelmRelease'),
      'info',
      'If Flux upgrades the release, Helm runs its hooks and deletes the objects that were removed from the chart.',
    ),
  ]
}

export const planFluxSuspend: Planner<'suspend' | 'unsuspend'> = async (ctx, targets, { type }) => {
  const suspend = type === 'suspend'
  const verb = suspend ? 'suspend' : 'resume'
  const changed = targets.items.filter(({ object }) => isDeliverySuspended(object) !== suspend)
  const plan = planForTargets(ctx, targets, verb, (target, name) => {
    if (!changed.includes(target))
      throw operationError('NothingToDo', `${name} is ${suspend ? 'already suspended' : 'not suspended'}.`)
    return guardedPatch(target, `${verb} ${name}`, { spec: { suspend } })
  })
  const text = `Flux stops reconciling the ${ctx.info.kind} until you resume it, which can hold back the deliveries that depend on it. A reconciliation in progress finishes, and workloads keep running.`
  return {
    ...plan,
    consequences: suspend ? [createConsequence('info', text)] : describeReconciliation(changed),
  }
}
