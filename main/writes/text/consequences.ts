import { clientSideManager, migratedFromClientSide } from '../../../shared/apply/index.ts'
import type { Consequence, WriteMethod } from '../../../shared/ipc/index.ts'
import { isMapping, type KubeObject } from '../../../shared/kube/index.ts'
import { isContained, isSame } from '../plan/changes.ts'
import { valueAt, withoutValue } from '../plan/fields.ts'
import type { PlannedDocument } from './items.ts'
import type { Document } from './requests.ts'

type Found = Omit<Consequence, 'refs' | 'total'>

const shownRefs = 20

/** What a text brings about beside what it says, told once for all objects that it concerns. */
export function consequencesOf(
  planned: readonly PlannedDocument[],
  method: WriteMethod,
): readonly Consequence[] {
  const found = new Map<string, { consequence: Found; refs: Consequence['refs'][number][]; total: number }>()
  for (const { item, document } of planned) {
    if (document === null || item.ref === null) continue
    for (const consequence of [...ofManagers(document, method), ...ofChange(document)]) {
      const known = found.get(consequence.text) ?? { consequence, refs: [], total: 0 }
      known.total++
      if (known.refs.length < shownRefs) known.refs.push({ kind: item.object.kind, ref: item.ref })
      found.set(consequence.text, known)
    }
  }
  return [...found.values()].map(({ consequence, refs, total }) => ({ ...consequence, refs, total }))
}

function ofManagers({ live, edit }: Document, method: WriteMethod): readonly Found[] {
  if (method.type !== 'apply' || edit !== null || live === null) return []
  if (migratedFromClientSide(live, method.manager) === live) return []
  return [
    {
      severity: 'warning',
      text: `kubectl applied this on the client's side (${clientSideManager}). ${method.manager} takes over what it managed, as kubectl apply --server-side does: fields that the text does not have any more are removed.`,
    },
  ]
}

const templated = ['Deployment', 'StatefulSet', 'DaemonSet']

function ofChange({ live, edit, left, object: written }: Document): readonly Found[] {
  const found: Found[] = []
  const object = edit?.wanted ?? (left.reduce<unknown>(withoutValue, written) as KubeObject)
  const [before, after] = [live, object].map(each => valueAt(each, ['spec', 'template']))
  const isKept = after === undefined || (edit === null ? isContained : isSame)(before, after)
  if (live !== null && templated.includes(object.kind) && !isKept)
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
