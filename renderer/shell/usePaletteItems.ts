import { useMemo } from 'react'
import { createObject } from '#renderer/components/panels/create.ts'
import { getPreferredKinds, kindKey } from '#renderer/features/resources/index.ts'
import {
  findContextEntry,
  useContextList,
  useDiscovery,
  useNamespaces,
  useSessions,
} from '#renderer/platform/live/index.ts'
import {
  formatAddress,
  getDefaultListUrl,
  mapContexts,
  navigate,
  parseAddress,
  urlFor,
} from '#renderer/routing/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { type ContextId, kindNames, pluralOf, type ResourceInfo } from '#shared/kube/index.ts'
import { getActionItems } from './actions.ts'
import type { PaletteItem } from './palette.ts'
import { getContextUrl, getLastUrl } from './tabStore.ts'
import { getGroupIfAmbiguous, joinParts } from './tabTitles.ts'

export interface PaletteItemOptions {
  readonly context: ContextId | null
  readonly openContext: (entry: ContextEntry) => void
  readonly showShortcuts: () => void
}

/** The kinds, contexts, views and commands that the palette offers, not yet ranked. */
export function usePaletteItems(
  { context, openContext, showShortcuts }: PaletteItemOptions,
  text: string,
): readonly PaletteItem[] {
  const contextList = useContextList()
  const sessions = useSessions()
  const discovery = useDiscovery(context)
  const staticItems = useMemo(() => {
    const isOpen = (id: ContextId) =>
      sessions?.some(session => session.context === id && session.phase !== 'closed')
    const contexts = (contextList?.contexts ?? []).map(entry =>
      toContextItem(entry, () => (isOpen(entry.id) ? navigate(getContextUrl(entry.id)) : openContext(entry))),
    )
    const kinds =
      context === null
        ? []
        : getPreferredKinds(discovery?.resources ?? []).map(kind => toKindItem(context, kind))
    return [...kinds, ...contexts, ...getActionItems(context, showShortcuts)]
  }, [contextList, sessions, discovery, context, openContext, showShortcuts])
  const { names, incompleteContexts } = useNamespaces(context === null ? [] : [context])
  const namespaces = incompleteContexts.length === 0 && names.length > 0 ? names : null
  const isSnapshot = contextList?.contexts.find(({ id }) => id === context)?.origin === 'snapshot'
  return useMemo(() => {
    if (context === null) return staticItems
    const resources = discovery?.resources ?? []
    return [
      ...getLinkItems(context, text),
      ...getNamespacedKindItems(context, resources, namespaces, text),
      ...(isSnapshot ? [] : getCreateItems(context, resources, text)),
      ...staticItems,
    ]
  }, [staticItems, context, discovery, namespaces, isSnapshot, text])
}

function toContextItem(entry: ContextEntry, run: () => void): PaletteItem {
  return {
    id: `context ${entry.id}`,
    group: 'Contexts',
    title: entry.label,
    tooltip: entry.name,
    detail: joinParts(entry.user, entry.server, entry.source),
    aliases: [entry.name.toLowerCase()],
    isDetailSearchable: true,
    run,
  }
}

function toKindItem(context: ContextId, kind: ResourceInfo): PaletteItem {
  return {
    id: `kind ${kindKey(kind)}`,
    group: 'Kinds',
    title: pluralOf(kind),
    detail: kind.group === '' ? kind.version : `${kind.group}/${kind.version}`,
    // Exclude the alias `map`, so that typing it finds the Map view.
    aliases: kindNames(kind).filter(name => name !== 'map'),
    run: () => navigate(getLastUrl(context, getDefaultListUrl(context, kind))),
  }
}

/** Opens a pasted `gatehouse://` link in the current context, whose name may differ from the sender's. */
function getLinkItems(context: ContextId, text: string): readonly PaletteItem[] {
  const route = /^gatehouse:\/\/(\S+)$/.exec(text.trim())?.[1]
  const address = route === undefined ? null : parseAddress(route)
  if (address === null || !('context' in address)) return []
  return [
    {
      id: 'link',
      group: 'Views',
      title: `Open link in ${findContextEntry(context)?.label ?? context}`,
      detail: `Copied from context ${address.context}`,
      aliases: [text.trim().toLowerCase()],
      run: () => navigate(formatAddress(mapContexts(address, id => (id === address.context ? context : id)))),
    },
  ]
}

/**
 * Handles k9s-style input such as `po shop`: an exact kind name followed by a namespace.
 * @param namespaces null if they are loading or cannot be listed, in which case any name is accepted
 */
function getNamespacedKindItems(
  context: ContextId,
  resources: readonly ResourceInfo[],
  namespaces: readonly string[] | null,
  text: string,
): readonly PaletteItem[] {
  const [kindName, namespace, ...extra] = text.trim().toLowerCase().split(/\s+/)
  if (kindName === undefined || namespace === undefined || extra.length > 0) return []
  const kind = getPreferredKinds(resources).find(
    info => info.namespaced && kindNames(info).includes(kindName),
  )
  if (kind === undefined || namespaces?.includes(namespace) === false) return []
  return [
    {
      id: `scoped ${kindKey(kind)} ${namespace}`,
      group: 'Kinds',
      title: `${pluralOf(kind)} in namespace ${namespace}`,
      detail: getGroupIfAmbiguous(resources, kind),
      aliases: [text.trim().toLowerCase()],
      run: () => navigate(urlFor.list(context, kind, { namespaces: [namespace] })),
    },
  ]
}

/**
 * Handles input such as `create netpol`. Items appear only once the text names a kind, because there are
 * hundreds of kinds.
 */
function getCreateItems(
  context: ContextId,
  resources: readonly ResourceInfo[],
  text: string,
): readonly PaletteItem[] {
  const [verb, ...words] = text.trim().toLowerCase().split(/\s+/)
  const name = words.join('')
  // Skip `create policy`, which matches the policy template commands instead.
  if ((verb !== 'create' && verb !== 'new') || name === '' || name === 'policy') return []
  return getPreferredKinds(resources)
    .filter(kind => kind.verbs.includes('create') && kindNames(kind).some(alias => alias.startsWith(name)))
    .map(kind => ({
      id: `create ${kindKey(kind)}`,
      group: 'Actions',
      title: `Create ${kind.kind}…`,
      detail: getGroupIfAmbiguous(resources, kind),
      // Use the input itself as an alias, so that a full kind name ranks as an exact match and a partial one
      // as a prefix match.
      aliases: [`${text.trim().toLowerCase()}${kindNames(kind).includes(name) ? '' : '…'}`],
      run: () => createObject(context, kind),
    }))
}
