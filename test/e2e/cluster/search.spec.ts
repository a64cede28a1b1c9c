import { writeFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { type Cluster, startProxy } from '../../cluster/harness/index.ts'
import { sidebar } from '../navigation.ts'
import { problemRows, toggleRow } from '../overview.ts'
import { expect, expectAccessible, realisticFixture, test } from '../realistic.ts'

const problemsRegion = (page: Page): Locator => page.getByRole('region', { name: 'Problems' })
const paletteStatus = (page: Page): Locator => page.getByRole('dialog').getByRole('status')
const contextButton = (page: Page, name: string): Locator =>
  page.getByRole('navigation', { name: 'Contexts' }).getByRole('button', { name, exact: true })

async function typeInPalette(page: Page, text: string, key?: 'Enter'): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox').fill(text)
  if (key !== undefined) await page.keyboard.press(key)
}

/** Opens an object from the palette once it is the top result, since other kinds share its name. */
async function openObject(page: Page, kind: string, name: string): Promise<void> {
  await typeInPalette(page, name)
  await expect(page.getByRole('option', { selected: true })).toHaveAccessibleName(
    new RegExp(`^${name} ${kind}`),
  )
  await page.keyboard.press('Enter')
}

/** Creates a Deployment whose Pods need a PVC that does not exist. */
function createBrokenDeployment(cluster: Cluster, namespace: string, name: string): Promise<void> {
  const labels = { app: name }
  const containers = [{ name: 'app', image: 'app:1' }]
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'lost-data' } }]
  return cluster.apply(
    JSON.stringify({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace, labels: { temporary: 'true' } },
      spec: {
        replicas: 2,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: { containers, volumes },
        },
      },
    }),
  )
}

test.afterEach(async ({ cluster }) => {
  await cluster.kubectl(['delete', 'deployments', '-A', '-l', 'temporary', '--cascade=foreground'])
})

test('the palette opens objects and Helm releases by name', async ({ page, openOverview }) => {
  await openOverview()
  await openObject(page, 'Certificate', realisticFixture.certificate.name)
  await expect(page).toHaveURL(/\/certificates\/gateways\/public-tls/)
  await openObject(page, 'Deployment', 'checkout')
  await expect(page).toHaveURL(/\/deployments\/shop\/checkout/)
  await typeInPalette(page, 'helm checkout', 'Enter')
  await expect(page).toHaveURL(/\/helm.*checkout/)
  await typeInPalette(page, 'workloads-must-not')
  await expect(paletteStatus(page)).toContainText('Showing the first 50 of 600 objects')
  await expectAccessible(page)
})

test('late results never move the selection, and Enter waits for a match', async ({
  page,
  open,
  cluster,
}) => {
  const proxy = await startProxy(cluster)
  try {
    await open({ kubeconfig: proxy.kubeconfig })
    await page.getByRole('row', { name: /127\.0\.0\.1/ }).dblclick()
    await expect(page).toHaveURL(/\/overview$/)
    const stallListRequests = () =>
      proxy.addFault({ action: 'stall', match: { path: '/(deployments|gateways)\\?', watch: false } })
    await stallListRequests()
    await typeInPalette(page, 'checkout')
    await expect(paletteStatus(page)).toHaveText('Searching… 2 kinds left')
    await page.keyboard.press('ArrowDown')
    const selectedText = (await page.getByRole('option').nth(1).textContent()) ?? ''
    await proxy.clearFaults()
    await expect(page.getByRole('option', { name: /^checkout Deployment/ })).toBeAttached()
    await expect(page.getByRole('option').nth(1)).toHaveText(selectedText)
    await expect(page.getByRole('option').nth(1)).toHaveAttribute('aria-selected', 'true')
    await page.keyboard.press('Escape')

    await stallListRequests()
    await createBrokenDeployment(cluster, 'shop', 'brand-new')
    await typeInPalette(page, 'brand-new deploy', 'Enter')
    await expect(paletteStatus(page)).toContainText('The best match will open')
    await proxy.clearFaults()
    await expect(page).toHaveURL(/\/deployments\/shop\/brand-new/)
  } finally {
    await proxy.stop()
  }
})

test('Overview reports no problems when healthy, and groups failures by their cause', async ({
  page,
  openOverview,
  cluster,
}) => {
  await openOverview()
  await expect(problemsRegion(page)).toContainText('No problems found')
  for (const name of ['mailer', 'reports']) await createBrokenDeployment(cluster, 'shop', name)
  const rows = problemRows(page)
  await expect(rows).toHaveText([/lost-data not found.*\+1/])
  await toggleRow(rows)
  await expect(rows).toHaveText([/PersistentVolumeClaim lost-data not found.*4 Pods/s])
  await expect(rows.getByRole('link', { name: /^Deployment (mailer|reports)$/ })).toHaveCount(2)
  await expect(sidebar(page).getByRole('link', { name: 'Overview 1 problem' })).toBeVisible()
  await expectAccessible(page)
  await rows.getByRole('link', { name: 'Map', exact: true }).click()
  await expect(page).toHaveURL(/\/deployments\/shop\/(mailer|reports)\/tree/)
})

test('shows results and unchecked kinds to a user limited to one namespace', async ({
  page,
  openOverview,
}) => {
  await openOverview('team')
  await expect(problemsRegion(page)).toContainText('No problems in the objects that could be checked')
  const question = page.getByRole('region', { name: 'Which namespaces do you work in?' })
  await expect(question.getByRole('checkbox', { name: 'shop' })).toBeChecked()
  await question.getByRole('button', { name: 'Show namespaces' }).click()
  await expect(page.getByRole('region', { name: 'Shown namespaces' })).toContainText('Showing shop')
  await typeInPalette(page, 'storefront')
  await expect(page.getByRole('option').first()).toContainText('storefrontDeployment · shop')
  await page.getByRole('combobox').fill(realisticFixture.database.name)
  await expect(paletteStatus(page)).toHaveText('No objects match “orders” in the kinds that were searched.')
  await page.getByText('Not fully searched').click()
  await expect(
    page.getByRole('dialog').getByRole('listitem').filter({ hasText: ': Forbidden.' }),
  ).toContainText('nodes')
  await expectAccessible(page)
})

test('each open context shows its own problem count, and search covers both', async ({
  page,
  open,
  cluster,
}) => {
  await createBrokenDeployment(cluster, 'shop', 'mailer')
  await createBrokenDeployment(cluster, 'blog', 'comments')
  const kubeconfig = test.info().outputPath('kubeconfig')
  const names = ['admin', 'team']
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      { name: 'real', cluster: { server: cluster.server, 'certificate-authority': cluster.caFile } },
    ],
    users: names.map(name => ({ name, user: { token: `${name}-token` } })),
    contexts: names.map(name => ({ name, context: { cluster: 'real', user: name, namespace: 'shop' } })),
  }
  await writeFile(kubeconfig, JSON.stringify(config))
  await open({ kubeconfig })
  await expect(page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /^team/ })).toBeVisible()
  const rows = problemRows(page)
  for (const [name, count] of [
    ['admin', 2],
    ['team', 1],
  ] as const) {
    await typeInPalette(page, name, 'Enter')
    await expect(contextButton(page, name)).toHaveAttribute('aria-current', 'true')
    // Overview starts in the context's namespace.
    await expect(rows).toHaveText([/mailer/])
    if (name === 'admin')
      await page.getByRole('button', { name: 'Show 1 problem in other namespaces' }).click()
    await expect(rows).toHaveCount(count)
  }
  await expect(contextButton(page, 'admin')).toHaveAttribute('aria-description', '2 problems')
  await expect(contextButton(page, 'team')).toHaveAttribute('aria-description', '1 problem')
  await openObject(page, 'Deployment', 'comments')
  await expect(page).toHaveURL(/\/deployments\/blog\/comments/)
  await expect(contextButton(page, 'admin')).toHaveAttribute('aria-current', 'true')
  // The counts keep updating although no Overview is visible.
  await cluster.kubectl(['delete', 'deployment', 'mailer', '-n', 'shop'])
  await expect(contextButton(page, 'admin')).toHaveAttribute('aria-description', '1 problem')
  await expect(contextButton(page, 'team')).not.toHaveAttribute('aria-description')
})
