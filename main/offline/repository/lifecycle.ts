/** When a deployer writes and deletes an object. */

import { findMarkers, getSyncOptions } from '#shared/gitops/index.ts'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { RenderedObject } from './types.ts'

/** With `recreate`, a changed object is deleted and created again. */
export type ApplyMode = 'always' | 'ifAbsent' | 'never' | 'recreate'

type Deployed = Pick<RenderedObject, 'object' | 'deployer' | 'isImplicit'>

const hasFluxOption = (object: KubeObject, name: string, value: string): boolean =>
  findMarkers(object, `kustomize.toolkit.fluxcd.io/${name}`, value).length > 0

const annotationOf = (object: KubeObject, key: string): string =>
  textAt(object, 'metadata', 'annotations', key)

const getHook = (object: KubeObject): string =>
  annotationOf(object, 'argocd.argoproj.io/hook') || annotationOf(object, 'helm.sh/hook')

export function getApplyMode({ object, deployer: { delivery }, isImplicit }: Deployed): ApplyMode {
  if (isImplicit) return object.metadata.labels === undefined ? 'ifAbsent' : 'always'
  const runsOnce = object.kind === 'Job' || object.kind === 'Pod'
  if (delivery?.kind !== 'Kustomization') {
    if (getHook(object) === 'Skip') return 'never'
    return runsOnce && (getHook(object) !== '' || isForced(object, delivery)) ? 'recreate' : 'always'
  }
  if (hasFluxOption(object, 'reconcile', 'disabled') || hasFluxOption(object, 'ssa', 'ignore')) return 'never'
  if (hasFluxOption(object, 'ssa', 'ifnotpresent')) return 'ifAbsent'
  return runsOnce && isForced(object, delivery) ? 'recreate' : 'always'
}

/** Whether the deployer deletes and recreates the object to change an immutable field. */
export function isForced(object: KubeObject, delivery: KubeObject | null): boolean {
  if (delivery?.kind === 'Application') return getSyncOptions(object).includes('Force=true')
  return (
    delivery?.kind === 'Kustomization' &&
    (at(delivery, 'spec', 'force') === true || hasFluxOption(object, 'force', 'enabled'))
  )
}

/** Whether the object itself is exempt from pruning, or from the deletion of its delivery. */
export function isKept(item: RenderedObject, event: 'prune' | 'delete'): boolean {
  const { object, deployer, isImplicit } = item
  if (isImplicit || getApplyMode(item) === 'never') return true
  if (deployer.delivery?.kind === 'Kustomization') return hasFluxOption(object, 'prune', 'disabled')
  const isKeptByHelm = annotationOf(object, 'helm.sh/resource-policy') === 'keep'
  if (deployer.delivery?.kind !== 'Application')
    return isKeptByHelm || item.isChartCrd === true || getHook(object) !== ''
  return event === 'prune'
    ? getSyncOptions(object).includes('Prune=false')
    : isKeptByHelm ||
        object.kind === 'CustomResourceDefinition' ||
        getSyncOptions(object).includes('Delete=false')
}

/** Whether deleting a delivery deletes its objects. */
export function deletesObjects({ kind, metadata, spec }: KubeObject): boolean {
  if (kind === 'Application')
    return listAt(metadata, 'finalizers').some(name =>
      String(name).startsWith('resources-finalizer.argocd.argoproj.io'),
    )
  if (at(spec, 'suspend') === true) return false
  const policy = textAt(spec, 'deletionPolicy') || 'MirrorPrune'
  return (
    kind !== 'Kustomization' || (policy === 'MirrorPrune' ? at(spec, 'prune') === true : policy !== 'Orphan')
  )
}
