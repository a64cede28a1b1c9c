import { expect, it } from 'vitest'
import { findRetiredWords } from './retiredWords.ts'

// The lint rule rejects identifiers with words that the project has replaced by standard terms.
it.each([
  ['if (steps > mostSteps) return', 'mostSteps: use max'],
  ['  readonly delayMillis: number', 'delayMillis: use ms'],
  ['export interface Wish {', 'Wish: use options or request'],
  ['const wishes = []', 'wishes: use options or request'],
  ['rulesInWords(rules)', 'rulesInWords: use format or describe'],
  ['func openDumps() {', 'openDumps: use snapshot'],
])('reports the retired word in %j', (line, message) => {
  expect(findRetiredWords(line)).toEqual([message])
})

it.each([
  '// Keeps the most recent lines.',
  'const placeholder = replaceAll(toMilliseconds(age), roundToMilli(cpu))',
  'if (canEditInPlace) atLeast(1)',
  'settings.protectedContexts',
])('finds no retired word in %j', line => {
  expect(findRetiredWords(line)).toEqual([])
})
