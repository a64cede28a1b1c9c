import { type EditorState, MapMode, RangeSet, RangeValue, StateEffect, StateField } from '@codemirror/state'

/** Marks a line ending that differs from the document's default. */
class OddEnd extends RangeValue {
  override startSide = 1
  override endSide = 1
  override point = true
  override mapMode = MapMode.TrackDel
}

const mark = new OddEnd()

export const setOddEnds = StateEffect.define<readonly number[]>()

/** Tracks these line endings through edits, and drops them when their lines are deleted. */
export const oddEnds = StateField.define<RangeSet<OddEnd>>({
  create: () => RangeSet.empty,
  update: (ends, { effects, changes, docChanged }) => {
    for (const effect of effects)
      if (effect.is(setOddEnds)) return RangeSet.of(effect.value.map(offset => mark.range(offset)))
    return docChanged ? ends.map(changes) : ends
  },
})

export function oddEndsOf(state: EditorState): ReadonlySet<number> {
  const found = new Set<number>()
  for (const cursor = state.field(oddEnds).iter(); cursor.value !== null; cursor.next())
    if (state.doc.lineAt(cursor.from).to === cursor.from) found.add(cursor.from)
  return found
}
