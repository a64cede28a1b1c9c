import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, openInSidebar } from '../navigation.ts'

const openTab = (page: Page, name: string): Promise<void> =>
  page.getByRole('tablist', { name: 'Release' }).getByRole('tab', { name }).click()

test('lists Helm releases and shows their details', async ({ page, open }) => {
  let receivedFrames = ''
  page.on('websocket', socket => socket.on('framereceived', ({ payload }) => (receivedFrames += payload)))
  await open()

  await test.step('filters releases, opens one by keyboard, and hides values until they are revealed', async () => {
    await openInSidebar(page, 'Helm releases')
    const list = page.getByRole('grid', { name: 'Helm releases' })
    await expect(list.getByRole('row', { name: /fraud-check-1\.1\.0/ })).toContainText('0.22.0')
    await expectAccessible(page)
    await page.getByRole('textbox', { name: 'Filter releases' }).fill('cart')
    await expect(list.getByRole('row')).toHaveCount(2)
    await list.getByRole('link', { name: 'cart' }).click()
    await expect(page.getByRole('heading', { name: 'cart', level: 1 })).toBeVisible()
    await page.goBack()
    await page.getByRole('textbox', { name: 'Filter releases' }).fill('cart')
    await page.keyboard.press('Enter')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')

    const main = page.getByRole('main')
    await expect(main).toContainText('STORE_PASSWORD: (hidden, changed)')
    await expect(main).toContainText('shop/cart:1.8.2')
    await expectAccessible(page)
    await openTab(page, 'Manifest')
    await expect(page.getByRole('textbox', { name: 'Manifest' })).toContainText('kind: Deployment')
    await openTab(page, 'Notes')
    await expect(main).toContainText('Notes are hidden')
    await openTab(page, 'Values')
    const values = page.getByRole('textbox', { name: 'Values' })
    await expect(values).toContainText('password: (hidden)')
    await expectAccessible(page)
    expect(receivedFrames).toContain('(hidden, changed)')
    for (const secret of ['not-a-real', btoa('not-a-real-password')])
      expect(receivedFrames).not.toContain(secret)

    await page.getByRole('button', { name: 'Reveal values' }).click()
    await expect(values).toContainText('password: not-a-real-password')
    await expect(values).not.toContainText('repository')
    await page.getByText('Include chart defaults').click()
    await expect(values).toContainText('repository: registry')
    await page.getByRole('button', { name: 'Hide values' }).click()
    await expect(values).toContainText('password: (hidden)')

    await page.getByRole('button', { name: 'Reveal values' }).click()
    await goTo(page, 'overview')
    await expect(page.getByRole('heading', { name: /^Problems/ })).toBeVisible()
    await page.goBack()
    await expect(values).toContainText('password: (hidden)')
  })

  await test.step('shows drift, history, health and links to objects', async () => {
    await goTo(page, 'helm?namespace=shop&name=cart&tab=drift')
    const main = page.getByRole('main')
    await expect(main).toContainText('3 of 4 objects in sync')
    await expect(main.getByRole('row', { name: /replicas: 3.*replicas: 2/ })).toBeVisible()
    await expectAccessible(page)
    await openTab(page, 'History')
    await expect(main.getByRole('row', { name: /Superseded/ })).toContainText('Install complete')
    await expectAccessible(page)
    await page.getByRole('button', { name: 'Show diff of revision 1' }).click()
    await expect(main).toContainText('Showing revision 1')
    await page.getByRole('button', { name: /Compare with/ }).click()
    await page.getByRole('option', { name: /^2/ }).click()
    await expect(main.getByRole('row', { name: /cart:1\.8\.2.*cart:1\.8\.0/ })).toBeVisible()

    await goTo(page, 'helm?namespace=payments&name=fraud-check&tab=resources')
    const deployment = main.getByRole('row', { name: /^Deployment fraud-check/ })
    await expect(deployment).toContainText(/0\/1.*In sync/)
    await expectAccessible(page)
    await deployment.getByRole('link').click()
    await expect(page).toHaveURL(/deployments\/payments\/fraud-check/)

    await goTo(page, 'helm?namespace=shop&name=absent')
    await expect(main).toContainText('Release not found')
  })
})
