import { currentSettings, findContextEntry } from '#renderer/platform/live/index.ts'
import { type ContextId, ownValue, type Resource } from '#shared/kube/index.ts'
import { urlFor } from './address.ts'

/** The namespaces that lists open in: the user's choice, else the kubeconfig's namespace. Empty means all. */
export function getDefaultNamespaces(context: ContextId): readonly string[] {
  const entry = findContextEntry(context)
  const fromKubeconfig = entry?.origin === 'kubeconfig' && entry.namespace !== '' ? [entry.namespace] : []
  return ownValue(currentSettings()?.defaultNamespaces, context) ?? fromKubeconfig
}

/** The URL of a resource's list in the context's default namespaces. */
export function getDefaultListUrl(
  context: ContextId,
  { namespaced = true, ...resource }: Resource & { readonly namespaced?: boolean },
): string {
  return urlFor.list(context, resource, { namespaces: namespaced ? getDefaultNamespaces(context) : [] })
}
