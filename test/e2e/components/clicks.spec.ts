import { isSoak } from '../../support/soak.ts'
import { expect, test } from '../fixtures.ts'

// Tests the fixtures, which protect clicks against layout shifts. Soak runs turn that protection off.
test('clicks a button that moves on mousedown, except in soak mode', async ({ page }) => {
  const handlers = `onmousedown="this.style.marginTop = '200px'" onclick="this.textContent = 'Clicked'"`
  await page.goto(`data:text/html,<button ${handlers}>Missed</button>`)
  await page.getByRole('button').click()
  await expect(page.getByRole('button')).toHaveText(isSoak ? 'Missed' : 'Clicked')
})
