import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { EditorState, type Extension } from '@codemirror/state'
import { EditorView, highlightSpecialChars } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { pageNonce } from '#renderer/components/ui/index.ts'
import { hiddenCharPlaceholder, invisibleCharPattern } from '#shared/kube/index.ts'
import { theme } from './theme.ts'

/** Matches the search panel's labels to the app's wording and capitalization. */
const searchPhrases = EditorState.phrases.of({
  next: 'Next',
  previous: 'Previous',
  all: 'Select all',
  'match case': 'Match case',
  regexp: 'Regexp',
  'by word': 'Whole words',
  close: 'Close',
})

/** Renders invisible characters with the app's standard markers. Copying preserves the originals. */
const invisibleCharMarkers = highlightSpecialChars({
  addSpecialChars: invisibleCharPattern,
  render: codePoint => {
    const mark = document.createElement('span')
    mark.className = 'hiddenMark'
    mark.textContent = hiddenCharPlaceholder(codePoint)
    return mark
  },
})

const highlighting = HighlightStyle.define([
  { tag: tags.definition(tags.propertyName), color: 'var(--accent)' },
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: tags.string, color: 'var(--good)' },
  { tag: [tags.content, tags.number, tags.bool, tags.keyword], color: 'var(--text-1)' },
  { tag: [tags.separator, tags.punctuation, tags.meta, tags.comment], color: 'var(--text-2)' },
])

/** Extensions shared by all YAML editors and viewers. */
export const baseYamlExtensions: Extension = [
  EditorView.cspNonce.of(pageNonce()),
  invisibleCharMarkers,
  searchPhrases,
  yaml(),
  syntaxHighlighting(highlighting),
  theme,
]
