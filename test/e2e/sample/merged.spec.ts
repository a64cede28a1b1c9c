import type { Page } from '@playwright/test'
import type { AppOptions } from '../app.ts'
import { type ClusterSet, startClusterSet } from '../clusterSet.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, openPods } from '../navigation.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

let clusters: ClusterSet

type OpenApp = (options: AppOptions) => Promise<unknown>

test.beforeAll(async () => {
  clusters = await startClusterSet([
    { name: 'east', pods: 40 },
    { name: 'west', pods: 30 },
    { name: 'unopened', pods: 10 },
    { name: 'dead', failure: 'refusing' },
    { name: 'login', failure: 'unauthorized' },
    { name: 'denied', failure: 'denying' },
    { name: 'notFound', failure: 'notFound' },
    { name: 'silent', failure: 'silent' },
  ])
})
test.afterAll(() => clusters.stop())

/** Opens a context from the command palette. */
async function openByName(page: Page, name: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type(name)
  await expect(page.getByRole('option', { name: new RegExp(`^${name}`) }).first()).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('navigation', { name: 'Contexts' }).getByRole('button', { name })).toBeVisible()
  if (['east', 'west'].includes(name)) await openPods(page)
}

/** Starts the app and opens the given contexts in order. */
async function openContexts(page: Page, open: OpenApp, ...names: readonly string[]): Promise<void> {
  await open({ kubeconfig: clusters.kubeconfig })
  await expect(page.getByRole('grid', { name: 'Contexts' }).getByRole('row').nth(5)).toBeVisible()
  for (const name of names) await openByName(page, name)
}

const contextStatus = (page: Page) => page.getByRole('region', { name: 'Context status' })
const podsGrid = (page: Page) => page.getByRole('grid', { name: 'Pods' })

/** Removes the other contexts and the filter from the list. */
async function showCurrentContextOnly(page: Page): Promise<void> {
  await goTo(page, 'l/core/v1/pods')
  await expect(contextStatus(page)).toHaveCount(0)
}

test('a multi-context list tolerates failing contexts', async ({ page, open }) => {
  await openContexts(page, open, 'east', 'west', 'dead', 'login', 'denied', 'notFound', 'silent')

  await test.step('shows the status of each context while the others stay live', async () => {
    await page.keyboard.press('ControlOrMeta+1')
    await expect(podsGrid(page).getByRole('row').nth(3)).toBeVisible()
    await page.getByRole('button', { name: /^Contexts: east/ }).focus()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('dialog', { name: 'Contexts in this list' })).toBeVisible()
    await expectAccessible(page)
    await page.getByRole('button', { name: 'Select open contexts' }).focus()
    await page.keyboard.press('Enter')
    await page.keyboard.press('Escape')
    await expect(page.getByRole('contentinfo')).toContainText('70 rows')
    await expect(page.getByRole('contentinfo')).toContainText('some data not live')
    await expect(contextStatus(page)).toContainText('Live updates from 2 of 7 contexts')
    await contextStatus(page).getByRole('button').first().focus()
    await page.keyboard.press('Enter')
    const statusRow = (name: string) => contextStatus(page).getByRole('listitem').filter({ hasText: name })
    await expect(statusRow('dead')).toContainText('unreachable')
    await expect(statusRow('dead')).toContainText('refused')
    await expect(statusRow('login')).toContainText('login required')
    await expect(statusRow('denied')).toContainText('forbidden')
    await expect(statusRow('notFound')).toContainText('kind not served')
    await expect(statusRow('silent')).toContainText(/connecting|unreachable/)
    await expect(statusRow('east')).toContainText('live')
    await expectAccessible(page)
    await contextStatus(page).getByRole('button', { name: 'Remove dead' }).press('Enter')
    await expect(statusRow('dead')).toHaveCount(0)
    expect(page.url()).not.toContain('with=dead')
  })

  await test.step('is accessible in both themes at 1024 × 700', async () => {
    await page.setViewportSize({ width: 1024, height: 700 })
    await showCurrentContextOnly(page)
    await page.getByRole('button', { name: /^Contexts: east/ }).press('Enter')
    for (const name of ['dead', 'denied']) await page.getByRole('option', { name }).click()
    await page.keyboard.press('Escape')
    await expect(contextStatus(page)).toContainText('Live updates from 1 of 3 contexts')
    await expect(contextStatus(page).getByRole('listitem')).toHaveCount(2)
    const toolbar = await page.getByRole('toolbar', { name: 'Pods toolbar' }).boundingBox()
    expect(toolbar?.height, 'the toolbar fits on one line').toBeLessThan(50)
    await expectAccessibleInBothThemes(page)
  })
})

test('adds and removes the contexts of a multi-context list', async ({ page, open }) => {
  await openContexts(page, open, 'east', 'west')

  await test.step('adds a context from the URL, filters by context, and opens an object in its own context', async () => {
    await expect(page).toHaveURL(/#\/c\/.*\/l\/core\/v1\/pods/)
    const westHash = new URL(page.url()).hash
    const parseContextId = (hash: string) => decodeURIComponent(hash.split('/')[2] ?? '')
    await page.keyboard.press('ControlOrMeta+1')
    await expect(page.getByRole('heading', { name: 'east', level: 1, exact: true })).toBeVisible()
    const eastHash = new URL(page.url()).hash
    await page.evaluate(
      ([hash, id]) => {
        location.hash = `${hash}?with=${encodeURIComponent(id ?? '')}`
      },
      [eastHash.split('?')[0], parseContextId(westHash)],
    )
    await expect(page.getByRole('contentinfo')).toContainText('70 rows')
    await expect(podsGrid(page).getByRole('columnheader', { name: 'Context' })).toBeVisible()
    await page.keyboard.press('/')
    await page.keyboard.type('context=west')
    await expect(page.getByRole('contentinfo')).toContainText('30 match')
    await page.keyboard.press('Enter')
    await page.keyboard.press('j')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('tablist', { name: /^Tabs for Pod/ })).toBeVisible()
    expect(parseContextId(new URL(page.url()).hash)).toBe(parseContextId(westHash))
    await page.keyboard.press('[')
    await expect(page.getByRole('textbox', { name: 'Filter Pods' })).toHaveValue('context=west')
    await expect(page.getByRole('contentinfo')).toContainText('30 match')
    await showCurrentContextOnly(page)
  })

  await test.step('Enter and the arrow keys select contexts from the search field, which keeps the focus', async () => {
    await expect(podsGrid(page).getByRole('row').nth(3)).toBeVisible()
    const button = page.getByRole('button', { name: /^Contexts: east/ })
    await button.press('Enter')
    await page.keyboard.type('west')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('option', { name: 'west' })).toHaveAttribute('aria-selected', 'true')
    await expect(page.getByRole('textbox', { name: 'Find a context' })).toBeFocused()
    await page.keyboard.press('ArrowDown')
    await expect(page.getByRole('option', { name: 'west' })).toBeFocused()
    await page.keyboard.press('Space')
    await expect(page.getByRole('option', { name: 'west' })).toHaveAttribute('aria-selected', 'false')
    await page.getByRole('textbox', { name: 'Find a context' }).fill('unop')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('button', { name: 'Open unopened and add it to this list' })).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(button).toBeFocused()
  })

  await test.step('stays live when the context it was opened from is closed, and can reopen that context', async () => {
    await page.keyboard.press('ControlOrMeta+2')
    await openPods(page)
    await page.getByRole('button', { name: /^Contexts: west/ }).press('Enter')
    await page.getByRole('button', { name: 'Select open contexts' }).press('Enter')
    await page.keyboard.press('Escape')
    await expect(contextStatus(page)).toContainText('Live updates from all 2 contexts')
    const mergedListHash = new URL(page.url()).hash
    await page
      .getByRole('navigation', { name: 'Contexts' })
      .getByRole('button', { name: 'west' })
      .press('Delete')
    await page.evaluate(hash => {
      location.hash = hash
    }, mergedListHash)
    await expect(contextStatus(page)).toContainText('Live updates from 1 of 2 contexts')
    await expect(podsGrid(page).getByRole('row').nth(3)).toBeVisible()
    await expect(contextStatus(page)).toContainText('not open')
    await contextStatus(page).getByRole('button', { name: 'Open west' }).press('Enter')
    await expect(contextStatus(page)).toContainText('Live updates from all 2 contexts')
    await expect(page.getByRole('contentinfo')).toContainText('70 rows')
    await page.keyboard.press('ControlOrMeta+1')
    await expect(page.getByRole('heading', { name: 'east', level: 1, exact: true })).toBeVisible()
  })

  await test.step('opens and adds a closed context only on request', async () => {
    await expect(podsGrid(page).getByRole('row').nth(3)).toBeVisible()
    const contextNav = page.getByRole('navigation', { name: 'Contexts' })
    await page.getByRole('button', { name: /^Contexts: east/ }).press('Enter')
    await page.keyboard.type('unopen')
    await expect(contextNav.getByRole('button', { name: /unopened/ })).toHaveCount(0)
    await page.getByRole('button', { name: 'Open unopened and add it to this list' }).press('Enter')
    await page.keyboard.press('Escape')
    await expect(contextNav.getByRole('button', { name: /unopened/ })).toBeVisible()
    await expect(page.getByRole('contentinfo')).toContainText('50 rows')
    await expect(contextStatus(page)).toContainText('Live updates from all 2 contexts')
  })
})
