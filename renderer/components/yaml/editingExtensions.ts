import { history } from '@codemirror/commands'
import { foldGutter, indentOnInput } from '@codemirror/language'
import { search } from '@codemirror/search'
import type { Extension } from '@codemirror/state'
import { drawSelection, highlightActiveLine, highlightActiveLineGutter, lineNumbers } from '@codemirror/view'

/** Extensions shared by all editable YAML editors. */
export const editingExtensions: Extension = [
  lineNumbers(),
  foldGutter({ openText: '▾', closedText: '▸' }),
  history(),
  indentOnInput(),
  drawSelection(),
  highlightActiveLine(),
  highlightActiveLineGutter(),
  search({ top: true }),
]
