import { expect, it } from 'vitest'
import { shouldAcceptPaste } from './usePaste.ts'

it.each([
  ['spec: {}', true, true],
  ['  \n', true, false],
  ['spec: {}', false, false],
  ['apiVersion: v1\nkind: Pod\n', false, true],
  ['{\n  "apiVersion": "v1",\n  "kind": "Pod"\n}', false, true],
])('for pasted text %j and isEmpty=%s, returns %s', (text, isEmpty, expected) => {
  expect(shouldAcceptPaste(text, isEmpty)).toBe(expected)
})
