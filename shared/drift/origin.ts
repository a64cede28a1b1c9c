/** The application that installed an object. */

import { detectApplication } from '#shared/kinds/index.ts'
import { fieldsOf, type KubeObject, textAt } from '#shared/kube/index.ts'

export interface Origin {
  readonly name: string
  /** Empty for a cluster-scoped object that has only labels. */
  readonly namespace: string
  /** The object's `app.kubernetes.io/version` label, or empty. */
  readonly version: string
}

/** Omits Argo CD and Flux tracking: one Application or Kustomization often delivers many unrelated programs. */
const originKey = /^(app|k8s-app|app\.kubernetes\.io\/(instance|part-of|name|version)|meta\.helm\.sh\/.+)$/

const pickKeys = (map: unknown): Record<string, string> =>
  Object.fromEntries(
    Object.keys(fieldsOf(map))
      .filter(key => originKey.test(key))
      .map(key => [key, textAt(map, key)]),
  )

/** The metadata that `readOrigin` needs, and the creation time, which marks a snapshot's object as exported. */
export function toOriginMetadata({ metadata }: KubeObject): KubeObject['metadata'] {
  const { name, namespace, labels, annotations, creationTimestamp } = metadata
  return {
    name,
    ...(namespace && { namespace }),
    ...(creationTimestamp && { creationTimestamp }),
    labels: pickKeys(labels),
    annotations: pickKeys(annotations),
  }
}

export function readOrigin(object: KubeObject): Origin | null {
  const application = detectApplication({ ...object, metadata: toOriginMetadata(object) })
  if (application === null) return null
  const { name, namespace } = application
  const version = textAt(object, 'metadata', 'labels', 'app.kubernetes.io/version')
  return { name, namespace, version }
}
