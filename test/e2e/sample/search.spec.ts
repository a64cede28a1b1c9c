import { expect, expectAccessible, test } from '../fixtures.ts'
import { closeDialogs, goTo } from '../navigation.ts'

test('searches for objects', async ({ page, open }) => {
  await open()

  await test.step('opens an object by name without opening its list first', async () => {
    await expect(page).toHaveURL(/\/overview$/)
    await page.keyboard.press('ControlOrMeta+k')
    // Use a unique name: Enter opens the best result after a few seconds, even if the search is unfinished.
    await page.keyboard.type('datasets')
    await page.keyboard.press('Enter')
    await expect(page).toHaveURL(/\/configmaps\/labs\/datasets/)
  })

  await test.step('results show kind, namespace and cluster, and invalid selectors are explained', async () => {
    await page.keyboard.press('ControlOrMeta+k')
    const searchInput = page.getByRole('combobox')
    const status = page.getByRole('dialog').getByRole('status')
    await searchInput.fill('ledger-0 pod')
    await expect(page.getByRole('option', { name: 'ledger-0 Pod · payments Sample cluster' })).toBeVisible()
    await expect(status).toHaveText('1 object')
    await expectAccessible(page)
    const firstResult = page.getByRole('dialog').getByRole('option').first()
    await searchInput.fill('po shop')
    await expect(firstResult).toContainText('Pods in namespace shop')
    await searchInput.fill('po ledger-0')
    await expect(firstResult).toHaveAccessibleName('ledger-0 Pod · payments Sample cluster')
    await searchInput.fill('create policy')
    await expect(firstResult).toContainText('Create policy: ')
    await searchInput.fill('create netpol')
    await expect(firstResult).toContainText('Create NetworkPolicy…')
    await searchInput.fill('app in (')
    await expect(status).toContainText('Invalid label selector')
    await searchInput.fill('no-such-name')
    await expect(status).toHaveText('No results for “no-such-name” in the open contexts.')
    await page.keyboard.press('Enter')
    await expect(searchInput).toBeVisible()
    await closeDialogs(page)
  })

  await test.step('Trace suggests the names of existing objects of the chosen kind', async () => {
    // `whatif` is the route of the Trace view.
    await goTo(page, 'whatif?op=update&kind=apps/v1/deployments&ns=shop&object=stored')
    await page.getByRole('button', { name: 'Name choose' }).click()
    await page.getByRole('textbox', { name: 'Search: Name' }).fill('car')
    await expect(page.getByRole('option', { name: /^cart/ })).toHaveText(['cart'])
  })
})
