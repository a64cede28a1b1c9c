import { expect } from '../fixtures.ts'
import { test } from './harness.ts'

// Restores row 50 while the list grows through `rowCounts`. Each row is 10 px high.
for (const [title, rowCounts, scrollTop] of [
  ['restores the scroll position when rows load in batches', [53, 70, 90], 500],
  ['scrolls to the end of a list that has become too short', [20, 53], 430],
] as const)
  test(title, async ({ page, render }) => {
    await render('LoadingList', { row: 50, counts: rowCounts })
    await page.getByRole('button', { name: 'Load' }).click()
    await expect(page.getByRole('grid')).toHaveJSProperty('scrollTop', scrollTop)
  })
