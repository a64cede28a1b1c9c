import { expect, it } from 'vitest'
import { keptViews, type UsedView } from './keptViews.ts'

const view = (context: string, name: string, used: number): UsedView => ({
  identity: `${context} ${name}`,
  address: { view: 'policies', context },
  used,
})
const names = (views: readonly UsedView[]) => views.map(({ identity }) => identity)

it("keeps a context's 8 most recent views in order", () => {
  const views = Array.from({ length: 12 }, (_, index) => view('a', `${index}`, index))
  expect(names(keptViews(views))).toEqual(names(views.slice(4)))
})

it('also keeps the last view of each of 20 contexts', () => {
  const views = Array.from({ length: 40 }, (_, index) => view(`c${index % 20}`, `${index}`, index))
  const kept = keptViews(views)
  expect(new Set(kept.map(({ address }) => ('context' in address ? address.context : ''))).size).toBe(20)
  expect(kept).toHaveLength(20)
})

it('evicts the least recently used contexts beyond 20', () => {
  const views = Array.from({ length: 30 }, (_, index) => view(`c${index}`, 'x', index))
  expect(names(keptViews(views))).toEqual(names(views.slice(10)))
})
