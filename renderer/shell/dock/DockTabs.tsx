import { type KeyboardEvent, useEffect, useRef } from 'react'
import { Icon, StatusIcon } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import styles from './Dock.module.css'
import type { DockTitle } from './dockTitles.ts'

export interface DockTab extends DockTitle {
  readonly key: string
  readonly hasUnread: boolean
}

export interface DockTabsProps {
  readonly tabs: readonly DockTab[]
  readonly activeKey: string
  readonly onSelect: (key: string) => void
  readonly onClose: (key: string) => void
}

/** Follows the ARIA APG tabs pattern: arrow keys switch tabs and Delete closes one. */
export function DockTabs(props: DockTabsProps) {
  const { tabs, activeKey, onSelect, onClose } = props
  const listRef = useRef<HTMLDivElement>(null)
  const titlesKey = tabs.map(({ title, detail }) => `${title} ${detail}`).join()
  // biome-ignore lint/correctness/useExhaustiveDependencies: reveal the active tab when it or any title changes
  useEffect(() => {
    listRef.current
      ?.querySelector('[aria-selected=true]')
      ?.parentElement?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [activeKey, titlesKey])
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const index = tabs.findIndex(({ key }) => key === activeKey)
    const nextIndex = getNextIndex(event.key, index, tabs.length)
    if (event.key === 'Delete') onClose(activeKey)
    else if (nextIndex !== null) onSelect(tabs[nextIndex]?.key ?? activeKey)
    else return
    event.preventDefault()
    event.stopPropagation()
    requestAnimationFrame(() => listRef.current?.querySelector<HTMLElement>('[aria-selected=true]')?.focus())
  }
  return (
    <div className="tab-list" role="tablist" aria-label="Dock" ref={listRef} onKeyDown={onKeyDown}>
      {tabs.map(tab => (
        <Tab key={tab.key} {...props} tab={tab} isSelected={tab.key === activeKey} />
      ))}
    </div>
  )
}

/** Returns the tab index that an arrow, Home or End key selects. Null for other keys. */
function getNextIndex(key: string, index: number, count: number): number | null {
  if (key === 'ArrowRight') return (index + 1) % count
  if (key === 'ArrowLeft') return (index - 1 + count) % count
  if (key === 'Home') return 0
  return key === 'End' ? count - 1 : null
}

interface TabProps extends Pick<DockTabsProps, 'onSelect' | 'onClose'> {
  readonly tab: DockTab
  readonly isSelected: boolean
}

function Tab({ tab, isSelected, onSelect, onClose }: TabProps) {
  const contextEntry = useContextEntry(tab.context ?? '')
  const contextLabel = tab.context === null ? '' : (contextEntry?.label ?? tab.context)
  const label = [
    tab.title,
    tab.detail,
    contextLabel,
    tab.status?.label ?? '',
    tab.hasUnread ? 'new activity' : '',
  ]
    .filter(part => part !== '')
    .join(', ')
  return (
    <div
      className={`${styles.tab} ${isSelected ? styles.active : ''}`}
      role="presentation"
      data-context-color={tab.context === null ? undefined : (contextEntry?.color ?? 0)}
    >
      <button
        type="button"
        role="tab"
        id={tabId(tab.key)}
        className={styles.tabButton}
        aria-selected={isSelected}
        aria-controls={isSelected ? panelId(tab.key) : undefined}
        aria-label={label}
        aria-keyshortcuts="Delete"
        tabIndex={isSelected ? 0 : -1}
        title={label}
        onClick={() => onSelect(tab.key)}
        onAuxClick={event => {
          if (event.button === 1) onClose(tab.key)
        }}
      >
        <Icon name={tab.icon} />
        <span className="clipped shrinkable">{tab.title}</span>
        {tab.detail !== '' && <span className={styles.tabDetail}>{tab.detail}</span>}
        {contextLabel !== '' && (
          <span className={styles.tabContext} title={contextEntry?.name}>
            {contextLabel}
          </span>
        )}
        {tab.status !== undefined && <StatusIcon tone={tab.status.tone} />}
        {tab.hasUnread && <span className="activity-dot no-shrink" />}
      </button>
      <button
        type="button"
        className={styles.close}
        tabIndex={-1}
        // A tablist may contain only tabs. Keyboard users close tabs with Delete.
        aria-hidden="true"
        title={`Close ${tab.title}`}
        onClick={() => onClose(tab.key)}
      >
        <Icon name="close" />
      </button>
    </div>
  )
}

export function tabId(key: string): string {
  return `dock tab ${key}`.replaceAll(/\s/g, '-')
}

export function panelId(key: string): string {
  return `dock panel ${key}`.replaceAll(/\s/g, '-')
}
