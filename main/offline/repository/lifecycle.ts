/** When a deployer writes and deletes an object. */

import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { RenderedObject } from './types.ts'

/** With `recreate`, a changed object is deleted and created again. */
export type ApplyMode = 'always' | 'ifAbsent' | 'never' | 'recreate'

type Deployed = Pick<RenderedObject, 'object' | 'deployer' | 'isImplicit'>

function getFluxOption({ metadata }: KubeObject, name: string): string {
  const key = `kustomize.toolkit.fluxcd.io/${name}`
  return (textAt(metadata, 'annotations', key) || textAt(metadata, 'labels', key)).toLowerCase()
}

const annotationOf = (object: KubeObject, key: string): string =>
  textAt(object, 'metadata', 'annotations', key)

const hasSyncOption = (object: KubeObject, option: string): boolean =>
  annotationOf(object, 'argocd.argoproj.io/sync-options').split(/ *, */).includes(option)

const getHook = (object: KubeObject): string =>
  annotationOf(object, 'argocd.argoproj.io/hook') || annotationOf(object, 'helm.sh/hook')

export function getApplyMode({ object, deployer: { delivery }, isImplicit }: Deployed): ApplyMode {
  if (isImplicit) return object.metadata.labels === undefined ? 'ifAbsent' : 'always'
  const runsOnce = object.kind === 'Job' || object.kind === 'Pod'
  if (delivery?.kind !== 'Kustomization') {
    if (getHook(object) === 'Skip') return 'never'
    return runsOnce && (getHook(object) !== '' || hasSyncOption(object, 'Force=true')) ? 'recreate' : 'always'
  }
  if (getFluxOption(object, 'reconcile') === 'disabled' || getFluxOption(object, 'ssa') === 'ignore')
    return 'never'
  if (getFluxOption(object, 'ssa') === 'ifnotpresent') return 'ifAbsent'
  return runsOnce && (at(delivery, 'spec', 'force') === true || getFluxOption(object, 'force') === 'enabled')
    ? 'recreate'
    : 'always'
}

/** Whether the object itself is exempt from pruning, or from the deletion of its delivery. */
export function isKept(item: Deployed, event: 'prune' | 'delete'): boolean {
  const { object, deployer, isImplicit } = item
  if (isImplicit || getApplyMode(item) === 'never') return true
  if (deployer.delivery?.kind === 'Kustomization') return getFluxOption(object, 'prune') === 'disabled'
  const isKeptByHelm = annotationOf(object, 'helm.sh/resource-policy') === 'keep'
  if (deployer.delivery?.kind !== 'Application') return isKeptByHelm || getHook(object) !== ''
  return event === 'prune'
    ? hasSyncOption(object, 'Prune=false')
    : isKeptByHelm || hasSyncOption(object, 'Delete=false')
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
