import { type EditorState, MapMode, RangeSet, RangeValue, StateEffect, StateField } from '@codemirror/state'

/** Marks a line ending that differs from the document's default. */
class LineEndingMarker extends RangeValue {
  override startSide = 1
  override endSide = 1
  override point = true
  override mapMode = MapMode.TrackDel
}

const marker = new LineEndingMarker()

export const setMixedEndings = StateEffect.define<readonly number[]>()

/** Tracks non-default line endings through edits, and drops them when their lines are deleted. */
export const mixedEndingsField = StateField.define<RangeSet<LineEndingMarker>>({
  create: () => RangeSet.empty,
  update: (endings, { effects, changes, docChanged }) => {
    for (const effect of effects)
      if (effect.is(setMixedEndings)) return RangeSet.of(effect.value.map(offset => marker.range(offset)))
    return docChanged ? endings.map(changes) : endings
  },
})

export function getMixedEndings(state: EditorState): ReadonlySet<number> {
  const offsets = new Set<number>()
  for (const cursor = state.field(mixedEndingsField).iter(); cursor.value !== null; cursor.next())
    if (state.doc.lineAt(cursor.from).to === cursor.from) offsets.add(cursor.from)
  return offsets
}
