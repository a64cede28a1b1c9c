import { parseLastApplied } from '#shared/apiserver/apply/kubectl.ts'
import { type Fields, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'

/**
 * The manifest that `kubectl apply` sent for a Pod, before admission changed it. Null if it is unknown.
 * Its name is generated, because the API server rejects even a dry run that creates an existing name.
 */
export function getOriginalPod(pod: KubeObject): Fields | null {
  const manifest = parseLastApplied(pod)
  if (manifest?.kind !== 'Pod' || listAt(manifest, 'spec', 'containers').length === 0) return null
  const { name: _name, ...metadata } = fieldsOf(manifest.metadata)
  // An applied copy of a stored Pod already has the changes of admission.
  if (metadata.uid || metadata.resourceVersion || metadata.creationTimestamp) return null
  const { name, namespace } = pod.metadata
  return { ...manifest, metadata: { ...metadata, generateName: `${name}-`, namespace } }
}
