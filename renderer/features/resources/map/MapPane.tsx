import { type KeyboardEvent, type ReactNode, type Ref, useMemo, useState } from 'react'
import { GraphView, type GraphViewHandle } from '#renderer/components/graph/GraphView.tsx'
import type { Point } from '#renderer/components/graph/model.ts'
import { copyText, PopupMenu } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { useContextEntry, useDiscovery } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { MapScope, ResourceMap } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { findKind, getOperationActions } from '../operationActions.ts'
import { getItemActions, type MapActionContext, runObjectCommand } from './actions.ts'
import { MapDetails } from './MapDetails.tsx'
import { getMapCaveats, MapBanners } from './mapStatus.tsx'
import { NodeMenu } from './NodeMenu.tsx'
import { indexItems, type MapItem, toGraph } from './toGraph.ts'
import { type MapFilter, useResourceMap } from './useResourceMap.ts'
import { useSelection } from './useSelection.ts'

interface MapPaneProps extends Pick<MapActionContext, 'context' | 'getGroupUrl'> {
  readonly scope: MapScope
  readonly filter: MapFilter
  /** The file name for exported images. */
  readonly fileName: string
  readonly toolbar?: ReactNode
  /** Shown if the loaded map is empty. */
  readonly renderEmpty: (map: ResourceMap) => ReactNode
  readonly ref?: Ref<GraphViewHandle>
}

/**
 * Shows the live resource map of a namespace, cluster or object, as a graph or a tree list, with details and
 * actions.
 */
export function MapPane({
  context,
  scope,
  filter,
  getGroupUrl,
  renderEmpty,
  toolbar,
  ...rest
}: MapPaneProps): ReactNode {
  const { map, error, options, key, setExpanded } = useResourceMap(context, scope, filter)
  const namespace = scope.type === 'object' ? null : scope.namespace
  // After a stream error, mark the map as stale so that no node is shown as healthy.
  const displayMap = useMemo(
    () => (map !== null && error !== null ? { ...map, staleSince: 0 } : map),
    [map, error],
  )
  const groups = useMemo(
    () => (displayMap === null ? [] : toGraph(displayMap, options, namespace)),
    [displayMap, options, namespace],
  )
  const items = useMemo(() => indexItems(map), [map])
  const { selected, showDetails, select, setFallback, isLoaded } = useSelection(
    items,
    key,
    map?.complete === true,
    options.group !== '',
  )
  const [menu, setMenu] = useState<{ readonly item: MapItem; readonly position: Point } | null>(null)
  const actionContext: MapActionContext = {
    context,
    getGroupUrl,
    setExpanded: (item, id, isExpanded) => {
      if (item.node !== null) setFallback(item.group.id, id)
      setExpanded(id, isExpanded)
    },
  }
  const withItem = (id: string, run: (item: MapItem) => void) => {
    const item = items.get(id)
    if (item !== undefined) run(item)
  }
  const runAction = (item: MapItem, ...ids: readonly string[]) =>
    getItemActions(item, actionContext)
      .find(({ id }) => ids.includes(id))
      ?.run()
  const openItem = (item: MapItem) => {
    const ref = item.node?.object?.ref
    if (ref) navigate(urlFor.object(context, ref))
    else runAction(item, 'open', 'toggle')
  }
  return (
    <>
      <GraphView
        {...rest}
        label="Resource map"
        groups={groups}
        resetKey={key}
        isLoading={!isLoaded}
        selected={selected?.id ?? null}
        onSelect={select}
        onOpen={id => withItem(id, openItem)}
        onToggle={id => withItem(id, item => runAction(item, 'toggle'))}
        onMenu={(id, position) => withItem(id, item => setMenu({ item, position }))}
        onKeyDown={useObjectShortcuts(context, selected)}
        toolbar={
          <>
            {toolbar}
            {map !== null && <MapCount map={map} hasGroupHeaders={namespace !== null} />}
          </>
        }
        banners={map !== null && <MapBanners map={map} error={error} />}
        placeholder={map?.complete ? renderEmpty(map) : <LoadingOrError noun="the map" error={error} />}
        details={
          selected !== null &&
          showDetails &&
          map !== null && (
            <MapDetails
              context={context}
              item={selected}
              loadStatus={displayMap ?? map}
              actions={getItemActions(selected, actionContext)}
              onMenu={position => setMenu({ item: selected, position })}
              onSelect={select}
            />
          )
        }
      />
      {menu !== null && <ItemMenu {...menu} actionContext={actionContext} onClose={() => setMenu(null)} />}
    </>
  )
}

function MapCount({
  map,
  hasGroupHeaders,
}: Readonly<{ map: ResourceMap; hasGroupHeaders: boolean }>): ReactNode {
  const caveats = getMapCaveats(map, hasGroupHeaders)
  const count = pluralize(map.objectCount, 'object')
  const result = caveats.some(({ type }) => type === 'gap') ? `${count}, incomplete` : count
  return (
    <>
      <span className="hint-text no-wrap">{map.complete ? result : 'Loading…'}</span>
      <CaveatChip caveats={caveats} />
    </>
  )
}

interface ItemMenuProps {
  readonly item: MapItem
  readonly position: Point
  readonly actionContext: MapActionContext
  readonly onClose: () => void
}

function ItemMenu({ item, position, actionContext, onClose }: ItemMenuProps): ReactNode {
  const { node, group } = item
  const ref = node?.object?.ref
  if (ref)
    return <NodeMenu context={actionContext.context} objectRef={ref} position={position} onClose={onClose} />
  const title = node?.title ?? group.title
  const copyAction = { id: 'name', label: 'Copy name', run: () => void copyText(title, 'the name') }
  const entries = [...getItemActions(item, actionContext), ...(node?.type === 'stack' ? [] : [copyAction])]
  return <PopupMenu label={`Actions for ${title}`} position={position} entries={entries} onClose={onClose} />
}

/** Object shortcuts apply to the selected node, not to the object whose page contains the map. */
function useObjectShortcuts(context: ContextId, selected: MapItem | null): (event: KeyboardEvent) => void {
  const discovery = useDiscovery(context)
  const contextEntry = useContextEntry(context)
  return event => {
    const ref = selected?.node?.object?.ref
    const command = getKeyCommand(event)
    if (selected !== null && command === 'Delete') {
      event.preventDefault()
      if (!ref) return
      const operations = getOperationActions(
        context,
        [ref],
        findKind(discovery?.resources, ref.resource),
        contextEntry,
      )
      operations.find(({ id }) => id === 'delete')?.run()
    } else if (ref && runObjectCommand(context, ref, command)) event.preventDefault()
  }
}
