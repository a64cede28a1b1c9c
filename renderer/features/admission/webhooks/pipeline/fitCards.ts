/** Shrinks and folds a stage's cards until they fit, so that failures are visible without scrolling. */
import type { Card } from './types.ts'

export type StageItem =
  | { readonly type: 'full' | 'compact'; readonly card: Card }
  | { readonly type: 'fold'; readonly cards: readonly Card[] }

type Form = 'full' | 'compact' | 'folded'

/** In pixels, with the gap. Must match Pipeline.module.css. */
export const itemHeights = { full: 68, compact: 32, fold: 32 } as const

/** Each step applies to the last cards first. */
const steps: readonly (readonly [Card['weight'], Form])[] = [
  ['active', 'compact'],
  ['risk', 'compact'],
  ['quiet', 'folded'],
  ['active', 'folded'],
  ['risk', 'folded'],
  ['important', 'compact'],
]

/** More quiet cards than this fold even if there is room. */
const maxQuietCards = 4

export function fitCards(
  cards: readonly Card[],
  height: number,
  selectedId: string | null,
): readonly StageItem[] {
  const weights = cards.map(({ id, weight }) => (id === selectedId ? 'important' : weight))
  const quietForm = weights.filter(weight => weight === 'quiet').length > maxQuietCards ? 'folded' : 'compact'
  const forms = weights.map((weight): Form => (weight === 'quiet' ? quietForm : 'full'))
  // A selected card keeps its size, so that nothing moves under the pointer.
  for (const [index, card] of cards.entries())
    if (card.id === selectedId && card.weight === 'quiet') forms[index] = 'compact'
  const fits = (): boolean =>
    toItems(cards, forms).reduce((sum, { type }) => sum + itemHeights[type], 0) <= height
  for (const [weight, form] of steps)
    for (let index = cards.length - 1; index >= 0 && !fits(); index--) {
      const current = form === 'compact' ? cards[index]?.weight : weights[index]
      if (current === weight) forms[index] = form
    }
  return toItems(cards, forms)
}

function toItems(cards: readonly Card[], forms: readonly Form[]): readonly StageItem[] {
  const items: StageItem[] = []
  let run: Card[] = []
  const endRun = (): void => {
    if (run.length > 0)
      items.push(
        run.length === 1 && run[0] ? { type: 'compact', card: run[0] } : { type: 'fold', cards: run },
      )
    run = []
  }
  for (const [index, card] of cards.entries()) {
    const form = forms[index] ?? 'full'
    if (form === 'folded') run.push(card)
    else {
      endRun()
      items.push({ type: form, card })
    }
  }
  endRun()
  return items
}
