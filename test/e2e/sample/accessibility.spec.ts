import { expect, expectAccessible, test } from '../fixtures.ts'

const pageWith = (items: readonly string[]): string =>
  `<html lang="en"><title>Test</title><main><h1>Test</h1><ul>${items.map(item => `<li>${item}</li>`).join('')}</ul></main>`

test('finds a violation in one row of a screen that passed earlier', async ({ page }) => {
  const rows = ['<button>One</button>', '<button>Two</button>']
  await page.setContent(pageWith(rows))
  await expectAccessible(page)
  for (const [row, rule] of [
    ['<button></button>', 'button-name'],
    ['<button style="color: #ddd">Three</button>', 'color-contrast'],
  ] as const) {
    await page.setContent(pageWith([...rows, row]))
    await expect(expectAccessible(page)).rejects.toThrow(rule)
  }
})
