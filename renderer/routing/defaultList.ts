import { getDefaultNamespaces } from '#renderer/platform/live/index.ts'
import type { ContextId, Resource } from '#shared/kube/index.ts'
import { urlFor } from './address.ts'

/** The URL of a resource's list in the context's selected namespaces. */
export function getDefaultListUrl(
  context: ContextId,
  { namespaced = true, ...resource }: Resource & { readonly namespaced?: boolean },
): string {
  return urlFor.list(context, resource, { namespaces: namespaced ? getDefaultNamespaces(context) : [] })
}
