import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { openPods, runCommand } from '../navigation.ts'

const openTab = (page: Page, name: string): Promise<void> => page.getByRole('tab', { name }).click()

test('shows requests and the log, and saves a support bundle', async ({ page, open }) => {
  const app = await open({})
  await openPods(page)
  await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(2)).toBeVisible()
  await runCommand(page, 'diagnostics')

  await test.step('summarizes requests by type, and shows open streams and process metrics', async () => {
    await openTab(page, 'Requests')
    await page
      .getByRole('button', { name: /^Show all/ })
      .first()
      .click()
    const requestTypes = page.getByRole('table', { name: 'Requests by type' })
    await expect(requestTypes.getByRole('row', { name: /watch pods/ })).toBeVisible()
    await expect(
      page
        .getByRole('table', { name: 'Open streams' })
        .getByRole('row', { name: /watch pods.*includeObject/ })
        .first(),
    ).toBeVisible()
    await expect(page.getByRole('table', { name: 'Recent requests' }).getByRole('row').nth(3)).toBeVisible()
    await expect(page.getByText('Event loop delay')).toBeVisible()
    await expectAccessible(page)
  })

  await test.step('follows, filters and pauses the log', async () => {
    await openTab(page, 'Log')
    const log = page.getByRole('region', { name: 'Log lines' })
    await expect(log).toContainText('context ready')
    await expectAccessible(page)
    await page.getByRole('button', { name: 'Pause' }).click()
    // Renderer errors are logged, so this adds a line while the log is paused.
    await page.evaluate(() => {
      void Promise.reject(new Error('test error')).catch(error =>
        window.dispatchEvent(new ErrorEvent('error', { error, message: error.message })),
      )
    })
    await page.getByRole('textbox', { name: 'Filter the log' }).fill('context ready')
    await expect(log.getByRole('listitem')).toHaveCount(1)
    await page.getByRole('textbox', { name: 'Filter the log' }).fill('no such line')
    await expect(page.getByRole('heading', { name: 'No matches' })).toBeVisible()
    await page.getByRole('textbox', { name: 'Filter the log' }).fill('')
    await page.getByRole('button', { name: /Resume/ }).click()
    await expect(log).toContainText('context ready')
  })

  await test.step('previews a support bundle, and saves the previewed content', async () => {
    await openTab(page, 'Support bundle')
    const files = page.getByRole('list', { name: 'Bundle files' })
    await expect(files.getByRole('button')).toHaveCount(7)
    await files.getByRole('button', { name: /contexts.json/ }).click()
    const preview = page.getByRole('region', { name: 'Content of contexts.json' })
    await expect(preview).toContainText('"session"')
    await expectAccessible(page)
    const text = (await preview.locator('pre').textContent()) ?? ''
    await page.getByRole('textbox', { name: 'Folder' }).fill(join(app.dataFolder, 'out'))
    await page.getByRole('button', { name: 'Save bundle' }).click()
    const savedStatus = page.getByRole('status').filter({ hasText: 'Saved as' })
    await expect(savedStatus).toContainText('.tar.gz')
    const path = (await savedStatus.locator('code').textContent()) ?? ''
    const archive = gunzipSync(await readFile(path)).toString('utf8')
    expect(archive).toContain(text)
    expect(archive).toContain('README.txt')
    await page.getByRole('textbox', { name: 'Folder' }).fill('not/absolute')
    await page.getByRole('button', { name: 'Save bundle' }).click()
    await expect(page.getByText(/is not an absolute path/)).toBeVisible()
  })
})
