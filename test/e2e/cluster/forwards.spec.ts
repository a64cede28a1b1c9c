import type { Page } from '@playwright/test'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'

let cluster: Cluster

const deploymentYaml = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: main, image: web, ports: [{name: http, containerPort: 8080}, {name: dns, containerPort: 53, protocol: UDP}]}
`

test.beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(deploymentYaml)
  await cluster.kubectl(['rollout', 'status', 'deployment/web', '--timeout=90s'])
})
test.afterAll(async () => cluster?.stop())

/** Opens the cluster and selects the Deployment using only the keyboard. */
async function selectDeployment(page: Page): Promise<void> {
  await expect(
    page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /127\.0\.0\.1/ }),
  ).toBeVisible()
  await page.keyboard.press('/')
  await page.keyboard.type('127.0.0.1')
  await page.keyboard.press('Enter')
  await page.keyboard.press('g') // Select the first row.
  await page.keyboard.press('Enter')
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('combobox')).toBeFocused()
  await page.keyboard.type('deploy')
  await expect(page.getByRole('option').first()).toHaveAccessibleName(/^Deployments/)
  await page.keyboard.press('Enter')
  const list = page.getByRole('grid', { name: 'Deployments' })
  await expect(list.getByRole('row', { name: /web/ })).toBeVisible()
  await page.keyboard.press('g')
}

test('starts, uses and stops a Deployment port forward with the keyboard', async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await selectDeployment(page)
  await page.keyboard.press('Shift+F')
  const dialog = page.getByRole('dialog', { name: 'Port forward to web' })
  await expect(dialog.getByRole('checkbox', { name: /8080 http/ })).toBeChecked()
  await expect(dialog.getByRole('checkbox', { name: /UDP cannot be forwarded/ })).toBeDisabled()
  await expect(dialog.getByText(/Target Pod: web-/)).toBeVisible()
  await expectAccessible(page)
  const field = dialog.getByRole('textbox', { name: 'Local port for 8080 http' })
  await expect(field).toBeFocused()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('x')
  await expect(dialog.getByText('Enter a port from 1 to 65535.')).toBeVisible()
  await page.keyboard.press('Backspace')
  await page.keyboard.press('Enter')

  const panel = page.getByRole('region', { name: 'Port forwards' })
  const row = panel.getByRole('row', { name: /web Deployment in default/ })
  await expect(row.getByText('active', { exact: true })).toBeVisible()
  const link = row.getByRole('link', { name: /opens in the browser/ })
  const url = (await link.getAttribute('href')) ?? ''
  const forwardedPage = await page.context().newPage()
  await forwardedPage.goto(url)
  await expect(forwardedPage.getByText(/"pod":\s*"default\/web-/)).toBeVisible()
  await forwardedPage.close()
  await expect(row.getByText(/open, [1-9]/)).toBeVisible()
  await expectAccessible(page)

  await page.keyboard.press('ControlOrMeta+Shift+K')
  await page.keyboard.type('close context')
  await page.keyboard.press('Enter')
  const confirmation = page.getByRole('dialog', { name: /^Close / })
  await expect(confirmation).toContainText('Closing the context stops 1 port forward.')
  await expect(confirmation.getByRole('button', { name: 'Cancel' })).toBeFocused()
  await expectAccessible(page)
  await page.keyboard.press('Escape')
  await expect(confirmation).toHaveCount(0)
  await expect(row.getByText('active', { exact: true })).toBeVisible()

  const stopButton = row.getByRole('button', { name: 'Stop port forward to web' })
  await stopButton.focus()
  await page.keyboard.press('Enter')
  await expect(row.getByText('stopped')).toBeVisible()
  await expect(row.getByRole('link', { name: /opens in the browser/ })).toHaveCount(0)
  await expect(fetch(url)).rejects.toThrow()
})

test('warns about a port in use and a non-loopback address', async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await selectDeployment(page)
  await page.keyboard.press('Shift+F')
  const dialog = page.getByRole('dialog', { name: 'Port forward to web' })
  const busyPort = new URL(page.url()).port
  await dialog.getByRole('textbox', { name: 'Local port for 8080 http' }).fill(busyPort)
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('alert')).toContainText(
    `Local port ${busyPort} is in use by Gatehouse itself`,
  )
  await dialog.getByRole('button', { name: /Address/ }).click()
  await page.getByRole('option', { name: /0\.0\.0\.0/ }).click()
  await expect(dialog.getByText(/without cluster credentials/)).toBeVisible()
  await expectAccessible(page)
})
