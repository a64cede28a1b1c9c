import { expect, it } from 'vitest'
import { shouldAcceptPaste } from './usePaste.ts'

it.each([
  ['accepts a YAML fragment if the editor is empty', 'spec: {}', true, true],
  ['ignores whitespace', '  \n', true, false],
  ['ignores a YAML fragment if the editor has content', 'spec: {}', false, false],
  ['accepts a YAML manifest if the editor has content', 'apiVersion: v1\nkind: Pod\n', false, true],
  [
    'accepts a JSON manifest if the editor has content',
    '{\n  "apiVersion": "v1",\n  "kind": "Pod"\n}',
    false,
    true,
  ],
])('%s', (_title, text, isEmpty, expected) => {
  expect(shouldAcceptPaste(text, isEmpty)).toBe(expected)
})
