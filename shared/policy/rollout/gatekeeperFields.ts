/** How a constraint states its action and its scope. */
import { matchesKinds } from '#shared/admission/engines/gatekeeper/match.ts'
import type { ServedResources } from '#shared/apiserver/request/served.ts'
import {
  at,
  type Fields,
  fieldsOf,
  type KubeObject,
  listAt,
  listOf,
  type ResourceInfo,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import type { ActionFields } from './denyCopy.ts'
import { setField } from './objects.ts'

export const matchPath: readonly string[] = ['spec', 'match']
const actionPath = ['spec', 'enforcementAction']
const scopedPath = ['spec', 'scopedEnforcementActions']
const webhookPoint = 'validation.gatekeeper.sh'
const nativePoint = 'vap.k8s.io'
const admissionPoints = ['*', webhookPoint, nativePoint]

export const matchOf = (constraint: KubeObject): Fields => fieldsOf(at(constraint, ...matchPath))
const actionOf = (constraint: KubeObject): string => textAt(constraint, ...actionPath) || 'deny'

export function matchesNamespaceObjects(constraint: KubeObject): boolean {
  const match = matchOf(constraint)
  return match.scope !== 'Namespaced' && matchesKinds(match, { group: '', kind: 'Namespace' })
}

export function createConstraintFields({ resources }: ServedResources): ActionFields {
  const clusterKinds = resources.filter(
    info => !info.namespaced && (info.group !== '' || info.kind !== 'Namespace'),
  )
  return {
    matchPath,
    isDenying: constraint =>
      actionOf(constraint) === 'scoped'
        ? listAt(constraint, ...scopedPath).some(deniesAtAdmission)
        : actionOf(constraint) === 'deny',
    withAction: (constraint, name) => {
      const action = name.toLowerCase()
      if (actionOf(constraint) !== 'scoped') return setField(constraint, actionPath, action)
      const entries = listAt(constraint, ...scopedPath).map(entry => ({ ...fieldsOf(entry), action }))
      return setField(constraint, scopedPath, entries)
    },
    withoutClusterScope: constraint => {
      const matched = clusterKinds.filter(info => matchesKinds(matchOf(constraint), info))
      return matched.length === 0
        ? constraint
        : (withoutKinds(constraint, matched) ?? withNamespacedScope(constraint))
    },
  }
}

function deniesAtAdmission(entry: unknown): boolean {
  const points = listAt(entry, 'enforcementPoints').map(point => textAt(point, 'name'))
  return textAt(entry, 'action') === 'deny' && points.some(point => admissionPoints.includes(point))
}

/** Unlike `scope: Namespaced`, this keeps Namespaces. Returns null if that is not needed, or a wildcard prevents it. */
function withoutKinds(constraint: KubeObject, removed: readonly ResourceInfo[]): KubeObject | null {
  if (!matchesNamespaceObjects(constraint)) return null
  const kinds = listOf(matchOf(constraint).kinds)
    .map(fieldsOf)
    .flatMap(entry => {
      const names = removed.filter(info => matchesKinds({ kinds: [entry] }, info)).map(({ kind }) => kind)
      const kept = stringsOf(entry.kinds).filter(kind => !names.includes(kind))
      return kept.length === 0 && stringsOf(entry.kinds).length > 0 ? [] : [{ ...entry, kinds: kept }]
    })
  return removed.some(info => matchesKinds({ kinds }, info))
    ? null
    : setField(constraint, [...matchPath, 'kinds'], kinds)
}

/** A native policy that Gatekeeper generates ignores `match.scope`, so the webhook must run the copy instead. */
function withNamespacedScope(constraint: KubeObject): KubeObject {
  const action = actionOf(constraint)
  const entries =
    action === 'scoped' ? listAt(constraint, ...scopedPath) : [{ action, enforcementPoints: [{ name: '*' }] }]
  const narrowed = setField(constraint, [...matchPath, 'scope'], 'Namespaced')
  return setField(setField(narrowed, actionPath, 'scoped'), scopedPath, entries.map(withoutNativePoint))
}

function withoutNativePoint(entry: unknown): Fields {
  const names = listAt(entry, 'enforcementPoints').flatMap(point => {
    const name = textAt(point, 'name')
    if (name === '*') return [webhookPoint, 'audit.gatekeeper.sh']
    return name === nativePoint ? webhookPoint : name
  })
  return { ...fieldsOf(entry), enforcementPoints: [...new Set(names)].map(name => ({ name })) }
}
