import { type KeyboardEvent, type MouseEvent, memo, useEffect, useRef, useState } from 'react'
import {
  announce,
  DropdownButton,
  Icon,
  Menu,
  type MenuEntry,
  PopupMenu,
} from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useDiscovery, useStream } from '#renderer/platform/live/index.ts'
import { navigate, parseAddress } from '#renderer/routing/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './TabBar.module.css'
import { closeTabAt, closeTabsBeside, keepTabOpen, moveTabTo, reopenClosedTab, useTabs } from './tabStore.ts'
import { tabIdentity } from './tabs.ts'
import { useDropTarget } from './useDropTarget.ts'
import { type TabTitle, viewOf } from './viewRegistry.ts'

/** A context's tabs. Middle-click closes a tab. Drag or Alt+Shift+Arrow moves it. */
export const TabBar = memo(function TabBar({ context }: ContextProps) {
  const { addresses, active: activeIndex, preview: previewIndex } = useTabs(context)
  const getTitle = useTabTitles(context)
  const listRef = useRef<HTMLElement>(null)
  const hasTabs = addresses.length > 0
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll the active tab into view when it changes
  useEffect(() => {
    const bar = listRef.current
    if (bar === null) return
    // Scroll the parent element so that the close button is visible too.
    const revealActiveTab = () =>
      bar
        .querySelector('[aria-current]')
        ?.parentElement?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    revealActiveTab()
    const observer = new ResizeObserver(revealActiveTab)
    // Tabs grow when their titles load.
    for (const element of [bar, ...bar.children]) observer.observe(element)
    return () => observer.disconnect()
  }, [activeIndex, context, hasTabs, addresses[activeIndex]])
  if (!hasTabs) return null
  return (
    <div className={styles.bar}>
      <nav className="tab-list" aria-label="Tabs" ref={listRef}>
        {addresses.map((address, index) => (
          <Tab
            key={tabIdentity(address)}
            context={context}
            address={address}
            index={index}
            count={addresses.length}
            isActive={index === activeIndex}
            isPreview={index === previewIndex}
            title={getTitle(address)}
          />
        ))}
      </nav>
      <AllTabsMenu context={context} addresses={addresses} activeIndex={activeIndex} getTitle={getTitle} />
    </div>
  )
})

interface TabProps extends ContextProps {
  readonly address: string
  readonly index: number
  readonly count: number
  readonly isActive: boolean
  readonly isPreview: boolean
  readonly title: TabTitle
}

/** The drag data is the tab's index. */
const dragType = 'application/x-gatehouse-tab'

function Tab({ context, address, index, count, isActive, isPreview, title: { title, detail } }: TabProps) {
  const [menuPosition, setMenuPosition] = useState<{ readonly x: number; readonly y: number } | null>(null)
  const linkRef = useRef<HTMLAnchorElement>(null)
  const move = (to: number) => {
    if (to < 0 || to >= count) return
    moveTabTo(context, index, to)
    announce(`Moved ${title} to position ${to + 1} of ${count}`)
    // Some browsers blur an element when it moves.
    requestAnimationFrame(() => linkRef.current?.focus())
  }
  const close = () => closeTabAt(context, index)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.altKey && event.shiftKey && event.key === 'ArrowLeft') move(index - 1)
    else if (event.altKey && event.shiftKey && event.key === 'ArrowRight') move(index + 1)
    else if (event.key === 'Delete') close()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  const { isDropTarget, dropProps } = useDropTarget(dragType, from => {
    if (/^\d+$/.test(from)) moveTabTo(context, Number(from), index)
  })
  const onContextMenu = (event: MouseEvent) => {
    event.preventDefault()
    const { left, bottom } = event.currentTarget.getBoundingClientRect()
    setMenuPosition({ x: left, y: bottom })
  }
  return (
    <div
      className={`${styles.tab} ${isActive ? styles.active : ''} ${isDropTarget ? styles.dropTarget : ''}`}
      {...dropProps}
    >
      <a
        ref={linkRef}
        className={styles.link}
        href={address}
        title={[title, detail, isPreview && 'Preview: double-click to keep open'].filter(Boolean).join(' · ')}
        data-preview={isPreview ? '' : undefined}
        aria-current={isActive ? 'page' : undefined}
        draggable
        onClick={event => {
          event.preventDefault()
          navigate(address)
        }}
        onAuxClick={onMiddleClick(close)}
        onDoubleClick={() => keepTabOpen(context, index)}
        onContextMenu={onContextMenu}
        onKeyDown={onKeyDown}
        onDragStart={event => event.dataTransfer.setData(dragType, String(index))}
      >
        <span className={styles.title}>{title}</span>
        {detail !== '' && <span className={styles.detail}>{detail}</span>}
      </a>
      <button type="button" className={styles.close} aria-label={`Close ${title}`} onClick={close}>
        <Icon name="close" />
      </button>
      {menuPosition !== null && (
        <PopupMenu
          label={`Actions for tab ${title}`}
          position={menuPosition}
          entries={getTabMenuEntries({ context, index, count, isPreview }, move)}
          onClose={() => setMenuPosition(null)}
        />
      )}
    </div>
  )
}

function onMiddleClick(run: () => void): (event: MouseEvent) => void {
  return event => {
    if (event.button !== 1) return
    event.preventDefault()
    run()
  }
}

function getTabMenuEntries(
  { context, index, count, isPreview }: Pick<TabProps, 'context' | 'index' | 'count' | 'isPreview'>,
  move: (to: number) => void,
): readonly MenuEntry[] {
  return [
    { id: 'keep', label: 'Keep open', isDisabled: !isPreview, run: () => keepTabOpen(context, index) },
    { id: 'close', label: 'Close', keys: 'Delete', run: () => closeTabAt(context, index) },
    {
      id: 'others',
      label: 'Close other tabs',
      isDisabled: count === 1,
      run: () => closeTabsBeside(context, index, 'others'),
    },
    {
      id: 'right',
      label: 'Close tabs to the right',
      isDisabled: index === count - 1,
      run: () => closeTabsBeside(context, index, 'right'),
    },
    { id: 'left', label: 'Move left', isDisabled: index === 0, run: () => move(index - 1) },
    {
      id: 'moveRight',
      label: 'Move right',
      isDisabled: index === count - 1,
      run: () => move(index + 1),
    },
    {
      id: 'reopen',
      label: 'Reopen closed tab',
      keys: 'Alt Shift T',
      run: () => reopenClosedTab(context),
    },
  ]
}

interface AllTabsMenuProps extends ContextProps {
  readonly addresses: readonly string[]
  readonly activeIndex: number
  readonly getTitle: (address: string) => TabTitle
}

/** Lists all tabs in a menu, including those that overflow the bar. */
function AllTabsMenu({ context, addresses, activeIndex, getTitle }: AllTabsMenuProps) {
  const entries: readonly MenuEntry[] = addresses.map((address, index) => {
    const { title, detail } = getTitle(address)
    return {
      id: tabIdentity(address),
      label: detail === '' ? title : `${title} · ${detail}`,
      icon: <span className={styles.mark}>{index === activeIndex && <Icon name="check" />}</span>,
      run: () => navigate(address),
    }
  })
  return (
    <div className={styles.menu}>
      <Menu
        label="All tabs"
        trigger={
          <DropdownButton variant="quiet" label={`All tabs: ${addresses.length}`}>
            <span className="caption-text tabular">{addresses.length}</span>
          </DropdownButton>
        }
        entries={[
          ...entries,
          {
            id: 'close others',
            label: 'Close other tabs',
            isDisabled: addresses.length < 2,
            icon: <span className={styles.mark} />,
            run: () => closeTabsBeside(context, activeIndex, 'others'),
          },
          {
            id: 'reopen closed',
            label: 'Reopen closed tab',
            icon: <span className={styles.mark} />,
            run: () => reopenClosedTab(context),
          },
        ]}
      />
    </div>
  )
}

/** Returns a function that gives the tab title for an address. */
function useTabTitles(context: ContextId): (address: string) => TabTitle {
  const kinds = useDiscovery(context)?.resources ?? []
  const drafts = useStream('writes.drafts', {}).value ?? []
  return text => {
    const address = parseAddress(text)
    const view = address && viewOf(address)
    if (!address || !view) return { title: text, detail: '' }
    return { title: view.title, detail: '', ...view.tabTitle?.(address, { kinds, drafts }) }
  }
}
