import { valueAt } from '#shared/diff/index.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { kindInfo, kindOf, podTemplatePath } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { isEquivalent } from '../plan/changes.ts'
import { type Effect, groupEffects } from '../plan/consequences.ts'
import { onDeleteWarning, usesOnDelete } from '../plan/onDelete.ts'
import { parseRequestBody } from '../plan/request.ts'
import type { PlannedStep } from '../plan/step.ts'

/** Side effects of writing a manifest. */
export function getManifestConsequences(steps: readonly PlannedStep[]): readonly Consequence[] {
  return groupEffects(steps, ({ request, live, result }) => {
    // Prefer the dry run's result, because a webhook may change more than the manifest does.
    const object = result ?? (parseRequestBody(request) as KubeObject | null)
    return object === null ? [] : getEffects(live, object)
  })
}

function getEffects(live: KubeObject | null, object: KubeObject): readonly Effect[] {
  const effects: Effect[] = []
  const add = (severity: Effect['severity'], text: string) => effects.push({ severity, text })
  if (live?.metadata.deletionTimestamp !== undefined) add('warning', 'The object is being deleted.')
  const [oldTemplate, newTemplate] = [live, object].map(item =>
    valueAt(item, podTemplatePath(kindOf(object))),
  )
  const supportsRollout = kindInfo(kindOf(object)).operations?.includes('restart') === true
  const canRollOut = live !== null && supportsRollout && newTemplate !== undefined
  if (canRollOut && !isEquivalent(oldTemplate, newTemplate))
    add(
      'warning',
      usesOnDelete(object) ? onDeleteWarning.text : 'Changing the Pod template triggers a rollout.',
    )
  const replicas = valueAt(object, ['spec', 'replicas'])
  if (live !== null && replicas === 0 && valueAt(live, ['spec', 'replicas']) !== 0)
    add('danger', 'Scaling to 0 terminates all Pods of the workload.')
  const role = valueAt(object, ['roleRef', 'name'])
  if (role === 'cluster-admin' && !isEquivalent(valueAt(live, ['subjects']), valueAt(object, ['subjects'])))
    add('danger', 'This binding grants full access (cluster-admin).')
  return effects
}
