import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { openPods, runCommand } from '../navigation.ts'

const dock = (page: Page) => page.getByRole('region', { name: 'Dock' })
const tabs = (page: Page) => dock(page).getByRole('tab')
const pods = (page: Page) => page.getByRole('grid', { name: 'Pods' })

async function openFirstPodLogs(page: Page): Promise<void> {
  await pods(page).focus()
  await page.keyboard.press('g') // Select the first row.
  await page.keyboard.press('l') // Show its logs.
}

test('the dock supports keyboard navigation and manages focus', async ({ page, open }) => {
  await open()

  await test.step('opens, resizes, returns focus to the list and is restored after a reload', async () => {
    await openPods(page)
    await expect(pods(page).getByRole('row').nth(2)).toBeVisible()
    await expect(dock(page)).toHaveCount(0)
    await openFirstPodLogs(page)
    await expect(tabs(page)).toHaveCount(1)
    await expect(dock(page)).toContainText('Sample cluster')
    await expect(dock(page)).toContainText(/[1-9][\d,]* lines(?!\/s)/)
    await expectAccessible(page)

    const height = async () => Math.round((await dock(page).boundingBox())?.height ?? 0)
    const resizeHandle = page.getByRole('separator', { name: 'Resize dock' })
    const initialHeight = await height()
    await resizeHandle.focus()
    await page.keyboard.press('ArrowUp')
    await expect.poll(height).toBe(initialHeight + 24)
    const box = await resizeHandle.boundingBox()
    await page.mouse.move((box?.x ?? 0) + 300, (box?.y ?? 0) + 3)
    await page.mouse.down()
    await page.mouse.move((box?.x ?? 0) + 300, (box?.y ?? 0) - 57)
    await page.mouse.up()
    await expect.poll(height).toBeGreaterThan(initialHeight + 60)
    const resizedHeight = await height()

    await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
    await expect(pods(page)).toBeFocused()
    await page.keyboard.press('F6')
    await expect(dock(page).locator(':focus')).toHaveCount(1)
    await page.keyboard.press('ControlOrMeta+Shift+M')
    await expect(pods(page)).toBeHidden()
    await page.keyboard.press('F6')
    await expect(pods(page)).toBeFocused()

    await runCommand(page, 'port-forwards')
    await expect(tabs(page)).toHaveCount(2)
    await expect(tabs(page).nth(1)).toHaveAttribute('aria-selected', 'true')
    await tabs(page).nth(1).focus()
    await page.keyboard.press('ArrowLeft')
    await expect(tabs(page).first()).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(pods(page)).toBeFocused()

    // A shell needs a running container, so the shortcut shows an explanation instead.
    await page.keyboard.press('s')
    await expect(page.getByRole('contentinfo')).toContainText('has no running containers')

    await page.keyboard.press('ControlOrMeta+j')
    await expect(dock(page)).toBeHidden()
    await expect(pods(page)).toBeFocused()
    await page.keyboard.press('ControlOrMeta+j')
    await expect(tabs(page)).toHaveCount(2)

    // A reload restores the log tab and the dock height.
    await page.reload()
    await expect(tabs(page)).toHaveCount(1)
    expect(await height()).toBe(resizedHeight)
    await tabs(page).first().focus()
    await page.keyboard.press('Delete')
    await expect(dock(page)).toContainText('The dock is empty')
  })

  await test.step('moves focus out of the dock when the palette opens a view', async () => {
    await openPods(page)
    await expect(pods(page).getByRole('row').nth(2)).toBeVisible()
    await openFirstPodLogs(page)
    await expect(dock(page).locator(':focus')).toHaveCount(1)
    await runCommand(page, 'deployments')
    await expect(page.getByRole('grid', { name: 'Deployments' }).getByRole('row').nth(2)).toBeVisible()
    await expect(dock(page).locator(':focus')).toHaveCount(0)
    await page.keyboard.press('g')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('tab', { name: /^Summary/ })).toBeVisible()
    await page.keyboard.press('F6')
    await expect(dock(page).locator(':focus')).toHaveCount(1)
  })
})
