import { expect, it } from 'vitest'
import { WindowIndexes } from './windowIndexes.ts'

it('gives a new tab the lowest free index', () => {
  const indexes = new WindowIndexes()
  const tabs = ['a', 'b', 'c'].map(page => indexes.claim(page))
  expect(tabs.map(({ index }) => index)).toEqual([0, 1, 2])
  tabs[1]?.release()
  expect(['d', 'b'].map(page => indexes.claim(page).index)).toEqual([1, 3])
})

it('keeps the index of a reloaded tab when a lower index is free', () => {
  const indexes = new WindowIndexes()
  for (const tab of ['a', 'b'].map(page => indexes.claim(page))) tab.release()
  expect(indexes.claim('b').index).toBe(1)
})

it('keeps the index of a tab that reconnects before its old connection closes', () => {
  const indexes = new WindowIndexes()
  const old = indexes.claim('a')
  expect(indexes.claim('a').index).toBe(0)
  old.release()
  expect(indexes.claim('b').index).toBe(1)
})
