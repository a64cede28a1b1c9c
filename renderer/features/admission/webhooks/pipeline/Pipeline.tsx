import { type KeyboardEvent, type ReactNode, type Ref, useRef, useState } from 'react'
import { useSize } from '#renderer/components/ui/index.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getRowForStepKey } from '#renderer/platform/keys/rowKeys.ts'
import { fitCards, itemHeights, type StageItem } from './fitCards.ts'
import styles from './Pipeline.module.css'
import { PipelineCard } from './PipelineCard.tsx'
import type { Card, Stage } from './types.ts'

interface PipelineProps {
  readonly stages: readonly Stage[]
  /** The ID of the selected card. */
  readonly selectedId: string | null
  readonly onSelect: (webhookId: string) => void
  /** Receives the whole picture, for export. */
  readonly ref: Ref<HTMLDivElement>
}

/** The heading of a stage and the padding. Must match Pipeline.module.css. */
const frameHeight = 44

/** The stages that a request passes, from left to right. The arrow keys move between the cards. */
export function Pipeline({ stages, selectedId, onSelect, ref }: PipelineProps): ReactNode {
  const scroller = useRef<HTMLElement>(null)
  const { height } = useSize(scroller)
  return (
    <section ref={scroller} className={styles.scroller} aria-label="Admission pipeline" onKeyDown={moveFocus}>
      <div ref={ref} className={styles.stages}>
        {stages.map(stage => (
          <StageColumn key={stage.title} {...{ stage, selectedId, onSelect }} height={height - frameHeight} />
        ))}
        <span className={styles.heading}>Stored</span>
      </div>
    </section>
  )
}

interface StageColumnProps extends Pick<PipelineProps, 'selectedId' | 'onSelect'> {
  readonly stage: Stage
  readonly height: number
}

function StageColumn({ stage, height, selectedId, onSelect }: StageColumnProps): ReactNode {
  const { title, order, cards, footer } = stage
  const [isUnfolded, setIsUnfolded] = useState(false)
  const fitted = fitCards(cards, height - (footer === '' ? 0 : itemHeights.fold), selectedId)
  const hasFold = fitted.some(({ type }) => type === 'fold')
  const items =
    isUnfolded && hasFold
      ? fitted.flatMap((item): StageItem[] =>
          item.type === 'fold' ? item.cards.map(card => ({ type: 'compact', card })) : [item],
        )
      : fitted
  const toggle = (button: HTMLElement): void => {
    // The button is about to be removed, and the arrow keys need the focus to stay in the stage.
    button.closest('ol')?.focus({ preventScroll: true })
    setIsUnfolded(!isUnfolded)
  }
  return (
    <div className="stack">
      <h2 className={styles.heading}>
        <span className="truncated">
          {title} {order && <span className={styles.order}>{order}</span>}
        </span>
      </h2>
      <ol className={styles.cards} aria-label={title} tabIndex={-1}>
        {items.map(item =>
          item.type === 'fold' ? (
            <li key={`fold ${item.cards[0]?.id}`}>
              <button
                type="button"
                className={styles.fold}
                aria-expanded={false}
                onClick={event => toggle(event.currentTarget)}
              >
                <span className="truncated">{describeFold(item.cards, items.length === 1)}</span>
              </button>
            </li>
          ) : (
            <li key={item.card.id}>
              <PipelineCard
                card={item.card}
                isCompact={item.type === 'compact'}
                isSelected={item.card.id === selectedId}
                onSelect={onSelect}
              />
            </li>
          ),
        )}
        {isUnfolded && hasFold && (
          <li>
            <button
              type="button"
              className={styles.fold}
              aria-expanded
              onClick={event => toggle(event.currentTarget)}
            >
              Show fewer
            </button>
          </li>
        )}
        {(footer !== '' || cards.length === 0) && (
          <li className={styles.fold}>
            <span className="truncated">{footer || 'None'}</span>
          </li>
        )}
      </ol>
    </div>
  )
}

function describeFold(cards: readonly Card[], isAll: boolean): string {
  const names = cards
    .slice(0, 6)
    .map(({ title }) => title)
    .join(', ')
  const first = cards[0]?.position
  return first === undefined
    ? `${cards.length} ${isAll ? 'total' : 'more'}: ${names}`
    : `${first}–${cards.at(-1)?.position} ${names}`
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const columns = [...event.currentTarget.querySelectorAll('ol')]
    .map(list => ({ list, controls: [...list.querySelectorAll<HTMLElement>('a, button')] }))
    .filter(({ controls }) => controls.length > 0)
  const focused = event.target as HTMLElement
  const columnIndex = columns.findIndex(({ list }) => list.contains(focused))
  const controls = columns[columnIndex]?.controls ?? []
  const row = controls.indexOf(focused)
  const command = getKeyCommand(event)
  const step = Number(command === 'ArrowRight') - Number(command === 'ArrowLeft')
  const neighbors = columns[columnIndex + step]?.controls ?? []
  const next =
    step === 0
      ? controls[getRowForStepKey(command, row, controls.length) ?? -1]
      : (neighbors[Math.max(0, row)] ?? neighbors.at(-1))
  if (next === undefined) return
  event.preventDefault()
  event.stopPropagation()
  next.focus()
  // A webhook's details follow the focus, as they do in the table.
  if (next.hasAttribute('aria-pressed')) next.click()
}
