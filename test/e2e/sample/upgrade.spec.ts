import { writeFile } from 'node:fs/promises'
import { sampleCrdUpgrade } from '../../support/upgradeObjects.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { runCommand, sidebar } from '../navigation.ts'

test('shows what an upgrade would break', async ({ page, open }, testInfo) => {
  await open()
  await sidebar(page).getByRole('link', { name: 'APIs' }).click()
  await page.getByRole('link', { name: 'Upgrade', exact: true }).click()
  const crds = page.getByRole('region', { name: 'CRD upgrade' })

  await test.step('lists the blockers of the next Kubernetes version', async () => {
    const blockers = page.getByRole('list', { name: 'Blockers' })
    await expect(blockers.getByRole('link', { name: 'HelmRelease backup-operator' })).toBeVisible()
    await expect(blockers).toContainText('never allows eviction')
  })

  await test.step('lists the objects that a CRD file breaks, and marks the field', async () => {
    const file = testInfo.outputPath('install.yaml')
    await writeFile(file, sampleCrdUpgrade)
    await crds.getByRole('combobox').fill(file)
    await page.keyboard.press('Enter')
    await expect(crds.getByRole('status')).toHaveText('Breaks 3 of 5 objects')
    await expect(crds.getByRole('listbox')).toHaveCount(0)
    const dataLoss = crds.getByRole('list', { name: 'Loses data' })
    await dataLoss.getByText('spec.compression').first().click()
    await expect(dataLoss.locator('pre mark')).toHaveText('compression: gzip')
    await expect(crds.getByRole('list', { name: 'Breaking changes' })).toContainText('+ maximum: 90')
    await expectAccessible(page)
  })

  await test.step('explains pasted text that has no CRD', async () => {
    await crds.getByRole('button', { name: 'Paste YAML…' }).click()
    await page.getByRole('dialog').getByRole('textbox').fill('kind: Pod')
    await page.getByRole('dialog').getByRole('button', { name: 'Check' }).click()
    await expect(crds.getByRole('alert')).toContainText('--include-crds')
    await expect(crds.getByRole('status')).toHaveCount(0)
  })

  await test.step('shows the same verdict and details after a dry run', async () => {
    await runCommand(page, 'apply yaml')
    await page.getByRole('textbox', { name: 'Manifest' }).focus()
    await page.keyboard.insertText(sampleCrdUpgrade)
    await expect(page.getByText('Draft saved')).toBeVisible()
    await page.keyboard.press('ControlOrMeta+Enter')
    const forecast = page.getByRole('region', { name: 'Forecast' })
    await expect(forecast.getByRole('status')).toContainText('Causes')
    await forecast.getByText('Details and other effects').click()
    await expect(forecast).toContainText('Breaks 3 of 5 objects')
    await expect(forecast.getByRole('list', { name: 'Loses data' })).toContainText('spec.compression')
    await expectAccessible(page)
  })
})
