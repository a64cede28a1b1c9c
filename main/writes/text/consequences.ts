import type { Consequence } from '../../../shared/ipc/index.ts'
import { isMapping, type KubeObject } from '../../../shared/kube/index.ts'
import { isSame } from '../plan/changes.ts'
import { type Effect, groupEffects } from '../plan/consequences.ts'
import { valueAt } from '../plan/fields.ts'
import { bodyOf } from '../plan/place.ts'
import type { PlannedStep } from '../plan/step.ts'

/** Side effects of writing a manifest. */
export function consequencesOf(steps: readonly PlannedStep[]): readonly Consequence[] {
  return groupEffects(steps, ({ request, live, result }) => {
    // Prefer the dry run's result, because a webhook may change more than the manifest does.
    const object = result ?? (bodyOf(request) as KubeObject | null)
    return object === null ? [] : ofChange(live, object)
  })
}

const templated = ['Deployment', 'StatefulSet', 'DaemonSet']

function ofChange(live: KubeObject | null, object: KubeObject): readonly Effect[] {
  const found: Effect[] = []
  if (live?.metadata.deletionTimestamp !== undefined)
    found.push({ severity: 'warning', text: 'The object is being deleted.' })
  const [before, after] = [live, object].map(each => valueAt(each, ['spec', 'template']))
  if (live !== null && templated.includes(object.kind) && after !== undefined && !isSame(before, after))
    found.push({ severity: 'warning', text: 'The pod template changes: its pods are replaced.' })
  const replicas = valueAt(object, ['spec', 'replicas'])
  if (live !== null && replicas === 0 && valueAt(live, ['spec', 'replicas']) !== 0)
    found.push({ severity: 'danger', text: 'It is scaled to 0: no pod of it is left.' })
  if (object.kind === 'CustomResourceDefinition' && live !== null && lostVersions(live, object).length > 0)
    found.push({
      severity: 'danger',
      text: `Versions are served no more: ${lostVersions(live, object).join(', ')}. Whoever uses them is refused.`,
    })
  if (/WebhookConfiguration$/.test(object.kind) && failsClosed(object))
    found.push({
      severity: 'warning',
      text: 'A webhook refuses requests while it cannot be called (failurePolicy Fail).',
    })
  const role = valueAt(object, ['roleRef', 'name'])
  if (role === 'cluster-admin' && !isSame(valueAt(live, ['subjects']), valueAt(object, ['subjects'])))
    found.push({ severity: 'danger', text: 'It gives all rights in the cluster (cluster-admin).' })
  return found
}

function lostVersions(live: KubeObject, object: KubeObject): readonly string[] {
  const kept = servedVersions(object)
  return servedVersions(live).filter(version => !kept.includes(version))
}

function servedVersions(definition: KubeObject): readonly string[] {
  const versions = valueAt(definition, ['spec', 'versions'])
  if (!Array.isArray(versions)) return []
  return versions.flatMap(each => (isMapping(each) && each.served === true ? [String(each.name)] : []))
}

function failsClosed({ webhooks }: KubeObject): boolean {
  return Array.isArray(webhooks) && webhooks.some(each => isMapping(each) && each.failurePolicy !== 'Ignore')
}
