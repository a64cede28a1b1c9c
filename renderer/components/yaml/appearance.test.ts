import { expect, it } from 'vitest'
import { getIndentLevel } from './appearance.ts'

it.each([
  ['spec:', 0],
  ['  replicas: 3', 1],
  ['    - name: a', 2],
  ['      ', 0],
  ['   name: a', 1],
  [`${' '.repeat(200)}x`, 16],
])('%j has indent level %i', (text, levels) => expect(getIndentLevel(text)).toBe(levels))
