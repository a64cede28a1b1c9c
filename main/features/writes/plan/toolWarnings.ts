import type { ApiClient } from '#main/cluster/api/index.ts'
import { kubectlManager, parseLastApplied } from '#shared/apiserver/apply/kubectl.ts'
import { createManagerLookup, getAppliedFields } from '#shared/apiserver/apply/owners.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import {
  describeRevert,
  formatFields,
  isToolWrite,
  predictRevert,
  type Revert,
} from '#shared/gitops/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { deliveryKindOf, managedBy } from '#shared/kinds/index.ts'
import { type FieldPath, formatPath, type KubeObject } from '#shared/kube/index.ts'
import { ManagerReader } from '../gitops/managers.ts'
import { getMergeSchema } from '../work/jobs.ts'
import { type Effect, groupEffects } from './consequences.ts'
import { toObjectChange } from './plannedChanges.ts'
import { parseRequestPath } from './request.ts'
import { createSchemaLookup, type SchemaLookup } from './schemas.ts'
import type { PlannedStep } from './step.ts'

/** Commands that fail on a field conflict, by field manager. Argo CD and Flux force their applies. */
const applyCommands = { helm: 'helm upgrade', [kubectlManager]: 'kubectl apply --server-side' }
const readConcurrency = 8
const lastAppliedWarning =
  'This change removes the last-applied-configuration annotation. The next kubectl apply will not delete fields that were removed from the manifest.'

interface ToolContext {
  readonly managers: ManagerReader
  readonly getSchema: SchemaLookup
  /** The managers that the plan itself changes, by UID. */
  readonly plannedManagers: ReadonlyMap<unknown, KubeObject>
}

/** Says what the next run of kubectl, Helm, Argo CD or Flux does with each write. */
export async function getToolWarnings(
  api: ApiClient,
  steps: readonly PlannedStep[],
  signal: AbortSignal,
): Promise<readonly Consequence[]> {
  const deliveries = steps.flatMap(
    planned => (deliveryKindOf(planned.live) && toObjectChange(planned)?.after) ?? [],
  )
  const context: ToolContext = {
    managers: new ManagerReader(api, signal),
    getSchema: createSchemaLookup(api),
    plannedManagers: new Map(deliveries.map(object => [object.metadata.uid ?? '', object])),
  }
  const effects = new Map(
    await mapConcurrent(
      steps,
      readConcurrency,
      async planned => [planned, await getEffects(planned, context)] as const,
    ),
  )
  return groupEffects(steps, planned => effects.get(planned) ?? [])
}

async function getEffects(planned: PlannedStep, context: ToolContext): Promise<readonly Effect[]> {
  const { request, step, live, result, scaleTarget } = planned
  const object = parseRequestPath(request)?.subresource === '' ? live : scaleTarget
  if (object === null || request.method === 'GET' || request.isOwnershipRestored || request.isRewrite)
    return []
  if (step.isUnchanged || step.problem !== undefined || planned.prediction?.type === 'rejected') return []
  const owner = managedBy(object)
  const conflicts = getConflictWarnings(planned, object)
  // An upgrade that fails reverts nothing.
  const blocksHelm = owner?.kind === 'release' && conflicts.length > 0
  const removesLastApplied =
    live !== null && result !== null && parseLastApplied(live) !== null && parseLastApplied(result) === null
  const warnings = [
    ...conflicts.map(text => (blocksHelm ? `Managed by Helm release ${owner.name}. ${text}` : text)),
    ...(removesLastApplied ? [lastAppliedWarning] : []),
  ].map((text): Effect => ({ severity: 'warning', text }))
  if (owner === null || blocksHelm || isToolWrite(String(request.query?.fieldManager), owner)) return warnings
  return [...(await getRevertEffects(planned, object, context)), ...warnings]
}

async function getRevertEffects(
  planned: PlannedStep,
  before: KubeObject,
  { managers, getSchema, plannedManagers }: ToolContext,
): Promise<readonly Effect[]> {
  const found = await managers.find(before)
  if (found === null) return []
  const manager = { ...found, object: plannedManagers.get(found.object?.metadata.uid) ?? found.object }
  const change = toObjectChange(planned)
  const fieldManager = String(planned.request.query?.fieldManager)
  const schema = getMergeSchema(change?.after ? await getSchema(before) : null)
  const revert: Revert | null =
    change === null
      ? { outcome: 'unknown', reason: 'noPreview', fields: [], keptFields: [] }
      : predictRevert(
          { before, after: change.after, fieldManager, schema, isScale: planned.scaleTarget !== null },
          manager,
        )
  if (revert === null) return []
  return [
    {
      severity: revert.outcome === 'stays' ? 'info' : 'warning',
      text: describeRevert(revert, manager),
      revert: revert.outcome,
    },
  ]
}

function getConflictWarnings(
  { request, step, result, scaleTarget }: PlannedStep,
  object: KubeObject,
): readonly string[] {
  const requestManager = String(request.query?.fieldManager)
  const commands = Object.entries(applyCommands).filter(([manager]) => manager !== requestManager)
  return commands.flatMap(([manager, command]) => {
    const appliedFields = getAppliedFields(object, manager)
    if (appliedFields.length === 0) return []
    const managersAfter = createManagerLookup(result ?? object)
    const willChangeManager = (path: FieldPath): boolean => {
      if (scaleTarget !== null) return formatPath(path) === 'spec.replicas'
      if (result === null) return step.conflicts.some(({ field }) => field === formatPath(path))
      return managersAfter(path).includes(requestManager)
    }
    const fields = appliedFields.filter(willChangeManager).map(formatPath)
    if (fields.length === 0) return []
    return `The next ${command} will fail with a conflict if it sets a different value for ${formatFields(fields)}. Make the same change in the source chart or manifest, or run that command with --force-conflicts.`
  })
}
