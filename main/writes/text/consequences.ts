import { clientSideManager, migratedFromClientSide } from '../../../shared/apply/index.ts'
import type { Consequence } from '../../../shared/ipc/index.ts'
import { isMapping, type KubeObject } from '../../../shared/kube/index.ts'
import { isSame } from '../plan/changes.ts'
import { valueAt } from '../plan/fields.ts'
import { bodyOf, ownManager } from '../plan/place.ts'
import type { PlannedStep } from '../plan/step.ts'

type Found = Omit<Consequence, 'refs' | 'total'>

const shownRefs = 20

/** What a text brings about beside what it says, told once for all objects that it concerns. */
export function consequencesOf(steps: readonly PlannedStep[]): readonly Consequence[] {
  const found = new Map<string, { consequence: Found; refs: Consequence['refs'][number][]; total: number }>()
  for (const { step, request, live, result } of steps) {
    const { kind, ref, problem, isUnchanged } = step
    // What the server would store counts, since a webhook may change more than the text does.
    const object = result ?? (bodyOf(request) as KubeObject | null)
    if (ref === null || object === null || problem !== undefined || isUnchanged) continue
    for (const consequence of request.undo === 'none' ? ofManagers(live, object) : ofChange(live, object)) {
      const known = found.get(consequence.text) ?? { consequence, refs: [], total: 0 }
      known.total++
      if (known.refs.length < shownRefs) known.refs.push({ kind, ref })
      found.set(consequence.text, known)
    }
  }
  return [...found.values()].map(({ consequence, refs, total }) => ({ ...consequence, refs, total }))
}

/** Of a step that settles who manages what. */
function ofManagers(live: KubeObject | null, result: KubeObject): readonly Found[] {
  const isClientSide = (object: KubeObject) => migratedFromClientSide(object, ownManager) !== object
  if (live === null || !isClientSide(live) || isClientSide(result)) return []
  return [
    {
      severity: 'warning',
      text: `kubectl applied this on the client's side (${clientSideManager}). This apply takes over what it managed, as kubectl apply --server-side does: fields that the text does not have any more are removed.`,
    },
  ]
}

const templated = ['Deployment', 'StatefulSet', 'DaemonSet']

function ofChange(live: KubeObject | null, object: KubeObject): readonly Found[] {
  const found: Found[] = []
  const [before, after] = [live, object].map(each => valueAt(each, ['spec', 'template']))
  if (live !== null && templated.includes(object.kind) && !isSame(before, after))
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
