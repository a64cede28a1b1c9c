import { expect, test } from 'vitest'
import { tally } from './labels.ts'

const labelled = (labels: unknown) => ({ metadata: { labels } })

test('sorts keys and values by frequency', () => {
  const items = [
    labelled({ app: 'web', tier: 'front' }),
    labelled({ app: 'web' }),
    labelled({ app: 'api', tier: 'back' }),
  ]
  expect(tally(items)).toEqual([
    { key: 'app', values: ['web', 'api'] },
    { key: 'tier', values: ['back', 'front'] },
  ])
})

test('ignores malformed items and is safe against prototype pollution', () => {
  const items = [null, 3, {}, labelled(null), labelled('x'), labelled({ a: 1, __proto__x: 'y' })]
  expect(tally([...items, JSON.parse('{"metadata":{"labels":{"__proto__":"evil"}}}')])).toEqual([
    { key: '__proto__', values: ['evil'] },
    { key: '__proto__x', values: ['y'] },
  ])
})

test('limits the number of keys and values', () => {
  const many = Array.from({ length: 500 }, (_, index) => labelled({ [`key-${index}`]: 'x', id: `${index}` }))
  const terms = tally(many)
  expect(terms).toHaveLength(100)
  expect(terms[0]?.values).toHaveLength(60)
})
