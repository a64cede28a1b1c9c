import type { ApiRequest } from '#main/cluster/session/index.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import { maxUsedNamespaces } from '#shared/ipc/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'
import { decodeUrlPart } from '#shared/text/index.ts'

/** Captures the namespace in a path such as `/api/v1/namespaces/shop/pods`. */
const namespacePattern = /^\/(?:api\/[^/]+|apis\/[^/]+\/[^/]+)\/namespaces\/([^/]+)\/./

/** Returns the namespace of a namespaced GET request, or null for any other request. */
export function getReadNamespace({ method, path }: Pick<ApiRequest, 'method' | 'path'>): string | null {
  const segment = method === 'GET' ? namespacePattern.exec(path)?.[1] : undefined
  return segment === undefined ? null : decodeUrlPart(segment)
}

/**
 * Returns a callback that records the namespaces of successful reads. They are suggested when the user cannot
 * list namespaces. Settings are written only for a new namespace.
 */
export function createNamespaceRecorder(
  settings: SettingsStore,
  context: ContextId,
): (request: ApiRequest) => void {
  const getRecentNamespaces = () => settings.value.get().usedNamespaces
  const recorded = new Set(ownValue(getRecentNamespaces(), context))
  return request => {
    const namespace = getReadNamespace(request)
    if (namespace === null || recorded.has(namespace)) return
    recorded.add(namespace)
    const others = (ownValue(getRecentNamespaces(), context) ?? []).filter(other => other !== namespace)
    const namespaces = [namespace, ...others].slice(0, maxUsedNamespaces)
    settings.change({ usedNamespaces: { ...getRecentNamespaces(), [context]: namespaces } })
  }
}
