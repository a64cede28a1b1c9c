import { expect, test } from 'vitest'
import { rankLabels } from './labels.ts'

const withLabels = (labels: unknown) => ({ metadata: { labels } })

test('sorts keys and values by frequency', () => {
  const items = [
    withLabels({ app: 'web', tier: 'front' }),
    withLabels({ app: 'web' }),
    withLabels({ app: 'api', tier: 'back' }),
  ]
  expect(rankLabels(items)).toEqual([
    { key: 'app', values: ['web', 'api'] },
    { key: 'tier', values: ['back', 'front'] },
  ])
})

test('ignores malformed items and is safe against prototype pollution', () => {
  const items = [null, 3, {}, withLabels(null), withLabels('x'), withLabels({ a: 1, __proto__x: 'y' })]
  expect(rankLabels([...items, JSON.parse('{"metadata":{"labels":{"__proto__":"evil"}}}')])).toEqual([
    { key: '__proto__', values: ['evil'] },
    { key: '__proto__x', values: ['y'] },
  ])
})

test('limits the number of keys and values', () => {
  const items = Array.from({ length: 500 }, (_, index) =>
    withLabels({ [`key-${index}`]: 'x', id: `${index}` }),
  )
  const rankedLabels = rankLabels(items)
  expect(rankedLabels).toHaveLength(100)
  expect(rankedLabels[0]?.values).toHaveLength(60)
})
