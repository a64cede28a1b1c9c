import { expect, it } from 'vitest'
import { pruneViewCache, type ViewCacheEntry } from './viewCache.ts'

const view = (context: string, name: string, lastVisit: number): ViewCacheEntry => ({
  identity: `${context} ${name}`,
  address: { view: 'policies', context },
  lastVisit,
})
const identitiesOf = (views: readonly ViewCacheEntry[]) => views.map(({ identity }) => identity)

it("keeps a context's 8 most recent views in order", () => {
  const views = Array.from({ length: 12 }, (_, index) => view('a', `${index}`, index))
  expect(identitiesOf(pruneViewCache(views))).toEqual(identitiesOf(views.slice(4)))
})

it('keeps one view for each of 20 contexts', () => {
  const views = Array.from({ length: 40 }, (_, index) => view(`c${index % 20}`, `${index}`, index))
  const retained = pruneViewCache(views)
  expect(new Set(retained.map(({ address }) => ('context' in address ? address.context : ''))).size).toBe(20)
  expect(retained).toHaveLength(20)
})

it('evicts the least recently used contexts beyond 20', () => {
  const views = Array.from({ length: 30 }, (_, index) => view(`c${index}`, 'x', index))
  expect(identitiesOf(pruneViewCache(views))).toEqual(identitiesOf(views.slice(10)))
})
