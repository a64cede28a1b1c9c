import type { KubeObject } from '#shared/kube/index.ts'

export interface NetworkRef {
  readonly apiVersion: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

export function refOf({ apiVersion, kind, metadata }: KubeObject): NetworkRef {
  return { apiVersion, kind, namespace: metadata.namespace ?? '', name: metadata.name }
}

/** `NAMESPACE/KIND/NAME`, as the CLI accepts it. */
export function refId({ namespace, kind, name }: NetworkRef): string {
  return `${namespace}/${kind}/${name}`
}
