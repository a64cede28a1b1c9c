import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { startClusterSet } from '../clusterSet.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import {
  goTo,
  openInSidebar,
  openPods,
  openSection,
  pinTab,
  sectionTabs,
  sidebar,
  tabBar,
} from '../navigation.ts'

const tabs = (page: Page) => tabBar(page).getByRole('link')

async function runInPalette(page: Page, text: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type(text)
  await page.keyboard.press('Enter')
}

test('navigates with the sidebar and preview tabs', async ({ page, open }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await open()

  await test.step('lands on Overview with a sidebar that fits 1440×900', async () => {
    await expect(page).toHaveURL(/#\/c\/sample\/overview$/)
    await expect(sidebar(page).getByRole('link')).toHaveText([
      /^Overview/,
      'Map',
      'Policies',
      'Webhooks',
      'Trace',
      /^Findings/,
      'Access',
      'Network',
      'Pods',
      'Deployments',
      'Helm releases',
      'APIs',
    ])
    await expect(sidebar(page).getByRole('button', { expanded: true })).toHaveCount(0)
    expect(await sidebar(page).evaluate(nav => nav.scrollHeight - nav.clientHeight)).toBe(0)
    await expectAccessible(page)
  })

  await test.step('views are grouped under their sidebar entry and keep their old URLs', async () => {
    // Maps each sidebar entry to its view titles and URL segments. Some segments are former view names.
    for (const [entry, paths] of Object.entries({
      Overview: { Overview: 'overview', Events: 'events', Timeline: 'timeline', Usage: 'usage' },
      Policies: {
        Policies: 'policies',
        Coverage: 'coverage',
        Violations: 'audit',
        Playground: 'scratchpad',
      },
      APIs: { APIs: 'apis', Upgrade: 'upgrade' },
      Changes: { Drafts: 'drafts', History: 'journal' },
    })) {
      await openInSidebar(page, ...(entry === 'Changes' ? ['Tools', entry] : [entry]))
      await expect(sectionTabs(page).getByRole('link')).toHaveText([
        ...Object.keys(paths),
        ...(entry === 'Overview' ? ['Drift'] : []),
      ])
      for (const [title, path] of Object.entries(paths)) {
        await openSection(page, title)
        await expect(page).toHaveURL(new RegExp(`/${path}($|\\?)`))
        await expect(sidebar(page).locator('[aria-current]')).toHaveAttribute('title', entry)
        await expect(tabs(page)).toHaveText([new RegExp(`^${title}`)])
      }
    }
  })

  await test.step('the sidebar does not restore a filter that came from a link', async () => {
    await goTo(page, 'l/apps/v1/deployments?q=is%3Adegraded')
    const filter = page.getByRole('textbox', { name: 'Filter Deployments' })
    await expect(filter).toHaveValue('is:degraded')
    await openInSidebar(page, 'Pods')
    await openInSidebar(page, 'Deployments')
    await expect(filter).toHaveValue('')
  })

  await test.step('reuses the preview tab until it is pinned', async () => {
    await openInSidebar(page, 'Pods')
    await page.getByRole('textbox', { name: 'Filter Pods' }).fill('ledger')
    await expect(page).toHaveURL(/q=ledger/)
    await openInSidebar(page, 'Networking', 'Services')
    await expect(tabs(page)).toHaveText(['Services'])
    await openInSidebar(page, 'Pods')
    await expect(page.getByRole('textbox', { name: 'Filter Pods' })).toHaveValue('ledger')

    await pinTab(page)
    await sidebar(page).getByRole('link', { name: 'Webhooks' }).dblclick()
    await openInSidebar(page, 'Findings')
    await runInPalette(page, 'pin tab')
    await openInSidebar(page, 'Overview')
    await expect(tabs(page)).toHaveText(['Pods', 'Webhooks', 'Findings', 'Overview'])
    await expect(tabBar(page).locator('[data-preview]')).toHaveText(['Overview'])
  })
})

test('pins edited tabs and fits the dock in a small window', async ({ page, open }) => {
  await open()

  await test.step('editing pins a tab', async () => {
    await goTo(page, 'scratchpad')
    await page.locator('[data-view-active] .cm-content[contenteditable=true]').first().click()
    await page.keyboard.type('1 + 1')
    await goTo(page, 'o/apps/v1/deployments/shop/web/summary')
    await expect(page.getByRole('heading', { name: 'web', level: 1 })).toBeVisible()
    await page.keyboard.press('e')
    await expect(tabs(page)).toHaveText(['Playground', /^web.*Deployment$/, /edit$/])
    await expect(tabBar(page).locator('[data-preview]')).toHaveCount(0)
  })

  await test.step('the view and the dock both show log lines at 1024×700', async () => {
    await page.setViewportSize({ width: 1024, height: 700 })
    await openPods(page)
    await page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(1).click()
    await page.keyboard.press('l')
    const dock = page.getByRole('region', { name: 'Dock' })
    await goTo(page, 'o/apps/v1/deployments/shop/web/logs')
    for (const pane of [page.locator('[data-view-active]'), dock]) {
      const lines = pane.getByRole('grid')
      await expect(lines).toBeInViewport({ ratio: 1 })
      // Six lines of 20 pixels.
      await expect.poll(() => lines.evaluate(grid => grid.clientHeight)).toBeGreaterThanOrEqual(120)
    }
    await runInPalette(page, 'port forwards')
    const getTabHighlights = () =>
      dock
        .getByRole('tab')
        .evaluateAll(elements =>
          elements.map(tab => getComputedStyle(tab.parentElement ?? tab).boxShadow !== 'none'),
        )
    await expect.poll(getTabHighlights).toEqual([false, true])
  })
})

test("lists start in the kubeconfig's namespace unless the user chose otherwise", async ({ page, open }) => {
  const clusters = await startClusterSet([{ name: 'team', pods: 20 }])
  try {
    const config = JSON.parse(await readFile(clusters.kubeconfig, 'utf8'))
    config.contexts[0].context.namespace = 'shop'
    await writeFile(clusters.kubeconfig, JSON.stringify(config))
    await open({ kubeconfig: clusters.kubeconfig })
    const row = page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /^team/ })
    await row.dblclick()
    await openInSidebar(page, 'Pods')
    await expect(page).toHaveURL(/\/pods\?ns=shop$/)
    await runInPalette(page, 'svc')
    await expect(page).toHaveURL(/\/services\?ns=shop$/)
    await openInSidebar(page, 'Cluster', 'Nodes')
    await expect(page).toHaveURL(/\/nodes$/)

    await page.getByRole('button', { name: 'All contexts' }).click()
    await row.click()
    await page.getByRole('button', { name: 'Namespaces: shop' }).click()
    await page.getByRole('button', { name: 'Clear selection' }).click()
    await page.keyboard.press('Escape')
    await row.dblclick()
    await openInSidebar(page, 'Deployments')
    await expect(page).toHaveURL(/\/deployments$/)
  } finally {
    await clusters.stop()
  }
})

test('kinds with the same name show their API group', async ({ page, open }) => {
  const file = test.info().outputPath('clusters.yaml')
  const groups = ['cluster.x-k8s.io', 'postgresql.cnpg.io']
  const objects = groups.map(group => `apiVersion: ${group}/v1\nkind: Cluster\nmetadata: { name: main }\n`)
  await writeFile(file, objects.join('---\n'))
  await open({ args: ['--snapshot', file] })
  await expect(page.getByRole('heading', { name: 'clusters.yaml', level: 1, exact: true })).toBeAttached()
  for (const group of groups) {
    await openInSidebar(page, 'Custom resources', group, `Clusters · ${group}`)
    await expect(tabs(page).last()).toHaveText(`Clusters${group}`)
    await expect(page.getByRole('row', { name: /main/ })).toBeVisible()
    await pinTab(page)
  }
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('main')
  for (const group of groups)
    await expect(page.getByRole('option', { name: `main Cluster · ${group}` })).toBeVisible()
})

test('custom shortcuts in settings.json replace the defaults', async ({ page, open }) => {
  const dataFolder = test.info().outputPath('home')
  const folder = settingsFolder(isolatedEnv(dataFolder), process.platform)
  await mkdir(folder, { recursive: true })
  const shortcuts = { palette: ['Mod P'], nextRow: ['Alt N'], summary: ['o'] }
  await writeFile(join(folder, 'settings.json'), JSON.stringify({ shortcuts }))
  await open({ dataFolder })
  await openPods(page)
  const pods = page.getByRole('grid', { name: 'Pods' })
  // The active row follows its Pod when rows arrive above it, so wait for all 42 sample Pods.
  await expect(pods).toHaveAttribute('aria-rowcount', '43')
  // Only the two Alt+N presses have an effect. The other keys are defaults that were overridden.
  for (const key of ['ControlOrMeta+k', 'Alt+n', 'j', 'd', 'Alt+n']) await page.keyboard.press(key)
  const activeRowId = await pods.getAttribute('aria-activedescendant')
  await expect(page.locator(`[id="${activeRowId}"]`)).toHaveAttribute('aria-rowindex', '3')
  await page.keyboard.press('o')
  await expect(page).toHaveURL(/summary$/)
  await page.keyboard.press('ControlOrMeta+p')
  await expect(page.getByRole('dialog', { name: 'Command palette' })).toBeVisible()
})
