import type { Extension, Line, Range } from '@codemirror/state'
import {
  Decoration,
  type DecorationSet,
  type EditorView,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view'

/** Decorates each visible line, and again when the document or the viewport changes. */
export function viewportDecorations(decorate: (line: Line) => Range<Decoration> | undefined): Extension {
  const build = (view: EditorView): DecorationSet => {
    const ranges: Range<Decoration>[] = []
    for (const { from, to } of view.visibleRanges) {
      for (let position = from; position <= to; ) {
        const line = view.state.doc.lineAt(position)
        const range = decorate(line)
        if (range !== undefined) ranges.push(range)
        position = line.to + 1
      }
    }
    return Decoration.set(ranges)
  }
  return ViewPlugin.fromClass(
    class {
      decorations: DecorationSet

      constructor(view: EditorView) {
        this.decorations = build(view)
      }

      update(update: ViewUpdate): void {
        if (update.docChanged || update.viewportChanged) this.decorations = build(update.view)
      }
    },
    { decorations: plugin => plugin.decorations },
  )
}
