import type { Locator, Page } from '@playwright/test'
import { type Cluster, type FaultProxy, startCluster, startProxy } from '../../cluster/harness/index.ts'
import { startGateway } from '../../support/gateways.ts'
import { findTool } from '../../support/tools.ts'
import { gadget, gadgetCrd, gadgetGroup, toManifest } from '../../support/upgradeObjects.ts'
import { openCaveats } from '../caveats.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, openPods, openSection, runCommand, sidebar } from '../navigation.ts'

let cluster: Cluster
let proxy: FaultProxy

test.beforeAll(async () => {
  cluster = await startCluster()
  proxy = await startProxy(cluster)
  await cluster.load({ kind: 'configmaps', count: 300, namespace: 'load' })
  await cluster.apply(hostileConfigMap)
})
test.afterAll(async () => {
  await proxy?.stop()
  await cluster?.stop()
})
test.afterEach(() => proxy.clearFaults())

/** The test cluster's row, as opposed to the sample cluster's. */
const testClusterRow = (page: Page): Locator =>
  page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /127\.0\.0\.1/ })

const hostileConfigMap = `
apiVersion: v1
kind: ConfigMap
metadata:
  name: hostile
  namespace: default
  annotations:
    markup: "<img src=x onerror=alert(1)><script>alert(2)</script>"
    terminal: "\\e]0;title\\a\\e[2J"
    reordered: "\\u202Egnp.exe"
data:
  "key": "<b>bold</b> javascript:alert(1)"
`

test('marks a live list as stale during an outage, then recovers', async ({ page, open }) => {
  await open({ kubeconfig: proxy.kubeconfig })
  await expect(testClusterRow(page)).toBeVisible()
  await page.keyboard.press('/')
  await page.keyboard.type('127.0.0.1')
  await page.keyboard.press('Enter')
  await page.keyboard.press('g')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  await runCommand(page, 'cm')
  const list = page.getByRole('grid', { name: 'ConfigMaps' })
  await expect(list.getByRole('row').nth(5)).toBeVisible()
  await expect(page.getByRole('contentinfo')).toContainText('live')
  await expectAccessible(page)

  const faultId = await proxy.addFault({ action: 'status', status: 503 })
  await proxy.cut()
  await expect(page.getByRole('contentinfo')).toContainText(/stale/i)
  await expect(list.getByRole('row').nth(5)).toBeVisible()
  await expectAccessible(page)
  await proxy.clearFaults(faultId)
  await expect(page.getByRole('contentinfo')).toContainText('live')
})

test('shows a single sign-in notice and retry button when credentials expire', async ({ page, open }) => {
  await open({ kubeconfig: proxy.kubeconfig })
  await testClusterRow(page).dblclick()
  await openPods(page)
  await expect(page.getByRole('contentinfo')).toContainText('live')
  const faultId = await proxy.addFault({ action: 'status', status: 401 })
  await proxy.cut()
  await expect(page.getByRole('status').filter({ hasText: /Sign in to .* again/ })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Retry now' })).toHaveCount(1)
  await expect(page.getByRole('navigation', { name: 'Cluster' })).not.toContainText('Discovery failed')
  await expectAccessible(page)
  await proxy.clearFaults(faultId)
  await page.getByRole('button', { name: 'Retry now' }).click()
  await expect(page.getByRole('contentinfo')).toContainText('live')
})

test('shows one outage banner in Webhooks', async ({ page, open }) => {
  await open({ kubeconfig: proxy.kubeconfig })
  await testClusterRow(page).dblclick()
  await sidebar(page).getByRole('link', { name: 'Webhooks' }).click()
  await expect(page.getByRole('heading', { name: /^No .*webhooks/ })).toBeVisible()
  await proxy.addFault({ action: 'status', status: 401 })
  await proxy.cut()
  await expect(page.getByRole('status').filter({ hasText: /Sign in to .* again/ })).toBeVisible()
  await expect(page.getByRole('status').filter({ hasText: ' ago.' })).toHaveCount(1)
  await expect(page.getByTitle('Median API response time')).toBeHidden()
})

test('explains missing permissions in lists, the Overview and the admission views', async ({
  page,
  open,
}) => {
  await open({ kubeconfig: cluster.userKubeconfig('viewer') })
  await testClusterRow(page).dblclick()
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  await openPods(page)
  await expect(page.getByRole('main')).toContainText(/list pods/i)
  await expect(page.getByRole('main')).toContainText(/all namespaces/i)
  await expect(page.getByRole('main')).toContainText('enter its name in the Namespaces menu')
  await expectAccessible(page)
  // Routes that start with `l/` are lists, and those with `o/` are single objects.
  await goTo(page, 'l/core/v1/nodes')
  await expect(page.getByRole('heading', { name: 'No permission to list Nodes', exact: true })).toBeVisible()
  await expect(page.locator('[data-view-active]')).not.toContainText('Namespaces menu')
  await sidebar(page).getByRole('link', { name: 'Overview' }).click()
  await expect(page.getByRole('region', { name: 'Which namespaces do you work in?' })).toBeVisible()
  await expect(page.getByRole('main')).not.toContainText('No problems')
  await sidebar(page).getByRole('button', { name: 'No access' }).click()
  const navigation = page.getByRole('navigation', { name: 'Cluster' })
  await navigation.getByRole('link', { name: 'Policies' }).click()
  await expect(page.getByRole('main')).toContainText(/no permission|could not load|forbidden/i)
  await expectAccessible(page)
  await navigation.getByRole('link', { name: 'Webhooks' }).click()
  await expect(page.getByRole('main')).toContainText(/no permission|could not load|forbidden/i)
  await expectAccessible(page)
  await goTo(page, 'audit')
  await page.getByRole('button', { name: 'Run audit' }).click()
  await expect(page.getByRole('main')).toContainText('Could not load policies')
  await expectAccessible(page)
  await page.getByRole('button', { name: 'All contexts' }).click()
  const counts = page.getByRole('table', { name: 'Clusters' }).getByRole('link', { name: /^Unknown/ })
  await expect(counts).toHaveCount(4)
})

test('renders hostile cluster content as plain text', async ({ page, open }) => {
  page.on('dialog', dialog => {
    throw new Error(`the page opened a dialog: ${dialog.message()}`)
  })
  await open({ kubeconfig: cluster.kubeconfig })
  await testClusterRow(page).dblclick()
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  const context = await page.evaluate(() => location.hash.split('/')[2] ?? '')
  const readySelectorByTab = {
    summary: ':text("onerror")',
    yaml: '.cm-line:has-text("onerror")',
    tree: '[data-map-complete=true]',
    history: 'h2',
    fields: ':text("markup")',
    events: ':text("No events")',
  }
  for (const [tab, readySelector] of Object.entries(readySelectorByTab)) {
    await page.evaluate(hash => {
      location.hash = hash
    }, `#/c/${context}/o/core/v1/configmaps/default/hostile/${tab}`)
    await expect(page.getByRole('heading', { name: 'hostile', level: 1 })).toBeVisible()
    await expect(page.getByRole('tabpanel').locator(readySelector).first()).toBeAttached()
    // CodeMirror adds its own empty images next to hidden-character widgets.
    expect(await page.locator('main img:not(.cm-widgetBuffer), main script, [onerror]').count()).toBe(0)
    expect(await page.locator('main b', { hasText: 'bold' }).count()).toBe(0)
  }
})

test('shows the history of an object that is changed and deleted externally', async ({ page, open }) => {
  await cluster.apply(
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: app-config, namespace: default}, data: {step: "1"}}',
  )
  await open({ kubeconfig: cluster.kubeconfig })
  await testClusterRow(page).dblclick()
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  const context = await page.evaluate(() => location.hash.split('/')[2] ?? '')
  await page.evaluate(hash => {
    location.hash = hash
  }, `#/c/${context}/o/core/v1/configmaps/default/app-config/history`)
  await expect(page.getByRole('heading', { name: 'app-config', level: 1 })).toBeVisible()
  await cluster.apply(
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: app-config, namespace: default}, data: {step: "2"}}',
  )
  await expect(page.getByRole('table', { name: 'Differences' })).toContainText('step')
  await cluster.kubectl(['delete', 'configmap', 'app-config'])
  await expect(page.getByRole('main')).toContainText(/deleted/i)
  await expectAccessible(page)
})

test('shows data and the polling status behind nginx', async ({ page, open }) => {
  test.skip(findTool('nginx') === undefined, 'nginx is not installed')
  const gateway = await startGateway(cluster, 'nginx')
  try {
    await open({ kubeconfig: gateway.kubeconfig })
    await testClusterRow(page).dblclick()
    const status = page.getByRole('contentinfo')
    for (const name of ['Overview', 'Policies', 'Webhooks', 'Deployments']) {
      await page.getByRole('navigation', { name: 'Cluster' }).getByRole('link', { name }).first().click()
      await expect(status).toContainText('polling')
      await expect(status).not.toContainText('live')
    }
    await cluster.kubectl(['create', 'deployment', 'behind-nginx', '--image=none', '--replicas=0'])
    await page
      .getByRole('grid', { name: 'Deployments' })
      .getByRole('row', { name: /behind-nginx/ })
      .dblclick()
    await expect(page.getByRole('main').getByText('polling', { exact: true })).toBeVisible()
  } finally {
    await gateway.stop()
  }
})

test('hides menu items that the user has no permission to use', async ({ page, open }) => {
  await cluster.kubectl(['create', 'role', 'reader', '--verb=get,list,watch', '--resource=configmaps'])
  await cluster.kubectl(['create', 'rolebinding', 'reader', '--role=reader', '--user=team'])
  await open({ kubeconfig: cluster.userKubeconfig('team') })
  await testClusterRow(page).dblclick()
  await goTo(page, 'l/core/v1/configmaps?ns=default')
  await page.getByRole('row', { name: /hostile/ }).click({ button: 'right' })
  await expect(page.getByRole('menuitem')).toHaveText([/^Open/, /^YAML/, 'Copy name', 'Who can access…'])
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Actions', exact: true }).click()
  await expect(page.getByRole('menuitem')).toHaveText(['No permission to change these objects'])
})

test('hides Create and Shell only where they are forbidden', async ({ page, open }) => {
  for (const command of [
    'create namespace team-a',
    'create deployment denied --image=none',
    'create clusterrole lister --verb=get,list,watch --resource=deployments,namespaces,pods/log',
    'create clusterrolebinding lister --clusterrole=lister --user=team',
    'create role creator -n team-a --verb=create --resource=deployments',
    'create rolebinding creator -n team-a --role=creator --user=team',
  ])
    await cluster.kubectl(command.split(' '))
  await open({ kubeconfig: cluster.userKubeconfig('team') })
  await testClusterRow(page).dblclick()
  const createButton = page.getByRole('button', { name: 'Create', exact: true })
  await goTo(page, 'l/apps/v1/deployments?ns=default')
  await page.getByRole('row', { name: /denied/ }).click()
  const details = page.getByRole('complementary', { name: 'Row details' })
  await expect(details.getByRole('button')).toHaveText([/^Open/, /^YAML/, /^History/, /^Logs/])
  await expect(createButton).toBeHidden()
  await goTo(page, 'l/core/v1/nodes')
  await expect(page.getByRole('heading', { name: 'No permission to list Nodes', exact: true })).toBeVisible()
  await expect(createButton).toBeHidden()
  await goTo(page, 'l/apps/v1/deployments')
  await page.getByRole('row', { name: /denied/ }).click()
  await expect(details.getByRole('button', { name: /^Shell/ })).toBeHidden()
  await expect(createButton).toBeVisible()
  await cluster.kubectl(['delete', 'clusterrolebinding', 'lister'])
})

test('the Retire form warns about a newer version, and names its separate backup', async ({
  page,
  open,
}, info) => {
  const crd = gadgetCrd({ versions: ['v1beta1'], fields: {} })
  crd.spec.versions.push(gadgetCrd({ versions: ['v1beta1', 'v1'] }).spec.versions[1]!)
  await cluster.apply(toManifest(crd))
  await expect(() => cluster.apply(toManifest(gadget('plain', {})))).toPass()
  await open({ kubeconfig: cluster.kubeconfig })
  await testClusterRow(page).dblclick()
  await goTo(page, `o/apiextensions.k8s.io/v1/customresourcedefinitions/_/gadgets.${gadgetGroup}/summary`)
  await page.getByRole('button', { name: 'Retire version…' }).click()
  const form = page.getByRole('dialog', { name: /^Retire a version/ })
  await expect(form).toContainText('v1 is newer than the storage version v1beta1')
  const backup = page.getByRole('dialog', { name: 'Save backup' })
  await form.getByRole('button', { name: 'Save backup…' }).click()
  await backup.getByRole('button', { name: 'Cancel' }).click()
  await form.getByRole('button', { name: 'Save backup…' }).click()
  await backup.getByRole('textbox', { name: 'Folder' }).fill(info.outputDir)
  await page.keyboard.press('Enter')
  await backup.getByRole('button', { name: 'Close' }).click()
  await expect(form).toContainText(/a separate backup: .*gadgets\.upgrade\.example\.com-v1\.yaml/)
  await expectAccessible(page)
})

test('Summary shows a failing condition without scrolling at 1024×700', async ({ page, open }) => {
  await cluster.kubectl(['create', 'deployment', 'broken', '--image=none'])
  await cluster.kubectl(['annotate', 'deployment', 'broken', `long=${'x'.repeat(300)}`])
  await cluster.kubectl(['set', 'serviceaccount', 'deployment', 'broken', 'missing'])
  await page.setViewportSize({ width: 1024, height: 700 })
  await open({ kubeconfig: cluster.kubeconfig })
  await testClusterRow(page).dblclick()
  await goTo(page, 'o/apps/v1/deployments/default/broken/summary')
  const view = page.locator('[data-view-active]')
  await expect(view).toContainText(/"missing" not found.*Usage is unknown/)
  await expect(await openCaveats(view)).toContainText('Metrics unavailable')
  await page.keyboard.press('Escape')
  await expect(view.getByText('"missing" not found').first()).toBeInViewport()
  await expect(view).not.toContainText('Prometheus')
  await expect(view.getByRole('cell', { name: 'Normal', exact: true }).first()).toBeVisible()
  expect((await view.getByText(/^x+…$/).boundingBox())?.width).toBeGreaterThan(600)
})

test('the Overview collapses forbidden kinds for a user with one namespace', async ({ page, open }) => {
  await cluster.kubectl(['create', 'role', 'pod-reader', '--verb=get,list,watch', '--resource=pods'])
  await cluster.kubectl(['create', 'rolebinding', 'pod-reader', '--role=pod-reader', '--user=team'])
  await cluster.kubectl(['config', 'set-context', '--current', '--namespace=default'], { user: 'team' })
  await open({ kubeconfig: cluster.userKubeconfig('team') })
  await testClusterRow(page).dblclick()
  const problems = page.getByRole('region', { name: 'Problems' })
  await expect(page.getByRole('checkbox', { name: 'default' })).toBeChecked()
  await page.getByRole('button', { name: 'Show namespaces' }).click()
  await expect(page.getByRole('region', { name: 'Shown namespaces' })).toContainText('Showing default')
  await expect(page.getByRole('main')).not.toContainText(/Forbidden|No permission/)
  await expect(await openCaveats(problems)).toContainText(/Forbidden:.*\bNode\b.*permission to .*\bnodes\b/)
  await expectAccessible(page)
})

test('shows a notice and negative ages if the local clock is an hour behind', async ({ page, open }) => {
  const hourMs = 3_600_000
  const clockSkewScript = `const now = Date.now; Date.now = () => now() - ${hourMs}`
  await page.addInitScript(clockSkewScript)
  const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(clockSkewScript)}` }
  await open({ kubeconfig: cluster.kubeconfig, env })
  await testClusterRow(page).dblclick()
  await goTo(page, 'l/core/v1/configmaps?ns=default')
  await expect(page.getByRole('row', { name: /hostile/ })).toContainText(/-\d+m$/)
  await expect(page.locator('[data-view-active]')).toContainText("The API server's clock is 60m ahead")
})

test('the timeline shows the diff of a recorded change until the recording is deleted', async ({
  page,
  open,
}) => {
  await cluster.kubectl(['create', 'clusterrole', 'recorded', '--verb=get', '--resource=pods'])
  await open({ kubeconfig: cluster.kubeconfig })
  await testClusterRow(page).dblclick()
  await openSection(page, 'Timeline')
  const rows = page.getByRole('grid', { name: 'Changes' }).getByRole('row', { name: /ClusterRole.*recorded/ })
  await expect(rows).toContainText('kubectl-create')
  await expect(page.getByRole('button', { name: 'Refresh' })).toBeEnabled()
  await cluster.kubectl(['delete', 'clusterrole', 'recorded'])
  await rows.filter({ hasText: 'Deleted' }).click()
  await expect(page.getByRole('complementary', { name: 'Change details' })).toContainText('- pods')
  await expectAccessible(page)

  await page.evaluate(() => location.assign('#/settings/storage'))
  const checkbox = page.getByRole('checkbox', { name: /^Record changes/ })
  await checkbox.press('Space')
  await expect(checkbox).not.toBeChecked()
  await page.getByRole('button', { name: 'Delete Timeline' }).click()
  await page
    .getByRole('alertdialog')
    .or(page.getByRole('dialog'))
    .getByRole('button', { name: 'Delete' })
    .click()
  await expect(page.getByRole('button', { name: 'Delete Timeline' })).toBeDisabled()
})
