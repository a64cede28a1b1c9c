import { readFile } from 'node:fs/promises'
import type { Locator } from '@playwright/test'
import { cloudContexts } from '../../support/platform/contexts.ts'
import { goTo, runCommand } from '../navigation.ts'
import { expect, test } from '../platform.ts'

const displayNames = [
  'platform-prod-us-east-1',
  'platform-prod-us-east-2',
  'platform · acme-staging',
  'platform · acme-testing',
] as const

/** Fails if an ancestor clips the text horizontally. */
async function expectUnclipped(text: Locator): Promise<void> {
  await expect(text).toBeVisible()
  const clippingClassName = await text.evaluate(element => {
    const range = document.createRange()
    range.selectNodeContents(element)
    const { left, right } = range.getBoundingClientRect()
    for (let ancestor: Element | null = element; ancestor !== null; ancestor = ancestor.parentElement) {
      const bounds = ancestor.getBoundingClientRect()
      const isOutside = left < bounds.left - 1 || right > bounds.right + 1
      if (isOutside && getComputedStyle(ancestor).overflowX !== 'visible') return ancestor.className
    }
    return null
  })
  expect(clippingClassName).toBeNull()
}

test('distinguishes contexts with similar cloud provider names', async ({ page, platform, openOverview }) => {
  const path = `${platform.cluster.kubeconfig}.cloud`
  const kubeconfig = await readFile(path, 'utf8')
  const topBar = page.getByRole('banner')
  const dialog = page.getByRole('dialog')
  const view = page.locator('[data-view-active]')
  const tiles = page.getByRole('navigation', { name: 'Contexts' }).locator('[data-context-color]')

  await test.step('shows distinct names, and keeps initials and colors stable as more contexts open', async () => {
    await page.getByRole('grid').locator('.context-dot').first().click()
    await expect(page.getByRole('textbox', { name: 'Alias' })).toBeVisible()
    for (const displayName of displayNames)
      await expectUnclipped(page.getByRole('grid').getByText(displayName, { exact: true }))
    let colors: readonly unknown[] = []
    for (const [index, name] of cloudContexts.entries()) {
      await openOverview(name)
      const displayName = displayNames[index] ?? ''
      await expect(page).toHaveTitle(`${displayName} — Gatehouse`)
      for (const line of displayName.split(' · '))
        await expectUnclipped(topBar.getByTitle(name).getByText(line))
      await expectUnclipped(page.getByRole('contentinfo').getByText(displayName, { exact: true }))
      await expect(tiles).toContainText(['P1', 'P2', 'PS', 'PT'].slice(0, index + 1))
      const currentColors = await tiles.evaluateAll(elements =>
        elements.map(tile => tile.dataset.contextColor),
      )
      expect(currentColors.slice(0, -1)).toEqual(colors)
      colors = currentColors
    }
    expect(new Set(colors).size).toBe(4)
  })

  await test.step('finds an object by name across contexts in the palette', async () => {
    await page.keyboard.press('ControlOrMeta+k')
    await dialog.getByRole('combobox').fill('frontend-external')
    const searchResult = (displayName: string): Locator =>
      dialog.getByRole('option', { name: /^frontend-external Service/ }).getByText(displayName)
    for (const displayName of displayNames) await expectUnclipped(searchResult(displayName))
    await searchResult(displayNames[1]).click()
    await expect(view.getByRole('heading', { name: 'frontend-external' })).toBeVisible()
    await expect(page).toHaveTitle(`${displayNames[1]} — Gatehouse`)
  })

  await test.step('shows the context name in the review dialog', async () => {
    for (const [index, name] of cloudContexts.entries()) {
      await page.keyboard.press(`ControlOrMeta+${index + 1}`)
      await expect(topBar.getByTitle(name)).toBeVisible()
      await runCommand(page, 'apply yaml')
      await view
        .getByRole('textbox', { name: 'Manifest' })
        .fill('{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}')
      await page.keyboard.press('ControlOrMeta+s')
      await expect(dialog.getByTitle(name)).toHaveText([
        `${displayNames[index]}`,
        `Apply to ${displayNames[index]}`,
      ])
      for (const title of await dialog.getByTitle(name).all()) await expectUnclipped(title)
      await expect(dialog).not.toContainText(name)
      await dialog.getByRole('button', { name: 'Cancel' }).click()
    }
  })

  await test.step('finds a context by alias, short name and full name', async () => {
    await topBar.getByRole('button', { name: 'Context menu' }).click()
    await page.getByRole('menuitem', { name: 'Context settings…' }).click()
    await dialog.getByRole('textbox', { name: 'Alias' }).fill('platform')
    await expect(dialog).toContainText('Another context has this name')
    await dialog.getByRole('textbox', { name: 'Alias' }).fill('Sandbox')
    await dialog.getByRole('button', { name: 'Done' }).click()
    await expect(page).toHaveTitle('Sandbox — Gatehouse')
    await page.keyboard.press('ControlOrMeta+k')
    for (const text of ['sandbox', 'platform', cloudContexts[3]]) {
      await dialog.getByRole('combobox').fill(text)
      await expect(dialog.getByRole('option', { name: /^Sandbox .* context$/i })).toBeVisible()
    }
    await page.keyboard.press('Escape')
    await goTo(page, `l/core/v1/namespaces?with=${encodeURIComponent(`${path}#${cloudContexts[0]}`)}`)
    for (const [text, displayName] of [
      ['sandbox', 'Sandbox'],
      [cloudContexts[0], displayNames[0]],
    ] as const) {
      await view.locator('[data-filter]').fill(`kube-public context=${text}`)
      await expect(view.getByRole('row', { name: /kube-public/ })).toHaveText([new RegExp(displayName)])
    }
    const cell = view.getByRole('gridcell', { name: displayNames[0] })
    await cell.hover()
    await expect(cell).toHaveAttribute('title', cloudContexts[0])
    expect(await readFile(path, 'utf8')).toBe(kubeconfig)
  })
})
