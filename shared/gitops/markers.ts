/** The labels and annotations with which an object changes how Flux or Argo CD treats it. */

import { type FieldPath, type KubeObject, textAt } from '#shared/kube/index.ts'

/** Flux accepts a label or an annotation, and ignores the case of its value. */
export function findMarkers(object: KubeObject, key: string, value: string): readonly FieldPath[] {
  return ['labels', 'annotations']
    .map(field => ['metadata', field, key])
    .filter(path => textAt(object, ...path).toLowerCase() === value)
}

export function getSyncOptions(object: KubeObject): readonly string[] {
  return textAt(object, 'metadata', 'annotations', 'argocd.argoproj.io/sync-options').split(/\s*,\s*/)
}
