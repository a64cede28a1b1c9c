import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { readSavedSettings, startApp } from '../app.ts'
import { type ClusterSet, startClusterSet } from '../clusterSet.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { openPods, pinTab } from '../navigation.ts'

let clusters: ClusterSet

test.beforeAll(async () => {
  clusters = await startClusterSet([
    { name: 'east', pods: 400 },
    { name: 'west', pods: 300 },
    { name: 'north', pods: 20 },
  ])
})
test.afterEach(() => clusters.retainContexts(['east', 'west', 'north']))
test.afterAll(() => clusters.stop())

async function openContextPods(page: Page, name: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type(name)
  await expect(page.getByRole('option', { name: new RegExp(`^${name}`) }).first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(contextRail(page).getByRole('button', { name: new RegExp(`^${name}`) })).toBeVisible()
  await expect(page.getByRole('heading', { name, level: 1, exact: true })).toBeVisible()
  await openPods(page)
}

async function runInPalette(page: Page, query: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type(query)
  await expect(page.getByRole('option').first()).toBeVisible()
  await page.keyboard.press('Enter')
}

const contextRow = (page: Page) => page.getByRole('grid', { name: 'Contexts' }).getByRole('row').nth(2)
const contextRail = (page: Page) => page.getByRole('navigation', { name: 'Contexts' })
const tabs = (page: Page) => page.getByRole('navigation', { name: 'Tabs' })
const podGrid = (page: Page) => page.getByRole('grid', { name: 'Pods' })
const tabTitles = (page: Page) => tabs(page).getByRole('link').allInnerTexts()

/** Returns a table's scroll offset and the name in its active row. */
function getScrollState(grid: Locator): Promise<{ readonly top: number; readonly activeRowName: string }> {
  return grid.evaluate(element => {
    const row = document.getElementById(element.getAttribute('aria-activedescendant') ?? '')
    return {
      top: element.scrollTop,
      activeRowName: row?.querySelector('[aria-colindex="2"]')?.textContent ?? '',
    }
  })
}

test('lists keep their state', async ({ page, open }) => {
  await open({ kubeconfig: clusters.kubeconfig })
  await expect(contextRow(page)).toBeVisible()

  await test.step('restores the filter, scroll position, selection and focus of a context', async () => {
    await openContextPods(page, 'east')
    await expect(page.getByRole('contentinfo')).toContainText('400 rows')
    await page.keyboard.press('/')
    await page.keyboard.type('running')
    await page.keyboard.press('Enter')
    for (let press = 0; press < 6; press++) await page.keyboard.press('PageDown')
    await expect(page).toHaveURL(/row=\d+/)
    // The active row is beyond the first window of rows, and Space cannot select it until it has loaded.
    await expect.poll(async () => (await getScrollState(podGrid(page))).activeRowName).not.toBe('')
    await page.keyboard.press('Space')
    await expect(podGrid(page).getByRole('row', { selected: true })).toHaveCount(1)
    const before = await getScrollState(podGrid(page))
    expect(before.top).toBeGreaterThan(500)
    await openContextPods(page, 'west')
    await expect(page.getByRole('contentinfo')).toContainText('300 rows')
    await page.keyboard.press('ControlOrMeta+1')
    await expect(page.getByRole('textbox', { name: 'Filter Pods' })).toHaveValue('running')
    const after = await getScrollState(podGrid(page))
    expect(after.top).toBe(before.top)
    expect(after.activeRowName).toBe(before.activeRowName)
    expect(after.activeRowName).not.toBe('')
    await expect(podGrid(page)).toBeFocused()
    await expect(podGrid(page).getByRole('row', { selected: true })).toHaveCount(1)
  })

  await test.step('the j key moves to the first row, and returning to a kind restores its list', async () => {
    await page.keyboard.press('ControlOrMeta+2')
    await expect(page.getByRole('heading', { name: 'west', level: 1, exact: true })).toBeVisible()
    // Wait for all rows, because later ones can be sorted above the first.
    await expect(podGrid(page)).toHaveAttribute('aria-rowcount', '301')
    await page.keyboard.press('j')
    await expect(podGrid(page)).toBeFocused()
    const active = await podGrid(page).getAttribute('aria-activedescendant')
    await expect(page.locator(`[id="${active}"]`)).toHaveAttribute('aria-rowindex', '2')
    await page.getByRole('button', { name: /^Contexts: west/ }).press('Enter')
    await page.getByRole('button', { name: 'Select open contexts' }).press('Enter')
    await page.keyboard.press('Escape')
    await page.keyboard.press('/')
    await page.keyboard.type('running')
    await expect(page).toHaveURL(/q=running/)
    const previousHash = new URL(page.url()).hash
    await runInPalette(page, 'svc')
    await expect(page).toHaveURL(/services/)
    await runInPalette(page, 'pods')
    await expect(page.getByRole('textbox', { name: 'Filter Pods' })).toHaveValue('running')
    expect(new URL(page.url()).hash).toBe(previousHash)
  })
})

test('moves, closes and reopens tabs by keyboard', async ({ page, open }) => {
  await open()
  await openPods(page)
  await expect(podGrid(page).getByRole('row').nth(3)).toBeVisible()
  await pinTab(page)
  await runInPalette(page, 'svc')
  await runInPalette(page, 'keep tab open')
  await runInPalette(page, 'cm')
  await expect(page.getByRole('grid', { name: 'ConfigMaps' })).toBeVisible()
  expect(await tabTitles(page)).toEqual(['Pods', 'Services', 'ConfigMaps'])
  await tabs(page).getByRole('link', { name: 'ConfigMaps' }).focus()
  await page.keyboard.press('Alt+Shift+ArrowLeft')
  expect(await tabTitles(page)).toEqual(['Pods', 'ConfigMaps', 'Services'])
  await expect(tabs(page).getByRole('link', { name: 'ConfigMaps' })).toBeFocused()
  await page.keyboard.press('Alt+w')
  await expect.poll(() => tabTitles(page)).toEqual(['Pods', 'Services'])
  await page.keyboard.press('Alt+Shift+T')
  await expect(page.getByRole('grid', { name: 'ConfigMaps' })).toBeVisible()
  await runInPalette(page, 'close other tabs')
  await expect.poll(() => tabTitles(page)).toEqual(['ConfigMaps'])
  await page.getByRole('button', { name: /^All tabs/ }).press('Enter')
  await expect(page.getByRole('menu', { name: 'All tabs' })).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('Escape')
})

test('restores tabs, their order and scroll position after a restart without connecting', async ({
  page,
}) => {
  const dataFolder = await mkdtemp(join(tmpdir(), 'gatehouse-tabs-'))
  const first = await startApp({ kubeconfig: clusters.kubeconfig, dataFolder })
  try {
    await page.goto(first.url)
    await expect(contextRow(page)).toBeVisible()
    await openContextPods(page, 'east')
    await openContextPods(page, 'west')
    await expect(page.getByRole('contentinfo')).toContainText('300 rows')
    await page.getByRole('button', { name: /^Contexts: west/ }).press('Enter')
    await page.getByRole('button', { name: 'Select open contexts' }).press('Enter')
    await page.keyboard.press('Escape')
    await expect(page.getByRole('contentinfo')).toContainText('700 rows')
    await podGrid(page).focus()
    for (let press = 0; press < 8; press++) await page.keyboard.press('PageDown')
    const top = await podGrid(page).evaluate(grid => grid.scrollTop)
    expect(top).toBeGreaterThan(0)
    // Wait for the URL to contain the final row, not an intermediate one. Rows are 26 pixels high.
    await expect(page).toHaveURL(new RegExp(`row=${Math.round(top / 26)}\\b`))
    await pinTab(page)
    await runInPalette(page, 'svc')
    // `{` switches to the previous tab.
    await page.keyboard.press('{')
    await expect(podGrid(page)).toBeVisible()
    await expect
      .poll(() => readSavedSettings(first))
      .toMatch(/row=\d+",\s+"[^"]+\/services[^"]*"\s+\],\s+"active": 0/)
    await first.stop()
    const second = await startApp({ kubeconfig: clusters.kubeconfig, dataFolder })
    try {
      await page.goto(second.url)
      await expect(contextRow(page)).toBeVisible()
      await expect(contextRail(page).getByRole('button', { name: 'east, not open' })).toBeVisible()
      await page.keyboard.press('ControlOrMeta+1')
      await expect(page.getByRole('heading', { name: 'east is not open' })).toBeVisible()
      await expectAccessible(page)
      await page.keyboard.press('ControlOrMeta+2')
      expect(await tabTitles(page)).toEqual(['Pods\n2 contexts', 'Services'])
      const contextStatus = page.getByRole('region', { name: 'Context status' })
      await expect(contextStatus).toContainText('Live updates from 0 of 2 contexts')
      await contextStatus.getByRole('button', { name: 'Open west' }).press('Enter')
      await contextStatus.getByRole('button', { name: 'Open east' }).press('Enter')
      await expect(page.getByRole('contentinfo')).toContainText('700 rows')
      await expect
        .poll(() => podGrid(page).evaluate(grid => Math.abs(grid.scrollTop)))
        .toBeGreaterThan(top - 40)
    } finally {
      await second.stop()
    }
  } finally {
    await first.stop()
    await rm(dataFolder, { recursive: true, force: true })
  }
})

test('opens, reorders and closes contexts', async ({ page, open }) => {
  await open({ kubeconfig: clusters.kubeconfig })
  await expect(contextRow(page)).toBeVisible()

  await test.step('the focus follows navigation', async () => {
    const view = page.locator('[data-view-active]')
    await runInPalette(page, 'Create support bundle')
    await expect(page).toHaveURL(/diagnostics/)
    await expect(view).toBeFocused()
    await runInPalette(page, 'All contexts')
    // A closed context focuses its Open button.
    await openContextPods(page, 'north')
    await expect(podGrid(page).getByRole('row').nth(3)).toBeVisible()
    const route = new URL(page.url()).hash
    await contextRail(page).getByRole('button', { name: 'north' }).press('Delete')
    await page.evaluate(hash => {
      location.hash = hash
    }, route)
    await expect(page.getByRole('button', { name: 'Open', exact: true })).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(podGrid(page).getByRole('row').nth(3)).toBeVisible()
  })

  await test.step('reorders contexts and updates their Ctrl+number shortcuts', async () => {
    for (const name of ['east', 'west']) await openContextPods(page, name)
    const getContextOrder = () =>
      contextRail(page)
        .getByRole('listitem')
        .getByRole('button')
        .evaluateAll(tiles => tiles.map(tile => tile.getAttribute('aria-label')))
    await expect.poll(getContextOrder).toEqual(['north', 'east', 'west'])
    await contextRail(page).getByRole('button', { name: 'west' }).focus()
    await page.keyboard.press('Alt+ArrowUp')
    await expect.poll(getContextOrder).toEqual(['north', 'west', 'east'])
    await page.keyboard.press('Alt+ArrowUp')
    await expect.poll(getContextOrder).toEqual(['west', 'north', 'east'])
    await page.keyboard.press('ControlOrMeta+3')
    await expect(page.getByRole('heading', { name: 'east', level: 1, exact: true })).toBeVisible()
    await contextRail(page).getByRole('button', { name: 'west' }).press('Delete')
    await expect.poll(getContextOrder).toEqual(['north', 'east'])
    await expectAccessible(page)
  })

  await test.step('a tab reports that its context was removed from the kubeconfig', async () => {
    await page.keyboard.press('ControlOrMeta+1')
    await expect(page.getByRole('heading', { name: 'north', level: 1, exact: true })).toBeVisible()
    await expect(podGrid(page).getByRole('row').nth(2)).toBeVisible()
    const route = new URL(page.url()).hash
    await contextRail(page).getByRole('button', { name: 'north' }).press('Delete')
    await clusters.retainContexts(['east', 'west'])
    await page.evaluate(hash => {
      location.hash = hash
    }, route)
    await expect(page.getByRole('heading', { name: 'Context not found' })).toBeVisible()
    await page.getByRole('button', { name: 'Close tabs' }).press('Enter')
    await expect(page.getByRole('grid', { name: 'Contexts' })).toBeVisible()
  })
})
