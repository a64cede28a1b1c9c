import { type DragEvent, type KeyboardEvent, memo, useEffect, useRef, useState } from 'react'
import { requestClose } from '#renderer/components/panels/closing.ts'
import { useProblemBadge } from '#renderer/components/problems/badge.ts'
import {
  announce,
  Icon,
  keyLabel,
  type Meaning,
  MeaningMark,
  type MenuEntry,
  PointMenu,
  Tooltip,
} from '#renderer/components/ui/index.ts'
import { type Address, addressOf, navigate } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { ask } from './actions.ts'
import styles from './ContextRail.module.css'
import { moveOnRail, type RailPlace, useRail } from './rail.ts'
import { tileWords } from './railWords.ts'
import { addressOfContext } from './tabStore.ts'
import { joinParts } from './tabTitles.ts'

/** Open contexts as tiles, with home above and settings below. */
export const ContextRail = memo(function ContextRail({ current }: { readonly current: Address }) {
  const places = useRail()
  const tiles = useRef<HTMLUListElement>(null)
  const context = 'context' in current ? current.context : null
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll the active context into view when it changes
  useEffect(() => {
    tiles.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' })
  }, [context, places.length])
  return (
    <nav className={styles.rail} aria-label="Contexts">
      <RailButton
        label="All contexts"
        isCurrent={current.view === 'contexts'}
        onPress={() => navigate(addressOf.contexts())}
        icon="home"
      />
      <div className={styles.line} />
      <ul className={styles.tiles} ref={tiles}>
        {places.map((place, index) => (
          <li key={place.context}>
            <Tile place={place} index={index} places={places} isCurrent={context === place.context} />
          </li>
        ))}
      </ul>
      <RailButton
        label="Settings"
        isCurrent={current.view === 'settings'}
        onPress={() => navigate(addressOf.settings())}
        icon="settings"
      />
    </nav>
  )
})

interface RailButtonProps {
  readonly label: string
  readonly isCurrent: boolean
  readonly icon: 'home' | 'settings'
  readonly onPress: () => void
}

function RailButton({ label, isCurrent, icon, onPress }: RailButtonProps) {
  return (
    <Tooltip text={label}>
      <button
        type="button"
        className={`${styles.tile} ${isCurrent ? styles.current : ''}`}
        aria-label={label}
        aria-current={isCurrent ? 'page' : undefined}
        onClick={onPress}
      >
        <Icon name={icon} />
      </button>
    </Tooltip>
  )
}

interface TileProps {
  readonly place: RailPlace
  readonly index: number
  readonly places: readonly RailPlace[]
  readonly isCurrent: boolean
}

/** A custom MIME type, so that only context tiles can be dropped. */
const dragType = 'application/x-gatehouse-context'

function Tile({ place, index, places, isCurrent }: TileProps) {
  const { context, session, entry } = place
  const name = entry?.label ?? context
  const fullName = entry === null || entry.name === entry.shortName ? '' : entry.name
  const [menuAt, setMenuAt] = useState<{ readonly x: number; readonly y: number } | null>(null)
  const [isTarget, setIsTarget] = useState(false)
  const { state, badge } = tileWords(session, entry)
  const problems = useProblemBadge(context)
  const move = (to: number) => {
    const count = places.length
    if (to < 0 || to >= count) return
    moveOnRail(contextsOf(places), context, to)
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
  const onDrop = (event: DragEvent) => {
    event.preventDefault()
    setIsTarget(false)
    const dragged = event.dataTransfer.getData(dragType)
    if (dragged !== '') moveOnRail(contextsOf(places), dragged, index)
  }
  const hint = index < 9 ? keyLabel(`Mod ${index + 1}`) : ''
  return (
    <>
      <Tooltip
        text={joinParts(
          name,
          fullName,
          state,
          problems?.text ?? '',
          entry?.isProtected ? 'read-only' : '',
          hint,
        )}
      >
        <button
          type="button"
          className={tileClass(session !== null, isCurrent, isTarget)}
          data-context-colour={entry?.colour ?? 0}
          aria-label={session?.phase === 'ready' && badge === null ? name : `${name}, ${state}`}
          aria-description={problems?.text}
          aria-current={isCurrent ? 'true' : undefined}
          draggable
          onClick={() => navigate(addressOfContext(context))}
          onAuxClick={event => event.button === 1 && close()}
          onContextMenu={event => {
            event.preventDefault()
            setMenuAt(menuPlace(event.currentTarget))
          }}
          onKeyDown={onKeyDown}
          onDragStart={event => event.dataTransfer.setData(dragType, context)}
          onDragOver={event => {
            if (!event.dataTransfer.types.includes(dragType)) return
            event.preventDefault()
            setIsTarget(true)
          }}
          onDragLeave={() => setIsTarget(false)}
          onDrop={onDrop}
        >
          {entry?.initials ?? '?'}
          <TileBadge connection={badge} problems={problems} />
          {entry?.isProtected && (
            <span className={styles.lock}>
              <Icon name="lock" />
            </span>
          )}
        </button>
      </Tooltip>
      {menuAt !== null && (
        <PointMenu
          label={`Actions for context ${name}`}
          at={menuAt}
          entries={menuEntries(place, index, places.length, move, close)}
          onClose={() => setMenuAt(null)}
        />
      )}
    </>
  )
}

interface TileBadgeProps {
  readonly connection: Meaning | null
  readonly problems: { readonly meaning: Meaning; readonly count: number } | null
}

/** A connection problem replaces the problem count, which would be out of date. */
function TileBadge({ connection, problems }: TileBadgeProps) {
  if (connection !== null)
    return (
      <span className={styles.badge}>
        <MeaningMark meaning={connection} />
      </span>
    )
  if (problems === null) return null
  return (
    <span className={styles.problems} data-meaning={problems.meaning} aria-hidden="true">
      {problems.count}
    </span>
  )
}

const contextsOf = (places: readonly RailPlace[]): readonly ContextId[] =>
  places.map(({ context }) => context)

function tileClass(isOpen: boolean, isCurrent: boolean, isTarget: boolean): string {
  const parts = [styles.tile, styles.context]
  if (!isOpen) parts.push(styles.closed)
  if (isCurrent) parts.push(styles.current)
  if (isTarget) parts.push(styles.target)
  return parts.join(' ')
}

/** Anchors the menu to the tile, because the Menu key provides no pointer position. */
function menuPlace(tile: HTMLElement): { readonly x: number; readonly y: number } {
  const { right, top } = tile.getBoundingClientRect()
  return { x: right + 4, y: top }
}

function menuEntries(
  { context, session }: RailPlace,
  index: number,
  count: number,
  move: (to: number) => void,
  close: () => void,
): readonly MenuEntry[] {
  const retry: MenuEntry = {
    id: 'retry',
    label: 'Reconnect',
    run: () => ask('contexts.retry', context),
  }
  return [
    { id: 'go', label: 'Switch to context', run: () => navigate(addressOfContext(context)) },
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
