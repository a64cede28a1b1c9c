import type { Page } from '@playwright/test'
import { diffTexts } from '#shared/diff/index.ts'
import { expect } from '../fixtures.ts'
import { test } from './harness.ts'

const unchanged = (prefix: string): string =>
  Array.from({ length: 15 }, (_, index) => `${prefix}${index}: same\n`).join('')
const yaml = (replicas: number, tag: string): string =>
  `${unchanged('a')}replicas: ${replicas}\n${unchanged('b')}image: web:${tag}\n`
const differences = (page: Page) => page.getByRole('table', { name: 'Differences' })

test.beforeEach(({ render }) =>
  render('DiffView', {
    rows: diffTexts(yaml(3, 'old'), yaml(5, 'new')),
    beforeLabel: 'Before',
    afterLabel: 'After',
    emptyDetail: '',
  }),
)

test('the N and P keys move to the next and previous change', async ({ page }) => {
  await differences(page).focus()
  for (const [key, line] of [
    ['n', 'replicas: 3'],
    ['n', 'image: web:old'],
    ['p', 'replicas: 3'],
  ] as const) {
    await page.keyboard.press(key)
    // `data-reached` marks the current change.
    await expect(differences(page).locator('[data-reached]')).toContainText(line)
  }
})

test('Enter expands one collapsed block of unchanged lines', async ({ page }) => {
  const folds = differences(page).getByRole('button', { name: /unchanged lines/ })
  await expect(folds).toHaveCount(2)
  await folds.first().press('Enter')
  await expect(folds).toHaveCount(1)
  await expect(differences(page)).toContainText('a0: same')
})
