import type { KubeObject, ManifestRef } from '#shared/kube/index.ts'

export type NetworkRef = ManifestRef

export function refOf({ apiVersion, kind, metadata }: KubeObject): NetworkRef {
  return { apiVersion, kind, namespace: metadata.namespace ?? '', name: metadata.name }
}

/** `NAMESPACE/KIND/NAME`, as the CLI accepts it. */
export function refId({ namespace, kind, name }: NetworkRef): string {
  return `${namespace}/${kind}/${name}`
}
