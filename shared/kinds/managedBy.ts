import { type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { getArgoAppName } from './applications.ts'

/** The deployment tool that manages an object. */
export interface ManagedBy {
  readonly tool: 'Helm' | 'Argo CD' | 'Flux'
  readonly kind: 'release' | 'Application' | 'Kustomization' | 'HelmRelease'
  /** Empty if only the field manager identifies the tool. */
  readonly name: string
}

/** The field managers under which each tool writes. */
export const toolFieldManagers: Readonly<Record<ManagedBy['kind'], readonly string[]>> = {
  Kustomization: ['kustomize-controller'],
  HelmRelease: ['helm-controller'],
  Application: ['argocd-controller', 'argocd-application-controller'],
  release: ['helm'],
}

/** Reads the labels, annotations and field managers of Helm, Argo CD and Flux. Null if none manages the object. */
export function managedBy(object: KubeObject): ManagedBy | null {
  // Controllers copy labels and annotations to the objects they own.
  if (listAt(object, 'metadata', 'ownerReferences').length > 0) return null
  const label = (key: string): string => textAt(object, 'metadata', 'labels', key)
  const annotation = (key: string): string => textAt(object, 'metadata', 'annotations', key)
  const candidates: readonly ManagedBy[] = [
    { tool: 'Flux', kind: 'HelmRelease', name: label('helm.toolkit.fluxcd.io/name') },
    { tool: 'Flux', kind: 'Kustomization', name: label('kustomize.toolkit.fluxcd.io/name') },
    { tool: 'Argo CD', kind: 'Application', name: getArgoAppName(object) },
    { tool: 'Helm', kind: 'release', name: annotation('meta.helm.sh/release-name') },
  ]
  const match = candidates.find(({ name }) => name !== '')
  if (match !== undefined) return match
  const managers = listAt(object, 'metadata', 'managedFields').map(entry => textAt(entry, 'manager'))
  return managers.some(manager => toolFieldManagers.Application.includes(manager))
    ? { tool: 'Argo CD', kind: 'Application', name: label('app.kubernetes.io/instance') }
    : null
}
