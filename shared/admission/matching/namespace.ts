import type { TraceStatus, World } from '#shared/apiserver/request/types.ts'
import { fieldsOf, gapOf, itemsOf, type KubeObject } from '#shared/kube/index.ts'

export type NamespaceFound =
  | { readonly type: 'found'; readonly namespace: KubeObject }
  | { readonly type: 'missing'; readonly status: TraceStatus }
  /** Still loading, or unreadable. */
  | { readonly type: 'unknown'; readonly reason: string }

/** A missing Namespace is reported with the API server's 404 status. */
export function namespaceOf(name: string, world: World): NamespaceFound {
  const known = world.objects({ group: '', version: 'v1', kind: 'Namespace', namespace: '', name })
  const namespace = itemsOf(known).find(item => fieldsOf(item.metadata).name === name)
  if (namespace !== undefined) return { type: 'found', namespace }
  if (known.state === 'loading') return { type: 'unknown', reason: `namespace ${name} is still loading` }
  if (gapOf(known) !== null || known.state === 'notServed')
    return { type: 'unknown', reason: `namespace ${name} could not be loaded` }
  const message = `namespaces "${name}" not found`
  return { type: 'missing', status: { code: 404, reason: 'NotFound', message } }
}
