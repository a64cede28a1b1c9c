import type { Extension } from '@codemirror/state'
import { Decoration, EditorView } from '@codemirror/view'
import type { EditorSettings } from '#shared/ipc/index.ts'
import { viewportDecorations } from './viewportDecorations.ts'

export function createAppearance({ wraps: wrapLines, fontSize, indentGuides }: EditorSettings): Extension {
  return [
    // Use rem so that the size scales with the browser's zoom and font size.
    EditorView.theme({ '&.cm-editor': { fontSize: `${fontSize / 16}rem` } }),
    wrapLines ? EditorView.lineWrapping : [],
    indentGuides ? [guidePlugin, guideTheme] : [],
  ]
}

const maxGuideLevels = 16

/** Returns a line's indentation depth, at two spaces per level. */
export function getIndentLevel(text: string): number {
  const spaces = text.length - text.trimStart().length
  return spaces === text.length ? 0 : Math.min(maxGuideLevels, Math.floor(spaces / 2))
}

// The CSP forbids inline styles, so each depth has its own class.
const guideDecorations = Array.from({ length: maxGuideLevels + 1 }, (_, levels) =>
  Decoration.line({ class: `guides guides${levels}` }),
)

const guideTheme = EditorView.theme({
  '.guides': {
    backgroundImage: 'repeating-linear-gradient(to right, var(--line) 0 1px, transparent 1px 2ch)',
    backgroundRepeat: 'no-repeat',
    backgroundOrigin: 'content-box',
  },
  ...Object.fromEntries(
    guideDecorations.map((_, levels) => [`.guides${levels}`, { backgroundSize: `${levels * 2}ch 100%` }]),
  ),
})

const guidePlugin = viewportDecorations(({ text, from }) => {
  const level = getIndentLevel(text)
  return level > 0 ? guideDecorations[level]?.range(from) : undefined
})

export const completionStyles = {
  '.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-mono)', maxHeight: '16em' },
  '.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px', lineHeight: '1.4' },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    backgroundColor: 'var(--accent-wash)',
    color: 'var(--text-1)',
  },
  '.cm-completionDetail': { color: 'var(--text-2)', fontStyle: 'normal', marginLeft: '1.5ch' },
  '.cm-completionMatchedText': { textDecoration: 'none', color: 'var(--accent)' },
}
