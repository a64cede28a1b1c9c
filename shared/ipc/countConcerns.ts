/** Kept out of the schema modules so that the renderer can import it without loading them. */

import type { Impact } from './impact.ts'

/** The effects that are not breaks, but that keep a verdict from saying that nothing breaks. */
export function countConcerns({ effects, notes }: Pick<Impact, 'effects' | 'notes'>): number {
  return (
    effects.filter(({ severity, section }) => severity !== 'info' || section === 'weakens').length +
    notes.filter(({ code }) => code !== 'restart' && code !== 'revert').length
  )
}
