import { expect, it } from 'vitest'
import { ObservedRevisions } from './revisions.ts'

// Each letter is the value of `caBundle` in one generation.
it.each([
  ['flags writers that keep reverting each other', 'ababab', 2],
  ['does not flag a single undo and redo', 'abab', 0],
  ['does not flag a series of distinct changes', 'abcdef', 0],
  ['ignores metadata-only generations', 'aaaaba', 0],
])('%s', (_title, values, flaggedCount) => {
  const revisions = new ObservedRevisions()
  for (const [generation, caBundle] of [...values].entries()) {
    const metadata = { name: 'hook', generation, resourceVersion: String(generation) }
    revisions.add(JSON.parse(JSON.stringify({ metadata, webhooks: [{ caBundle }] })), 0)
  }
  expect(revisions.list().filter(({ isFlapping }) => isFlapping)).toHaveLength(flaggedCount)
})

it('compares objects without a resourceVersion by content, ignoring field order', () => {
  const revisions = new ObservedRevisions()
  const typeMeta = { apiVersion: 'v1', kind: 'ComponentStatus' }
  const added = [
    { ...typeMeta, metadata: { name: 'scheduler' }, conditions: [] },
    { metadata: { name: 'scheduler' }, conditions: [], ...typeMeta },
    { ...typeMeta, metadata: { name: 'scheduler' }, conditions: [{ type: 'Healthy' }] },
  ].map(object => revisions.add(object, 0))
  expect(added).toEqual([true, false, true])
})
