import { expect, expectAccessible, test } from '../fixtures.ts'

test('lists, filters and groups findings', async ({ page, open, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await open()

  await test.step('supports keyboard navigation, filtering and copying a fix', async () => {
    const nav = page.getByRole('navigation', { name: 'Cluster' })
    await nav.getByRole('link', { name: 'Findings' }).click()
    const list = page.getByRole('listbox', { name: 'Findings' })
    await expect(list.getByRole('option').first()).toBeVisible()
    await expect(nav.getByRole('link', { name: /Findings.*\d+ high/ })).toBeVisible()
    await expectAccessible(page)
    // Enter moves the focus from the filter to the first result.
    await page.getByRole('textbox', { name: 'Filter findings' }).fill('ledger service')
    await page.keyboard.press('Enter')
    const missingServiceFinding = list.getByRole('option', { name: /Service not found/ })
    await expect(missingServiceFinding).toHaveAttribute('aria-selected', 'true')
    const detail = page.getByRole('article', { name: /Service not found/ })
    await expect(detail.getByRole('link', { name: 'ledger-guard', exact: true })).toBeVisible()
    await expect(detail.getByText('service-missing', { exact: true })).toBeVisible()
    await page.getByRole('textbox', { name: 'Filter findings' }).fill('')
    await list.getByRole('option').first().click()
    await page.keyboard.press('j')
    await expect(list.getByRole('option').nth(1)).toBeFocused()
    await page.getByRole('button', { name: /\d+ high/ }).click()
    await expect(list.getByRole('group')).toHaveCount(1)
    await list.getByRole('option', { name: /blocks its own Pods/ }).click()
    await expect(page).toHaveURL(/finding=webhook-deadlock/)
    await page.getByText('Other options').click()
    await page.getByRole('button', { name: 'Copy diff' }).click()
    await expect(page.getByRole('contentinfo')).toContainText('Copied the diff')
    expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('+  namespaceSelector:')
  })

  await test.step('groups findings with the same title and switches between them', async () => {
    await page.getByRole('button', { name: /\d+ high/ }).click()
    await page
      .getByRole('option', { name: /\d findings/ })
      .first()
      .click()
    await page.getByRole('button', { name: /Finding 1 of/ }).click()
    await page
      .getByRole('listbox', { name: /Finding 1 of/ })
      .getByRole('option')
      .nth(1)
      .click()
    await expect(page.getByRole('button', { name: /Finding 2 of/ })).toBeVisible()
  })

  await test.step('shows the detected policy engines', async () => {
    await page.getByRole('tab', { name: /Engines/ }).click()
    await expect(page.getByText(/Detected by .*cert-manager/)).toBeVisible()
    await expectAccessible(page)
  })
})
