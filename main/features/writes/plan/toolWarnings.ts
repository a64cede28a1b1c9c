import { kubectlManager, parseLastApplied } from '#shared/apiserver/apply/kubectl.ts'
import { createManagerLookup, getAppliedFields } from '#shared/apiserver/apply/owners.ts'
import { type ManagedBy, managedBy } from '#shared/kinds/index.ts'
import { type FieldPath, formatPath, type KubeObject } from '#shared/kube/index.ts'
import { parseRequestPath } from './request.ts'
import type { PlannedStep } from './step.ts'

/** Commands that fail on a field conflict, by field manager. Argo CD and Flux force their applies. */
const applyCommands = { helm: 'helm upgrade', [kubectlManager]: 'kubectl apply --server-side' }
const maxListedFields = 3

/** Returns warnings about how a write affects the next kubectl, Helm, Argo CD or Flux run. */
export function getToolWarnings(planned: PlannedStep): readonly string[] {
  const { request, live, result, scaleTarget } = planned
  const object = parseRequestPath(request)?.subresource === '' ? live : scaleTarget
  if (object === null || request.method === 'GET' || request.isOwnershipRestored || request.isRewrite)
    return []
  const managingTool = managedBy(object)
  const removesLastApplied =
    live !== null && result !== null && parseLastApplied(live) !== null && parseLastApplied(result) === null
  const conflicts = getConflictWarnings(planned, object)
  return [
    ...(managingTool === null
      ? conflicts
      : getManagedByWarnings(managingTool, request.method === 'DELETE', conflicts)),
    ...(removesLastApplied
      ? [
          'This change removes the last-applied-configuration annotation. The next kubectl apply will not delete fields that were removed from the manifest.',
        ]
      : []),
  ]
}

export function getManagedByWarnings(
  { tool, kind, name }: ManagedBy,
  isDeletion: boolean,
  conflicts: readonly string[],
): readonly string[] {
  const managingTool = name === '' ? tool : `${tool} ${kind} ${name}`
  const nextRun = { Helm: 'helm upgrade', 'Argo CD': 'sync', Flux: 'reconciliation' }[tool]
  if (isDeletion) return [`Managed by ${managingTool}. The next ${nextRun} may recreate the object.`]
  if (tool === 'Helm' && conflicts.length > 0)
    return conflicts.map(conflict => `Managed by ${managingTool}. ${conflict}`)
  return [`Managed by ${managingTool}. The next ${nextRun} may revert this change.`, ...conflicts]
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
    const more = fields.length > maxListedFields ? ` and ${fields.length - maxListedFields} more` : ''
    return `The next ${command} will fail with a conflict if it sets a different value for ${fields.slice(0, maxListedFields).join(', ')}${more}. Make the same change in the source chart or manifest, or run that command with --force-conflicts.`
  })
}
