import { type KeyboardEvent, memo, useEffect, useRef, useState } from 'react'
import { requestClose } from '#renderer/components/panels/closeRequest.ts'
import { useProblemBadge } from '#renderer/components/problems/badge.ts'
import {
  announce,
  Icon,
  type IconName,
  keyLabel,
  type MenuEntry,
  PopupMenu,
  StatusIcon,
  type Tone,
  Tooltip,
} from '#renderer/components/ui/index.ts'
import { type Address, getTabIdentity, navigate, urlFor } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { callContextMethod } from './actions.ts'
import styles from './ContextRail.module.css'
import { moveRailItem, type RailItem, useRailItems } from './rail.ts'
import { getContextUrl } from './tabStore.ts'
import { joinParts } from './tabTitles.ts'
import { getTileStatus } from './tileStatus.ts'
import { useDropTarget } from './useDropTarget.ts'

/** The vertical navigation rail: one tile per context, between the home and settings buttons. */
export const ContextRail = memo(function ContextRail({ current }: { readonly current: Address }) {
  const items = useRailItems()
  const tilesRef = useRef<HTMLUListElement>(null)
  const context = 'context' in current ? current.context : null
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll the active context into view when it changes
  useEffect(() => {
    tilesRef.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' })
  }, [context, items.length])
  return (
    <nav className={styles.rail} aria-label="Contexts">
      <RailButton label="All contexts" view="contexts" current={current} icon="home" />
      <div className={styles.divider} />
      <ul className={styles.tiles} ref={tilesRef}>
        {items.map((item, index) => (
          <li key={item.context}>
            <Tile item={item} index={index} items={items} isCurrent={context === item.context} />
          </li>
        ))}
      </ul>
      <RailButton label="Settings" view="settings" current={current} icon="settings" />
    </nav>
  )
})

interface RailButtonProps {
  readonly label: string
  readonly icon: IconName
  readonly view: 'contexts' | 'settings'
  readonly current: Address
}

function RailButton({ label, icon, view, current }: RailButtonProps) {
  const isCurrent = getTabIdentity(current) === view
  return (
    <Tooltip text={label}>
      <button
        type="button"
        className={`${styles.tile} ${isCurrent ? styles.current : ''}`}
        aria-label={label}
        aria-current={isCurrent ? 'page' : undefined}
        onClick={() => navigate(urlFor[view]())}
      >
        <Icon name={icon} />
      </button>
    </Tooltip>
  )
}

interface TileProps {
  readonly item: RailItem
  readonly index: number
  readonly items: readonly RailItem[]
  readonly isCurrent: boolean
}

/** A custom MIME type, so that only context tiles can be dropped. */
const dragType = 'application/x-gatehouse-context'

function Tile({ item, index, items, isCurrent }: TileProps) {
  const { context, session, entry } = item
  const name = entry?.label ?? context
  const fullName = entry === null || entry.name === entry.shortName ? '' : entry.name
  const [menuPosition, setMenuPosition] = useState<{ readonly x: number; readonly y: number } | null>(null)
  const { label, badge } = getTileStatus(session, entry)
  const problems = useProblemBadge(context)
  const move = (to: number) => {
    const count = items.length
    if (to < 0 || to >= count) return
    moveRailItem(getContextIds(items), context, to)
    announce(`Moved ${name} to position ${to + 1} of ${count}`)
  }
  const close = () => requestClose(context)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey && event.key === 'ArrowUp') move(index - 1)
    else if (event.altKey && event.key === 'ArrowDown') move(index + 1)
    else if (event.key === 'Delete') close()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  const { isDropTarget, dropProps } = useDropTarget(dragType, dragged => {
    if (dragged !== '') moveRailItem(getContextIds(items), dragged, index)
  })
  const shortcut = index < 9 ? keyLabel(`Mod ${index + 1}`) : ''
  return (
    <>
      <Tooltip
        text={joinParts(
          name,
          fullName,
          label,
          problems?.text ?? '',
          entry?.isReadOnly ? 'read-only' : '',
          shortcut,
        )}
      >
        <button
          type="button"
          className={getTileClass(session !== null, isCurrent, isDropTarget)}
          data-context-color={entry?.color ?? 0}
          aria-label={session?.phase === 'ready' && badge === null ? name : `${name}, ${label}`}
          aria-description={problems?.text}
          aria-current={isCurrent ? 'true' : undefined}
          draggable
          onClick={() => navigate(getContextUrl(context))}
          onAuxClick={event => event.button === 1 && close()}
          onContextMenu={event => {
            event.preventDefault()
            setMenuPosition(getMenuPosition(event.currentTarget))
          }}
          onKeyDown={onKeyDown}
          onDragStart={event => event.dataTransfer.setData(dragType, context)}
          {...dropProps}
        >
          {entry?.initials ?? '?'}
          <TileBadge connectionTone={badge} problems={problems} />
          {entry?.isReadOnly && (
            <span className={styles.lock}>
              <Icon name="lock" />
            </span>
          )}
        </button>
      </Tooltip>
      {menuPosition !== null && (
        <PopupMenu
          label={`Actions for context ${name}`}
          position={menuPosition}
          entries={getMenuEntries(item, index, items.length, move, close)}
          onClose={() => setMenuPosition(null)}
        />
      )}
    </>
  )
}

interface TileBadgeProps {
  readonly connectionTone: Tone | null
  readonly problems: { readonly tone: Tone; readonly count: number } | null
}

/** A connection problem replaces the problem count, which would be out of date. */
function TileBadge({ connectionTone, problems }: TileBadgeProps) {
  if (connectionTone !== null)
    return (
      <span className={styles.badge}>
        <StatusIcon tone={connectionTone} />
      </span>
    )
  if (problems === null) return null
  return (
    <span className={styles.problems} data-tone={problems.tone} aria-hidden="true">
      {problems.count}
    </span>
  )
}

const getContextIds = (items: readonly RailItem[]): readonly ContextId[] =>
  items.map(({ context }) => context)

function getTileClass(isOpen: boolean, isCurrent: boolean, isDropTarget: boolean): string {
  const classNames = [styles.tile, styles.context]
  if (!isOpen) classNames.push(styles.closed)
  if (isCurrent) classNames.push(styles.current)
  if (isDropTarget) classNames.push(styles.dropTarget)
  return classNames.join(' ')
}

/** Anchors the menu to the tile, because the Menu key provides no pointer position. */
function getMenuPosition(tile: HTMLElement): { readonly x: number; readonly y: number } {
  const { right, top } = tile.getBoundingClientRect()
  return { x: right + 4, y: top }
}

function getMenuEntries(
  { context, session }: RailItem,
  index: number,
  count: number,
  move: (to: number) => void,
  close: () => void,
): readonly MenuEntry[] {
  const retry: MenuEntry = {
    id: 'retry',
    label: 'Reconnect',
    run: () => callContextMethod('contexts.retry', context),
  }
  return [
    { id: 'navigate', label: 'Switch to context', run: () => navigate(getContextUrl(context)) },
    ...(session === null ? [] : [retry]),
    { id: 'up', label: 'Move up', keys: 'Alt ↑', isDisabled: index === 0, run: () => move(index - 1) },
    {
      id: 'down',
      label: 'Move down',
      keys: 'Alt ↓',
      isDisabled: index === count - 1,
      run: () => move(index + 1),
    },
    {
      id: 'close',
      label: session === null ? 'Remove from switcher' : 'Close context',
      keys: 'Delete',
      run: close,
    },
  ]
}
