import type { Page } from '@playwright/test'
import { diffTexts } from '#shared/diff/index.ts'
import { expect } from '../fixtures.ts'
import { test } from './harness.ts'

const unchangedLines = (prefix: string): string =>
  Array.from({ length: 15 }, (_, index) => `${prefix}${index}: same\n`).join('')
const yaml = (replicas: number, tag: string): string =>
  `${unchangedLines('a')}replicas: ${replicas}\n${unchangedLines('b')}image: web:${tag}\n`
const diffTable = (page: Page) => page.getByRole('table', { name: 'Differences' })

test.beforeEach(({ render }) =>
  render('DiffView', {
    rows: diffTexts(yaml(3, 'old'), yaml(5, 'new')),
    beforeLabel: 'Before',
    afterLabel: 'After',
    emptyDetail: '',
  }),
)

test('the N and P keys move to the next and previous change', async ({ page }) => {
  await diffTable(page).focus()
  for (const [key, line] of [
    ['n', 'replicas: 3'],
    ['n', 'image: web:old'],
    ['p', 'replicas: 3'],
  ] as const) {
    await page.keyboard.press(key)
    // `data-reached` marks the current change.
    await expect(diffTable(page).locator('[data-reached]')).toContainText(line)
  }
})

test('Enter expands one collapsed block of unchanged lines', async ({ page }) => {
  const expandButtons = diffTable(page).getByRole('button', { name: /unchanged lines/ })
  await expect(expandButtons).toHaveCount(2)
  await expandButtons.first().press('Enter')
  await expect(expandButtons).toHaveCount(1)
  await expect(diffTable(page)).toContainText('a0: same')
})
