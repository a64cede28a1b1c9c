import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { installTarball } from '../../support/install.ts'
import { startNginx } from '../../support/nginx.ts'
import { TestCa } from '../../support/session/certificates.ts'
import { execUser, singleContextConfig } from '../../support/session/kubeconfig.ts'
import { findTool } from '../../support/tools.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { runCommand } from '../navigation.ts'

const deployment = (image: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "${image}", command: [sleep, "1000"]}]}
`
const admissionYaml = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: require-owner}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [batch], apiVersions: [v1], operations: [CREATE], resources: [jobs]}]
  validations: [{expression: "'owner' in object.metadata.labels"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: jobs}
webhooks:
- name: jobs.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: default, name: jobs}}
  rules: [{apiGroups: [batch], apiVersions: [v1], operations: [CREATE], resources: [jobs]}]
`
const loginUrl = 'https://login.example.com/device?code=WXYZ-1234'

/** The code "short" gives a credential that expires after eight seconds. */
const pluginScript = `
process.stderr.write('Open ${loginUrl} to approve <this device>.\\nMFA code: ')
require('node:readline').createInterface(process.stdin).on('line', code => {
  if (code !== '123456' && code !== 'short') return process.stderr.write('Wrong code. Try again: ')
  const status = { token: 'admin-token', expirationTimestamp: new Date(Date.now() + (code === 'short' ? 8_000 : 3_600_000)) }
  console.log(JSON.stringify({ ...JSON.parse(process.env.KUBERNETES_EXEC_INFO), status }))
  process.stdin.destroy()
})`

let cluster: Cluster
const cleanups: (() => unknown)[] = []

test.beforeAll(async () => {
  cluster = await startCluster({ nodes: 1 })
  await cluster.apply(`${admissionYaml}---${deployment('example.com/web:1')}`)
})
test.afterAll(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup()
  await cluster?.stop()
})

async function writeKubeconfig(server: string, ca: string): Promise<string> {
  const file = join(cluster.dir, 'corp.kubeconfig')
  const user = execUser('', {
    command: process.execPath,
    args: ['-e', pluginScript],
    interactiveMode: 'Always',
  })
  await writeFile(file, singleContextConfig({ server, 'certificate-authority-data': btoa(ca) }, user))
  return file
}

const signInDialog = (page: Page) => page.getByRole('dialog', { name: 'Sign in to corp' })
const navigation = (page: Page) => page.getByRole('navigation', { name: 'Cluster' })

async function submitMfaCode(page: Page, code: string): Promise<void> {
  await signInDialog(page).getByLabel('Response').click()
  await page.keyboard.type(code)
  await page.keyboard.press('Enter')
}

async function enterManifest(page: Page, text: string): Promise<void> {
  await runCommand(page, 'apply yaml')
  await page.getByRole('textbox', { name: 'Manifest' }).fill(text)
}

test('an exec plugin prompts in the window, can be canceled, and prompts again on expiry', async ({
  page,
  open,
}) => {
  await open({ kubeconfig: await writeKubeconfig(cluster.server, cluster.caPem) })
  await page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /^corp/ }).dblclick()
  await expect(signInDialog(page).getByRole('link')).toHaveAttribute('href', loginUrl)
  await expect(signInDialog(page)).toContainText('<this device>')
  await expect(signInDialog(page).getByLabel('Response')).toBeFocused()
  await expectAccessible(page)
  await signInDialog(page).getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('main')).toContainText('Sign-in was canceled.')

  await page.getByRole('button', { name: 'Retry' }).click()
  await submitMfaCode(page, 'hunter2')
  await expect(signInDialog(page)).toContainText('Wrong code')
  await expect(signInDialog(page)).not.toContainText('hunter2')
  await submitMfaCode(page, 'short')
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  await expect(navigation(page)).toBeVisible()

  await enterManifest(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: after-expiry}\n')
  await page.keyboard.press('ControlOrMeta+s')
  await expect(signInDialog(page)).toContainText('MFA code')
  await submitMfaCode(page, '123456')
  await expect(signInDialog(page)).toHaveCount(0)
  // The review dialog stayed open underneath and is still usable.
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /to corp/ })
    .click()
  await expect.poll(async () => (await cluster.kubectl(['get', 'configmap', 'after-expiry'])).code).toBe(0)
})

test('the installed tarball works through nginx with an intermediate CA and an interactive plugin', async ({
  page,
  open,
}) => {
  test.skip(findTool('nginx') === undefined, 'nginx is not installed')
  const root = new TestCa('root')
  const intermediate = new TestCa('intermediate', root)
  const nginx = await startNginx({ upstream: cluster.server, tls: intermediate.issue('IP:127.0.0.1') })
  cleanups.push(nginx.stop)
  const { cli, remove } = await installTarball()
  cleanups.push(remove)

  await open({ cli, kubeconfig: await writeKubeconfig(nginx.url, intermediate.pair.cert) })
  await page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /^corp/ }).dblclick()
  await expect(signInDialog(page)).toContainText('MFA code')
  await submitMfaCode(page, '123456')

  await navigation(page)
    .getByRole('link', { name: /^Policies/ })
    .click()
  await expect(page.getByRole('grid', { name: 'Policies' })).toContainText('require-owner')
  await navigation(page)
    .getByRole('link', { name: /^Webhooks/ })
    .click()
  await expect(page.getByRole('list', { name: 'Connection' })).toContainText('jobs.example.com')

  await navigation(page).getByRole('link', { name: 'Deployments' }).first().click()
  await page.getByRole('grid', { name: 'Deployments' }).getByRole('row', { name: /web/ }).dblclick()
  await page.getByRole('tab', { name: 'Map' }).click()
  for (const kind of ['Deployment', 'ReplicaSet', 'Pod'])
    await expect(page.getByRole('application', { name: 'Resource map' })).toContainText(kind)

  await enterManifest(page, deployment('example.com/web:2'))
  await page.getByRole('button', { name: /^Dry run/ }).click()
  for (const tag of [1, 2])
    await expect(page.getByRole('main')).toContainText(`image: example.com/web:${tag}`)
  await expect(page.getByRole('contentinfo')).toContainText('polling')
})
