import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { expect, test } from '../fixtures.ts'
import { openPods, runCommand, tabBar } from '../navigation.ts'

test('is read-only until invalid settings are repaired or reset', async ({ page, open }) => {
  const dataFolder = test.info().outputPath('home')
  const folder = settingsFolder(isolatedEnv(dataFolder), process.platform)
  const file = join(folder, 'settings.json')
  const tabs = JSON.stringify({ sample: { active: 0, addresses: ['#/c/sample/webhooks'] } })
  // The trailing comma makes the JSON invalid. `protectedContexts` is the stored key for read-only contexts.
  const invalidJson = `{\n  "tabs": ${tabs}, "protectedContexts": ["prod-*"],\n}\n`
  await mkdir(folder, { recursive: true })
  await writeFile(file, invalidJson)
  await open({ dataFolder })
  const banner = page.getByRole('status').filter({ hasText: 'All contexts are read-only' })
  await expect(banner).toContainText('line 3')
  await openPods(page)
  await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(2)).toBeVisible()
  expect(await readFile(file, 'utf8')).toBe(invalidJson)

  await writeFile(file, invalidJson.replace('],', ']'))
  await expect(banner).toBeHidden()
  await expect(tabBar(page).getByRole('link')).toContainText(['Webhooks', 'Pods'])
  await expect.poll(() => readFile(file, 'utf8')).toMatch(/webhooks.*pods/s)

  await runCommand(page, 'apply yaml')
  await page
    .getByRole('textbox', { name: 'Manifest' })
    .fill('{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: default}}')
  await page.getByRole('button', { name: /^Review/ }).click()
  const review = page.getByRole('dialog')
  await expect(review.getByRole('button', { name: /^Apply to/ })).toBeEnabled()
  // Wait until the new tab is saved, so that the two writes do not overlap.
  await expect.poll(() => readFile(file, 'utf8')).toContain('/sample/edit')
  await writeFile(file, '')
  await expect(review.getByRole('button', { name: /^Apply to/ })).toBeDisabled()
  await expect(review).toContainText('settings.json')
  await review.getByRole('button', { name: 'Cancel' }).click()

  await banner.getByRole('button', { name: 'Open Storage' }).click()
  await page.getByRole('button', { name: 'Reset Settings' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Reset' }).click()
  await expect(banner).toBeHidden()
})
