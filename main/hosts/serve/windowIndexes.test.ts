import { expect, it } from 'vitest'
import { WindowIndexes } from './windowIndexes.ts'

it('gives a new tab the lowest free index', () => {
  const indexes = new WindowIndexes()
  const tabs = ['a', 'b', 'c'].map(tabId => indexes.claim(tabId))
  expect(tabs.map(({ index }) => index)).toEqual([0, 1, 2])
  tabs[1]?.release()
  expect(['d', 'b'].map(tabId => indexes.claim(tabId).index)).toEqual([1, 3])
})

it('keeps the index of a reloaded tab when a lower index is free', () => {
  const indexes = new WindowIndexes()
  for (const tab of ['a', 'b'].map(tabId => indexes.claim(tabId))) tab.release()
  expect(indexes.claim('b').index).toBe(1)
})

it('keeps the index of a tab that reconnects before its old connection closes', () => {
  const indexes = new WindowIndexes()
  const oldClaim = indexes.claim('a')
  expect(indexes.claim('a').index).toBe(0)
  oldClaim.release()
  expect(indexes.claim('b').index).toBe(1)
})
