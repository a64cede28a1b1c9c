import { useVirtualizer } from '@tanstack/react-virtual'
import { type KeyboardEvent, useEffect, useId, useRef } from 'react'
import styles from './KeyList.module.css'

export interface KeyListItem {
  readonly key: string
  /** Secondary text after the name, such as the size. */
  readonly detail: string
  /** The key is marked for removal. */
  readonly isRemoved?: boolean
}

export interface KeyListProps {
  readonly keys: readonly KeyListItem[]
  readonly selectedKey: string | null
  readonly onSelect: (key: string, input: 'keyboard' | 'pointer') => void
  /** In pixels. */
  readonly rowHeight: number
  /** Must set the list's height and position. */
  readonly className: string | undefined
}

/** A virtualized list of ConfigMap or Secret keys, with arrow-key selection. */
export function KeyList({ keys, selectedKey, onSelect, rowHeight, className = '' }: KeyListProps) {
  const id = useId()
  const scroller = useRef<HTMLDivElement>(null)
  const index = keys.findIndex(({ key }) => key === selectedKey)
  const virtualizer = useVirtualizer({
    count: keys.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    overscan: 6,
  })
  useEffect(() => {
    if (index >= 0) virtualizer.scrollToIndex(index)
  }, [virtualizer, index])
  const onKeyDown = (event: KeyboardEvent) => {
    const next = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: keys.length - 1 }[event.key]
    const entry = next === undefined ? undefined : keys[next]
    if (entry === undefined) return
    event.preventDefault()
    onSelect(entry.key, 'keyboard')
  }
  return (
    <div
      ref={scroller}
      className={`${styles.keys} ${className}`}
      role="listbox"
      aria-label="Keys"
      tabIndex={0}
      aria-activedescendant={index < 0 ? undefined : `${id}${index}`}
      onKeyDown={onKeyDown}
    >
      <div style={{ height: virtualizer.getTotalSize() }} className="relative" role="presentation">
        {virtualizer.getVirtualItems().map(item => {
          const entry = keys[item.index]
          if (entry === undefined) return null
          return (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the parent listbox handles the keyboard
            // biome-ignore lint/a11y/useFocusableInteractive: the listbox uses aria-activedescendant
            <div
              key={entry.key}
              id={`${id}${item.index}`}
              role="option"
              aria-selected={entry.key === selectedKey}
              aria-setsize={keys.length}
              aria-posinset={item.index + 1}
              className={styles.line}
              style={{ transform: `translateY(${item.start}px)`, height: rowHeight }}
              onClick={() => onSelect(entry.key, 'pointer')}
            >
              <span className={`truncated mono grow ${entry.isRemoved === true ? styles.removed : ''}`}>
                {entry.key === '' ? '(empty key)' : entry.key}
              </span>
              <span className="secondary-text">{entry.detail}</span>
            </div>
          )
        })}
      </div>
    </div>
  )
}
