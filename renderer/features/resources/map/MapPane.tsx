import { type KeyboardEvent, type ReactNode, type Ref, useMemo, useState } from 'react'
import { GraphView, type GraphViewHandle } from '#renderer/components/graph/GraphView.tsx'
import type { Point } from '#renderer/components/graph/model.ts'
import { Banner, copyText, PointMenu } from '#renderer/components/ui/index.ts'
import { Pending } from '#renderer/components/view/Pending.tsx'
import { commandOf } from '#renderer/platform/keys/keymap.ts'
import { useContextEntry, useDiscovery } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { MapScope, ResourceMap } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import { kindOf, operationActions } from '../operationActions.ts'
import { type ActionSources, itemActions, runObjectCommand } from './actions.ts'
import { CoverageBanners } from './CoverageBanners.tsx'
import styles from './Map.module.css'
import { MapDetails } from './MapDetails.tsx'
import { NodeMenu } from './NodeMenu.tsx'
import { itemsOf, type MapItem, toGraph } from './toGraph.ts'
import { type MapFilter, useMap } from './useMap.ts'
import { useSelection } from './useSelection.ts'

interface MapPaneProps extends Pick<ActionSources, 'context' | 'groupAddress'> {
  readonly scope: MapScope
  readonly filter: MapFilter
  /** The name of exported images. */
  readonly fileName: string
  readonly toolbar?: ReactNode
  /** Shown if the loaded map is empty. */
  readonly empty: (map: ResourceMap) => ReactNode
  readonly ref?: Ref<GraphViewHandle>
}

/** The live map of a scope, as a graph or an outline, with details and actions. */
export function MapPane({
  context,
  scope,
  filter,
  groupAddress,
  empty,
  toolbar,
  ...rest
}: MapPaneProps): ReactNode {
  const { map, error, options, key, setExpanded } = useMap(context, scope, filter)
  const namespace = scope.type === 'object' ? null : scope.namespace
  // A map that has stopped updating is drawn as stale, so that nothing stays green.
  const drawn = useMemo(
    () => (map !== null && error !== null ? { ...map, staleSince: 0 } : map),
    [map, error],
  )
  const groups = useMemo(
    () => (drawn === null ? [] : toGraph(drawn, options, namespace)),
    [drawn, options, namespace],
  )
  const items = useMemo(() => itemsOf(map), [map])
  const { selected, showsDetails, select, followStack, isLoaded } = useSelection(
    items,
    key,
    map?.complete === true,
  )
  const [menu, setMenu] = useState<{ readonly item: MapItem; readonly at: Point } | null>(null)
  const sources: ActionSources = {
    context,
    groupAddress,
    setExpanded: (item, id, isExpanded) => {
      if (item.node !== null) followStack(item.group.id, id)
      setExpanded(id, isExpanded)
    },
  }
  const withItem = (id: string, run: (item: MapItem) => void) => {
    const item = items.get(id)
    if (item !== undefined) run(item)
  }
  const open = (item: MapItem) => {
    const ref = item.node?.object?.ref
    if (ref) navigate(addressOf.object(context, ref))
    else
      itemActions(item, sources)
        .find(({ id }) => id === 'open' || id === 'toggle')
        ?.run()
  }
  const toggle = (item: MapItem) =>
    itemActions(item, sources)
      .find(({ id }) => id === 'toggle')
      ?.run()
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
        onOpen={id => withItem(id, open)}
        onToggle={id => withItem(id, toggle)}
        onMenu={(id, at) => withItem(id, item => setMenu({ item, at }))}
        onKeyDown={useObjectKeys(context, selected)}
        toolbar={
          <>
            {toolbar}
            {map !== null && (
              <span className={styles.count}>
                {map.complete ? counted(map.objects, 'object') : 'Loading…'}
              </span>
            )}
          </>
        }
        banners={map !== null && <Banners map={map} error={error} hasFrames={namespace !== null} />}
        placeholder={map?.complete ? empty(map) : <Pending what="the map" error={error} />}
        details={
          selected !== null &&
          showsDetails &&
          map !== null && (
            <MapDetails
              context={context}
              item={selected}
              coverage={drawn ?? map}
              actions={itemActions(selected, sources)}
              onMenu={at => setMenu({ item: selected, at })}
              onSelect={select}
            />
          )
        }
      />
      {menu !== null && <ItemMenu {...menu} sources={sources} onClose={() => setMenu(null)} />}
    </>
  )
}

function Banners(props: {
  readonly map: ResourceMap
  readonly error: AppErrorBody | null
  readonly hasFrames: boolean
}) {
  const { error, ...coverage } = props
  return (
    <>
      {error !== null && (
        <Banner meaning="bad">{`The map stopped updating: ${error.message} Reopen the tab to retry.`}</Banner>
      )}
      <CoverageBanners {...coverage} />
    </>
  )
}

interface ItemMenuProps {
  readonly item: MapItem
  readonly at: Point
  readonly sources: ActionSources
  readonly onClose: () => void
}

function ItemMenu({ item, at, sources, onClose }: ItemMenuProps): ReactNode {
  const { node, group } = item
  const ref = node?.object?.ref
  if (ref) return <NodeMenu context={sources.context} objectRef={ref} at={at} onClose={onClose} />
  const title = node?.title ?? group.title
  const copy = { id: 'name', label: 'Copy name', run: () => void copyText(title, 'the name') }
  const entries = [...itemActions(item, sources), ...(node?.type === 'stack' ? [] : [copy])]
  return <PointMenu label={`Actions for ${title}`} at={at} entries={entries} onClose={onClose} />
}

/** Object shortcuts apply to the selected node, not to the object whose page contains the map. */
function useObjectKeys(context: ContextId, selected: MapItem | null): (event: KeyboardEvent) => void {
  const discovery = useDiscovery(context)
  const entry = useContextEntry(context)
  return event => {
    const ref = selected?.node?.object?.ref
    const command = commandOf(event)
    if (selected !== null && command === 'Delete') {
      event.preventDefault()
      if (!ref) return
      const operations = operationActions(context, [ref], kindOf(discovery?.resources, ref.resource), entry)
      operations.find(({ id }) => id === 'delete')?.run()
    } else if (ref && runObjectCommand(context, ref, command)) event.preventDefault()
  }
}
