import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { createApplicationsManifest } from '../../support/driftApplications.ts'
import { readSavedSettings } from '../app.ts'
import { openCaveats } from '../caveats.ts'
import { replicaLimitYaml } from '../exampleClusters.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { findLayoutProblems } from '../layoutProblems.ts'
import { openInSidebar, runCommand, sectionTabs } from '../navigation.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

async function writeTestFile(name: string, text: string): Promise<string> {
  const path = test.info().outputPath(name)
  await writeFile(path, text)
  return path
}

/** Returns a data folder that has these settings. */
async function createDataFolder(settings: Partial<Settings>): Promise<string> {
  const home = test.info().outputPath('home')
  const folder = settingsFolder(isolatedEnv(home), process.platform)
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, 'settings.json'), JSON.stringify(settings))
  return home
}

/** Serves every context under its own path. Holds all requests until `failAll`. */
async function startHoldingServer() {
  const contacted = new Set<string>()
  let held: ServerResponse[] | null = []
  const server = createServer(({ url = '' }, response) => {
    contacted.add(url.split('/')[1] ?? '')
    if (held === null) response.writeHead(401).end()
    else held.push(response)
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return {
    getContacted: () => [...contacted].sort(),
    toKubeconfig: (names: readonly string[], user: object = {}) =>
      JSON.stringify({
        clusters: names.map(name => ({ name, cluster: { server: `${origin}/${name}` } })),
        users: names.map(name => ({ name, user })),
        contexts: names.map(name => ({ name, context: { cluster: name, user: name } })),
      }),
    failAll: () => {
      for (const response of held ?? []) response.writeHead(401).end()
      held = null
    },
    stop: () => server.close().closeAllConnections(),
  }
}

const summaryRow = (page: Page, name: string | RegExp) =>
  page
    .getByRole('table', { name: 'Clusters' })
    .getByRole('row')
    .filter({ has: page.getByRole('rowheader', { name, exact: true }) })

test('opens a group a few contexts at a time, and contacts no other context', async ({ page, open }) => {
  const server = await startHoldingServer()
  const members = ['a', 'b', 'c', 'd', 'e']
  const kubeconfig = await writeTestFile('config', server.toKubeconfig([...members, 'other']))
  const exec = {
    apiVersion: 'client.authentication.k8s.io/v1',
    command: 'no-such-plugin',
    interactiveMode: 'Never',
  }
  const added = await writeTestFile(
    'added',
    // Credentials are sent only over TLS.
    server.toKubeconfig(['declined', 'allowed'], { exec }).replaceAll('http:', 'https:'),
  )
  const contexts = [
    ...[...members, 'gone'].map(name => `${kubeconfig}#${name}`),
    `${added}#declined`,
    `${added}#allowed`,
    'sample',
  ]
  const app = await open({
    kubeconfig,
    dataFolder: await createDataFolder({
      kubeconfigPaths: [added],
      clusterGroups: [{ name: 'prod', contexts }],
    }),
  })
  const rail = page.getByRole('navigation', { name: 'Contexts' })

  await test.step('shows a group and its drift without connecting', async () => {
    await page.getByRole('button', { name: /Group$/ }).click()
    await page.getByRole('option', { name: 'prod' }).click()
    await expect(summaryRow(page, 'a')).toContainText('not open')
    await expect(summaryRow(page, /gone$/)).toContainText('not found in any kubeconfig')
    await page.getByRole('tab', { name: 'Drift' }).click()
    await expect(page).toHaveURL(/#\/drift\?group=prod$/)
    await expect(page.getByRole('main')).toContainText('Not open: a, b')
    await page.keyboard.press('ArrowLeft')
    await expect(summaryRow(page, 'a')).toBeVisible()
    expect(server.getContacted()).toEqual([])
  })

  await test.step('asks before running a plugin, and connects three contexts at a time', async () => {
    await page.getByRole('button', { name: 'Open prod' }).click()
    const dialog = page.getByRole('dialog', { name: /credential plugin/ })
    await expect(dialog).toContainText('Context declined')
    await dialog.getByRole('button', { name: 'Cancel' }).click()
    await expect(dialog).toContainText('Context allowed')
    await dialog.getByRole('button', { name: 'Allow and open' }).click()
    await expect(summaryRow(page, 'allowed')).toContainText('queued')
    await expect(summaryRow(page, 'd')).toContainText('queued')
    await expect.poll(server.getContacted).toEqual(['a', 'b', 'c'])
    server.failAll()
    await expect(summaryRow(page, 'e')).toContainText('sign-in required')
    await expect(rail.getByRole('button', { name: /^allowed/ })).toBeVisible()
    await expect(summaryRow(page, 'declined')).toContainText('not open')
  })

  await test.step('shows the counts of a connected cluster as links to its views', async () => {
    const links = summaryRow(page, 'Sample cluster').getByRole('link')
    const count = /^(At least )?[1-9]/
    await expect(links).toHaveText(['Sample cluster', /^v1\.36/, count, count, count, /for 1\.37$/])
    expect(await links.evaluateAll(all => all.map(link => link.getAttribute('href')?.split('/')[3]))).toEqual(
      [undefined, 'overview', 'overview', 'findings', 'policies', 'upgrade'],
    )
    await expectAccessible(page)
  })

  await test.step('saves, renames and deletes a group', async () => {
    const dialog = page.getByRole('dialog', { name: /group$/ })
    const saveAs = async (name: string) => {
      await dialog.getByRole('textbox', { name: 'Name' }).fill(name)
      await page.keyboard.press('Enter')
    }
    const getSavedNames = async () =>
      (JSON.parse(await readSavedSettings(app)) as Settings).clusterGroups.map(({ name }) => name)
    await page.getByRole('button', { name: 'New group…' }).click()
    await saveAs('prod')
    await expect(dialog.getByRole('alert')).toHaveText('A group named prod already exists.')
    await expectAccessible(page)
    await saveAs('all')
    await page.getByRole('button', { name: 'Edit group…' }).click()
    await saveAs('west')
    await expect.poll(getSavedNames).toEqual(['prod', 'west'])
    await page.getByRole('button', { name: 'Edit group…' }).click()
    await dialog.getByRole('button', { name: 'Delete group' }).click()
    await expect.poll(getSavedNames).toEqual(['prod'])
  })
  expect(server.getContacted().filter(name => name !== 'allowed')).toEqual(members)
  server.stop()
})

const policyYaml = (max: number, action: string): string => `
apiVersion: v1
kind: Namespace
metadata: {name: default}
${replicaLimitYaml('default', max, action)}`
const markupRoleYaml = `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "<i>staging-only"}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
`

test('shows how production differs from staging, and exports that', async ({ page, open }) => {
  const staging = await writeTestFile('staging', policyYaml(2, 'Deny') + markupRoleYaml)
  const production = await writeTestFile('production', policyYaml(100, 'Warn'))
  const partial = await writeTestFile('partial', 'apiVersion: v1\nkind: Namespace\nmetadata: {name: default}')
  await open({
    dataFolder: await createDataFolder({
      snapshots: [
        { id: 'snapshot-s', paths: [staging], assumeComplete: true },
        { id: 'snapshot-p', paths: [production], assumeComplete: true },
        { id: 'snapshot-x', paths: [partial] },
      ],
      clusterGroups: [{ name: 'shop', contexts: ['snapshot-s', 'snapshot-p'] }],
      // `fleet` is the released route of Policies > Clusters.
      tabs: { 'snapshot-p': { addresses: ['#/c/snapshot-p/fleet'], active: 0 } },
    }),
  })
  const grid = page.getByRole('grid', { name: 'Drift' })
  const policyCell = grid.getByRole('row', { name: /replica-limit/ }).getByRole('gridcell')
  const roleCells = grid.getByRole('row', { name: /<i>staging-only/ }).getByRole('gridcell')
  const comparison = page.getByRole('region', { name: 'Comparison' })
  await page.getByRole('button', { name: 'Open shop' }).click()
  await expect(summaryRow(page, 'staging').getByRole('link').nth(4)).toHaveText('1 of 1')
  await expect(summaryRow(page, 'production').getByRole('link').nth(4)).toHaveText('0 of 1')

  await test.step('redirects a saved tab of the former Clusters view only once', async () => {
    await summaryRow(page, 'production').getByRole('link').first().click()
    await expect(page).toHaveURL(/#\/drift\?reference=snapshot-p$/)
    await page
      .getByRole('navigation', { name: 'Contexts' })
      .getByRole('button', { name: /^production/ })
      .click()
    await expect(page).toHaveURL(/snapshot-p\/overview$/)
  })

  await test.step('takes at most three actions from Overview, by its tab or the palette', async () => {
    await page
      .getByRole('navigation', { name: 'Contexts' })
      .getByRole('button', { name: /^staging/ })
      .click()
    await page.getByRole('heading', { name: 'Overview of staging' }).waitFor()
    await sectionTabs(page).getByRole('link', { name: 'Drift' }).click()
    await expect(grid).toBeVisible()
    await page
      .getByRole('navigation', { name: 'Contexts' })
      .getByRole('button', { name: /^staging/ })
      .click()
    await openInSidebar(page, 'Overview')
    await page.getByRole('heading', { name: 'Overview of staging' }).waitFor()
    await runCommand(page, 'drift')
    await expect(policyCell).toContainText('Warn here, Deny in staging')
    await page.getByRole('button', { name: 'Copy Markdown' }).click()
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toMatch(/replica-limit \|.*Warn here/)
  })

  await test.step('opens the diff of the parameter by keyboard, and keeps it in the URL', async () => {
    await grid.press('Enter')
    await comparison.getByRole('tab', { name: /param/i }).press('Enter')
    await expect(comparison.getByRole('table', { name: 'Differences' })).toContainText(/max: .?100/)
    await expect(comparison.getByRole('link', { name: /^ConfigMap default\/replica-limit/ })).toHaveCount(2)
    await expectAccessible(page)
    await page.setViewportSize({ width: 1024, height: 700 })
    await expect.poll(() => findLayoutProblems(page)).toEqual([])
    await comparison.getByRole('link', { name: /in production$/ }).click()
    await page.goBack()
    await expect(comparison).toContainText('replica-limit')
  })

  await test.step('marks a difference as expected', async () => {
    await comparison.getByRole('button', { name: 'Mark as expected' }).click()
    await expect(policyCell).toContainText('(expected)')
    await comparison.getByRole('button', { name: 'Unmark as expected' }).click()
    await expect(policyCell).not.toContainText('(expected)')
    await page.keyboard.press('Escape')
    await expect(comparison).toHaveCount(0)
    await expect(grid).toBeFocused()
  })

  await test.step('saves all rows as CSV, whatever the filter', async () => {
    await page.getByRole('textbox', { name: 'Filter objects' }).fill('clusterrole')
    await expect(grid.getByRole('rowheader')).toHaveText([/^<i>staging-only/])
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await page.getByRole('menuitem', { name: 'CSV…' }).click()
    await page.getByRole('textbox', { name: 'Folder' }).fill(test.info().outputPath('export'))
    await page.keyboard.press('Enter')
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
    expect(await readFile(test.info().outputPath('export', 'drift.csv'), 'utf8')).toContain('replica-limit')
  })

  await test.step('shows an object that a partial snapshot lacks as unknown', async () => {
    await page.getByRole('button', { name: /^Compare with/ }).click()
    await page.getByRole('option', { name: 'partial' }).click()
    await page.keyboard.press('Escape')
    await expect(roleCells).toHaveText([/^missing/i, /^Unknown/])
    await expect(page.getByRole('heading', { name: /^Incomplete: / })).toBeVisible()
    await expect(await openCaveats(page.getByRole('main'))).toContainText('partial: ')
    await page.keyboard.press('Escape')
    await roleCells.first().click()
    await expect(comparison).toContainText('kind: ClusterRole')
    await expect(comparison).not.toContainText('null')
  })
})

test('shows which version of an application runs in each cluster', async ({ page, open }) => {
  const snapshots = await Promise.all(
    ['staging', 'production'].map(async name => ({
      id: `snapshot-${name}`,
      paths: [await writeTestFile(name, createApplicationsManifest(name === 'staging'))],
      assumeComplete: true as const,
    })),
  )
  const clusterGroups = [{ name: 'shop', contexts: snapshots.map(({ id }) => id) }]
  await open({ dataFolder: await createDataFolder({ snapshots, clusterGroups }) })
  await page.getByRole('button', { name: 'Open shop' }).click()
  await page.getByRole('tab', { name: 'Drift' }).click()
  const grid = page.getByRole('grid', { name: 'Drift' })
  const cellsOf = (name: string) => grid.getByRole('row', { name }).getByRole('gridcell')
  const comparison = page.getByRole('region', { name: 'Comparison' })
  await expect(cellsOf('shop/cart')).toHaveText(['3.1', '3.1'])
  await expect(cellsOf('shop/checkout')).toHaveText(['2.0', 'Unfinished rollout to 2.0'])
  await expect(cellsOf('shop/widgets')).toHaveText(['v1.5.0', /^v1.4.2 .*1 CRD/])
  await expect(grid.getByRole('rowheader')).toHaveText([
    /widgets/,
    /developers RoleBinding/,
    /checkout/,
    /cart/,
  ])
  await expect(page.getByText(/^Not compared: .*ConfigMaps/)).toBeVisible()

  await cellsOf('shop/widgets').last().click()
  await expect(comparison.getByRole('link')).toHaveCount(4)
  await expect(comparison).toContainText('registry.example.com/widgets:v1.4.2')
  await expectAccessible(page)
  await page.setViewportSize({ width: 1024, height: 700 })
  await expect.poll(() => findLayoutProblems(page)).toEqual([])
  await comparison.getByRole('button', { name: 'Mark as expected' }).click()
  await expect(page.getByRole('heading', { name: / 1 of 7 objects differs$/ })).toBeVisible()
  await comparison.getByRole('link', { name: 'manager', exact: true }).click()
  await expect(comparison.getByRole('table', { name: 'Differences' })).toContainText('widgets:v1.4.2')
})
