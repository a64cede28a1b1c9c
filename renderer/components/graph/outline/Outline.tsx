import { useVirtualizer } from '@tanstack/react-virtual'
import { type KeyboardEvent, type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react'
import { Icon } from '#renderer/components/ui/index.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getRowForStepKey } from '#renderer/platform/keys/rowKeys.ts'
import { useRowHeight } from '#renderer/platform/live/index.ts'
import { type GraphProps, headerLabel, nodeLabel } from '../model.ts'
import { handleSelectionKey } from '../navigation.ts'
import { Status } from '../Status.tsx'
import styles from './Outline.module.css'
import { buildOutlineRows, type OutlineRow } from './rows.ts'

/** The graph as a tree view. Only the visible rows are rendered. */
export function Outline(props: GraphProps): ReactNode {
  const { groups, selected, onSelect } = props
  const activeRowId = useId()
  const scroller = useRef<HTMLDivElement>(null)
  const [collapsedIds, setCollapsedIds] = useState<ReadonlySet<string>>(new Set())
  const rows = useMemo(() => buildOutlineRows(groups, collapsedIds), [groups, collapsedIds])
  const activeIndex = rows.findIndex(row => row.id === selected)
  const rowHeight = useRowHeight()
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeight,
    overscan: 10,
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: an update that moves the selected row must not scroll
  useEffect(() => {
    if (activeIndex >= 0) virtualizer.scrollToIndex(activeIndex)
  }, [virtualizer, selected])
  const onToggle = (target: string) => {
    if (rows.find(row => row.id === target)?.isLocalToggle)
      setCollapsedIds(collapsedIds.symmetricDifference(new Set([target])))
    else props.onToggle?.(target)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const command = getKeyCommand(event)
    const row = rows[activeIndex]
    const movesToChild = command === 'ArrowRight' && row?.isExpanded === true
    const nextIndex = getRowForStepKey(movesToChild ? 'ArrowDown' : command, activeIndex, rows.length)
    if (nextIndex !== null) onSelect(rows[nextIndex]?.id ?? null)
    else if (command === 'ArrowRight' && row?.isExpanded === false) onToggle(row.id)
    else if (command === 'ArrowLeft' && row?.isExpanded === true) onToggle(row.id)
    else if (command === 'ArrowLeft' && row !== undefined) onSelect(row.parent ?? row.id)
    else if (!handleSelectionKey(event, { ...props, onToggle })) return
    event.preventDefault()
  }
  const items = virtualizer.getVirtualItems()
  return (
    <div
      ref={scroller}
      className={styles.scroller}
      role="tree"
      aria-label={props.label}
      tabIndex={0}
      aria-activedescendant={items.some(({ index }) => index === activeIndex) ? activeRowId : undefined}
      onKeyDown={onKeyDown}
      onContextMenu={event => event.preventDefault()}
    >
      <div className="relative" role="presentation" style={{ height: virtualizer.getTotalSize() }}>
        {items.map(({ index, start }) => {
          const row = rows[index]
          const rowProps = {
            top: start,
            height: rowHeight,
            activeId: index === activeIndex ? activeRowId : undefined,
          }
          return row && <Row key={row.id} row={row} {...rowProps} actions={{ ...props, onToggle }} />
        })}
      </div>
    </div>
  )
}

interface RowProps {
  readonly row: OutlineRow
  readonly top: number
  readonly height: number
  /** The element ID for `aria-activedescendant`. Only the selected row has it. */
  readonly activeId: string | undefined
  readonly actions: GraphProps
}

function Row({ row, top, height, activeId, actions }: RowProps): ReactNode {
  const { id, content, relation, isExpanded } = row
  const isNode = 'id' in content
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the tree handles the keyboard
    // biome-ignore lint/a11y/useFocusableInteractive: the tree uses aria-activedescendant
    <div
      id={activeId}
      role="treeitem"
      aria-label={isNode ? `${relation} ${nodeLabel(content)}`.trim() : headerLabel(content)}
      aria-level={row.level}
      aria-posinset={row.position}
      aria-setsize={row.siblingCount}
      aria-expanded={isExpanded}
      aria-selected={activeId !== undefined}
      className={styles.row}
      style={{ transform: `translateY(${top}px)`, height }}
      onClick={({ target }) => {
        actions.onSelect(id)
        const isChevron = target instanceof Element && target.closest('[data-toggle]') !== null
        if (isChevron && isExpanded !== undefined) actions.onToggle?.(id)
      }}
      onDoubleClick={({ target }) => {
        if (target instanceof Element && target.closest('[data-toggle]') === null) actions.onOpen(id)
      }}
      onContextMenu={({ clientX: x, clientY: y }) => {
        actions.onSelect(id)
        actions.onMenu?.(id, { x, y })
      }}
    >
      <span className={styles.indent} style={{ width: (row.level - 1) * 18 }} />
      <span className={styles.toggle} data-toggle>
        {isExpanded !== undefined && <Icon name={isExpanded ? 'chevronDown' : 'chevronRight'} />}
      </span>
      {isNode ? (
        <>
          {relation !== '' && <span className="tertiary-text">{relation}</span>}
          <content.icon className={styles.icon} aria-hidden="true" />
          <span className="secondary-text">{content.caption}</span>
          <span className={content.isHighlighted ? styles.highlighted : 'medium'}>{content.title}</span>
          <Status status={content.status} />
          {content.secondaryStatus !== undefined && <Status status={content.secondaryStatus} />}
          <span className="secondary-text">{content.summary}</span>
        </>
      ) : (
        <>
          <strong>{content.title}</strong>
          <span className="secondary-text">{content.caption}</span>
          <Status status={content.status} />
          <span className="secondary-text">{content.summary}</span>
        </>
      )}
    </div>
  )
}
