import type { ContextEntry, Settings } from '#shared/ipc/index.ts'
import { type ContextId, ownValue } from '#shared/kube/index.ts'
import { currentSettings, findContextEntry, useContextEntry, useSettings } from './stores.ts'
import { useStableValue } from './stream.ts'

/** The namespaces selected in the top bar: the user's choice, else the kubeconfig's namespace. Empty means all. */
export function useSelectedNamespaces(context: ContextId): readonly string[] {
  const entry = useContextEntry(context)
  const saved = useSettings(settings => getSavedSelection(settings, context))
  const namespaces = saved ?? getKubeconfigSelection(entry)
  return useStableValue(JSON.stringify(namespaces), namespaces)
}

/** `useSelectedNamespaces` for use outside React. */
export function getDefaultNamespaces(context: ContextId): readonly string[] {
  return getSavedSelection(currentSettings(), context) ?? getKubeconfigSelection(findContextEntry(context))
}

/** Cluster-scoped objects belong to every selection of namespaces. */
export function withClusterScope(namespaces: readonly string[]): string[] {
  return namespaces.length === 0 ? [] : [...namespaces, '']
}

function getSavedSelection(settings: Settings | null, context: ContextId): readonly string[] | undefined {
  return ownValue(settings?.defaultNamespaces, context)
}

function getKubeconfigSelection(entry: ContextEntry | null): readonly string[] {
  return entry?.origin === 'kubeconfig' && entry.namespace !== '' ? [entry.namespace] : []
}
