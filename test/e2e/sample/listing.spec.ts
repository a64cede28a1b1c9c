import { readSavedSettings } from '../app.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, openPods } from '../navigation.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

test('customizes a list with columns, filters and selectors', async ({ page, open }) => {
  const app = await open()

  await test.step('saves the hidden columns and column widths of a kind', async () => {
    await openPods(page)
    const pods = page.getByRole('grid', { name: 'Pods' })
    await expect(pods.getByRole('row').nth(5)).toBeVisible()
    const header = pods.getByRole('columnheader', { name: /^Status/ })
    const initialWidth = (await header.boundingBox())?.width ?? 0
    await pods.getByRole('separator', { name: 'Width of Status' }).focus()
    for (let press = 0; press < 4; press++) await page.keyboard.press('Shift+ArrowRight')
    await expect
      .poll(async () => (await header.boundingBox())?.width ?? 0)
      .toBeGreaterThan(initialWidth + 100)
    await page.getByRole('button', { name: /^Columns/ }).press('Enter')
    await page.keyboard.type('Restarts')
    await page.keyboard.press('Enter')
    await page.keyboard.press('Escape')
    await expect(pods.getByRole('columnheader', { name: 'Restarts' })).toHaveCount(0)
    await expect.poll(() => readSavedSettings(app)).toContain('Restarts')
    await page.reload()
    await expect(pods.getByRole('row').nth(5)).toBeVisible()
    await expect(pods.getByRole('columnheader', { name: 'Restarts' })).toHaveCount(0)
    await expect
      .poll(async () => (await header.boundingBox())?.width ?? 0)
      .toBeGreaterThan(initialWidth + 100)
  })

  await test.step('shows a hint when a filter names an unknown column', async () => {
    await page.keyboard.press('/')
    await page.keyboard.type('nope=3')
    await expect(page.getByText('No column is named “nope”')).toBeVisible()
    await expectAccessible(page)
    await page.getByRole('textbox', { name: 'Filter Pods' }).clear()
  })

  await test.step('autocompletes label and field selectors', async () => {
    await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(5)).toBeVisible()
    await page.getByRole('button', { name: 'Selectors' }).press('Enter')
    const labelInput = page.getByRole('combobox', { name: 'Label selector' })
    await expect(labelInput).toBeFocused()
    await page.keyboard.type('app')
    const options = page.getByRole('listbox', { name: /^Label selector/ }).getByRole('option')
    await expect(options.first()).toBeVisible()
    await expectAccessible(page)
    await page.keyboard.press('Tab')
    await page.keyboard.type('=')
    await expect(options.first()).toBeVisible()
    const value = await options.first().locator('span').first().textContent()
    await page.keyboard.press('Tab')
    await expect(labelInput).toHaveValue(new RegExp(`=${value}$`))
    await page.keyboard.press('Enter')
    await expect(page).toHaveURL(/label=/)
    const fieldInput = page.getByRole('combobox', { name: 'Field selector' })
    await fieldInput.focus()
    await page.keyboard.type('status.phase=')
    await expect(page.getByRole('option', { name: 'Running' })).toBeVisible()
  })
})

test('offers actions on rows', async ({ page, open }) => {
  await open()

  await test.step('shows the context menu and last exit code of a crashing Pod', async () => {
    await openPods(page)
    const row = page.getByRole('row', { name: /CrashLoopBackOff/ })
    const details = page.getByRole('complementary', { name: 'Row details' })
    await expect(row).toBeVisible()
    await expect(details).toHaveCount(0)
    await row.click({ button: 'right' })
    const menuItems = page.getByRole('menuitem')
    await expect(menuItems).toHaveText([
      /^Open/,
      /^YAML/,
      'Copy name',
      'Who can access…',
      /^Edit/,
      /^Logs/,
      'Evict…',
      /^Delete/,
      'More…',
    ])
    await menuItems.last().click()
    await expect(page.getByRole('menuitem', { name: 'Labels…' })).toBeVisible()
    await expect(page.getByRole('menuitem', { name: /Bind/ })).toHaveCount(0)
    await page.getByRole('menuitem', { name: 'Copy name' }).click()
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^fraud-check-/)
    await expect(details).toContainText('Last exit code: 1 (Error)')
    await expect(details).not.toContainText('Nominated Node')
    await expect(details.locator('time').last()).toHaveAttribute('title', /(GMT|UTC).*\(\d{4}-.*Z\)$/)
  })

  await test.step('copies the YAML of a Secret without its values', async () => {
    await goTo(page, 'l/core/v1/secrets')
    await page.getByRole('grid', { name: 'Secrets' }).getByRole('row').nth(1).click()
    await page.getByRole('button', { name: 'Copy' }).press('Enter')
    // The item is disabled until the toolbar has rendered the active row, and `press` does not wait for that.
    const yamlItem = page.getByRole('menuitem', { name: /^YAML/ })
    await expect(yamlItem).toBeEnabled()
    await yamlItem.press('Enter')
    await expect(page.getByRole('contentinfo')).toContainText('as YAML')
    const text = await page.evaluate(() => navigator.clipboard.readText())
    expect(text).toContain('kind: Secret')
    expect(text).toMatch(/\(\d+ bytes?, fingerprint/)
  })

  await test.step('the palette copies the selected rows as YAML', async () => {
    await openPods(page)
    const pods = page.getByRole('grid', { name: 'Pods' })
    await expect(pods.getByRole('row').nth(5)).toBeVisible()
    await pods.focus()
    await page.keyboard.press('Space')
    await page.keyboard.press('j')
    await page.keyboard.press('Space')
    await expect(page.getByText('2 selected', { exact: true })).toBeVisible()
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('copy yaml')
    await expect(page.getByRole('option', { name: /YAML \(2 selected\)/ })).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('contentinfo')).toContainText('Copied 2 objects as YAML')
    const text = await page.evaluate(() => navigator.clipboard.readText())
    expect(text.match(/^kind: Pod$/gm)).toHaveLength(2)
    expect(text).toContain('\n---\n')
    expect(text).not.toContain('managedFields')
  })

  await test.step('Create opens a starter manifest in the namespace of the list', async () => {
    await goTo(page, 'l/apps/v1/deployments?ns=shop')
    await expect(page.getByRole('row', { name: /catalog/ })).toContainText('2/2, FailedCreate')
    await page.getByRole('button', { name: 'Create', exact: true }).click()
    await expect(page.locator('.cm-content')).toContainText(/kind: Deployment.*replicas: 1/s)
    await expect(page.getByRole('textbox', { name: 'Namespace', exact: true })).toHaveValue('shop')
  })
})
