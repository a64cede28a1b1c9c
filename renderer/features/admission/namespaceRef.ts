import type { ObjectRef } from '#shared/kube/index.ts'

export function namespaceRef(name: string): ObjectRef {
  return { resource: { group: '', version: 'v1', resource: 'namespaces' }, namespace: '', name }
}
