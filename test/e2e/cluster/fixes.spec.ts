/** From a problem on Overview to its reviewed fix, on a real API server. */
import { mkdir, readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, openInSidebar } from '../navigation.ts'
import { applicationCard, problemRows, toggleRow } from '../overview.ts'
import { sendReview } from '../review.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const backend = (name: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: default, labels: {app.kubernetes.io/instance: ${name}, app.kubernetes.io/version: 1.4.0}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: app, image: "registry.example.com/${name}:1.4.0"}]}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}, namespace: default, labels: {app.kubernetes.io/instance: ${name}}}
spec: {selector: {app: ${name}x}, ports: [{port: 443}]}
---`

const faults = `${backend('storefront')}${backend('route-guard')}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: storefront, namespace: default}
spec: {defaultBackend: {service: {name: storefront, port: {number: 443}}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: route-guard}
webhooks:
  - name: routes.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {name: route-guard, namespace: default}}
    rules: [{apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [UPDATE], resources: [ingresses]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: schedules}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    resourceRules: [{apiGroups: [batch], apiVersions: [v1], operations: [CREATE], resources: [cronjobs]}]
  validations: [{expression: "object.spec.schedule != params.data.forbidden"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: schedules}
spec:
  policyName: schedules
  validationActions: [Deny]
  paramRef: {name: schedule-rules, namespace: default, parameterNotFoundAction: Deny}
`

let cluster: Cluster
test.beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(faults)
  await cluster.kubectl(['create', 'clusterrolebinding', 'viewer', '--clusterrole=view', '--user=team'])
  await cluster.kubectl(['wait', 'deployment', '--all', '--for=condition=Available'])
})
test.afterAll(() => cluster.stop())

const fixButton = (scope: Page | Locator): Locator => scope.getByRole('button', { name: 'Fix selector…' })
const outage = (page: Page): Locator => problemRows(page).filter({ hasText: 'storefront' })
const openContext = (page: Page): Promise<void> =>
  page
    .getByRole('grid', { name: 'Contexts' })
    .getByRole('row', { name: /127\.0\.0\.1/ })
    .dblclick()
const readSelector = async (): Promise<string> =>
  (await cluster.kubectl(['get', 'service', 'storefront', '-o=jsonpath={.spec.selector.app}'])).stdout

test('shows what is broken and why, then applies and undoes the fix', async ({ page, open }) => {
  await open({ kubeconfig: cluster.userKubeconfig('admin') })
  await openContext(page)

  await test.step('groups the problems by harm, without any action', async () => {
    await expect(page.getByRole('list', { name: 'Blocked' })).toContainText(/Ingress.*route-guard/)
    await expect(page.getByRole('list', { name: 'Down' })).toContainText('storefront')
    await expect(fixButton(outage(page))).toBeVisible()
    await expect(outage(page).getByRole('button')).toHaveCount(2)
    await expect(applicationCard(page, /^route-guard Failing.*1\.4\.0/)).toBeVisible()
    await expect(page.getByRole('region', { name: 'Time axis' }).getByRole('link').first()).toBeVisible()
  })

  await test.step('applies the fix by keyboard, after its review', async () => {
    await toggleRow(outage(page))
    await expect(outage(page)).toContainText(/storefrontx.*Predicted to resolve/s)
    await expectAccessibleInBothThemes(page)
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('dialog')).toContainText('spec.selector.app')
    expect(await readSelector()).toBe('storefrontx')
    await sendReview(page)
    await expect(outage(page)).toHaveCount(0)
    expect(await readSelector()).toBe('storefront')
  })

  await test.step('undoes the fix', async () => {
    await page.getByRole('list', { name: 'Results' }).getByRole('button', { name: /^Undo/ }).press('Enter')
    await sendReview(page)
    await expect.poll(readSelector).toBe('storefrontx')
    await expect(fixButton(outage(page))).toBeVisible()
  })

  await test.step('Findings, Webhooks, Summary and Policies offer the same fixes', async () => {
    const row = problemRows(page)
      .filter({ hasText: 'route-guard' })
      .filter({ has: fixButton(page) })
    await toggleRow(row)
    await row.getByRole('link', { name: 'Finding' }).click()
    await expect(fixButton(page.getByRole('article'))).toBeVisible()
    await expect(page.getByRole('button', { name: 'Review fix…' })).toBeHidden()
    await expectAccessible(page)
    await openInSidebar(page, 'Webhooks')
    await expect(fixButton(page.getByRole('region', { name: 'Status' }))).toBeVisible()
    await goTo(page, 'o/core/v1/services/default/storefront/summary')
    await expect(fixButton(page.getByRole('tabpanel', { name: 'Summary' }))).toBeVisible()
    await goTo(page, 'policies?policy=validating/schedules')
    await page.getByRole('button', { name: 'Create parameter…' }).click()
    await expect(page.getByRole('textbox', { name: 'Manifest' })).toContainText('schedule-rules')
  })
})

for (const [user, reason] of [
  ['team', 'permission to patch services in default'],
  ['admin', 'read-only'],
] as const)
  test(`offers the fix to copy, and names the reason: ${reason}`, async ({ page, open }) => {
    await open({ kubeconfig: cluster.userKubeconfig(user) })
    if (reason === 'read-only') {
      await page.getByRole('row', { name: /127\.0\.0\.1/ }).click({ button: 'right' })
      await page.getByRole('menuitem', { name: 'Make read-only' }).press('Enter')
    }
    await openContext(page)
    await fixButton(outage(page)).press('Enter')
    const dialog = page.getByRole('dialog', { name: 'Fix selector' })
    await expect(dialog).toContainText(reason)
    await expectAccessible(page)
    const readClipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText())
    await dialog.getByRole('button', { name: 'Copy command' }).click()
    await expect.poll(readClipboard).toMatch(/^kubectl .*patch .*storefront/)
    await dialog.getByRole('button', { name: 'Copy patch' }).click()
    await expect.poll(readClipboard).toMatch(/^\[.*\/spec\/selector/)
    await page.keyboard.press('Escape')
    await expect(fixButton(outage(page))).toBeFocused()
    expect(await readSelector()).toBe('storefrontx')
  })

test('creates a missing ServiceAccount, and replaces a stuck Pod', async ({ page, open }) => {
  const ledger = (spec: string): string => `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger, namespace: default}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec: {containers: [{name: app, image: "ledger:1"}], ${spec}}`
  const getPods = async (): Promise<string> =>
    (await cluster.kubectl(['get', 'pods', '-l=app=ledger'])).stdout
  await cluster.apply(ledger('serviceAccountName: mailer').replaceAll('ledger', 'mailer'))
  await cluster.apply(ledger('nodeSelector: {disk: tape}'))
  await expect.poll(getPods).toContain('Pending')
  await cluster.apply(ledger(''))
  await open({ kubeconfig: cluster.userKubeconfig('admin') })
  await openContext(page)
  await page.getByRole('button', { name: 'Create ServiceAccount…' }).click()
  await sendReview(page)
  await expect
    .poll(async () => (await cluster.kubectl(['get', 'serviceaccounts'])).stdout)
    .toContain('mailer')

  await page.getByRole('button', { name: 'Replace Pod…' }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Review/ })
    .click()
  await sendReview(page)
  await expect.poll(getPods).toContain('Running')
})

test('leads with a patch to commit if Flux manages the object', async ({ page, open }, testInfo) => {
  await cluster.apply(await readFile('test/cases/gitops/live/crds.yaml', 'utf8'))
  await cluster.kubectl(['wait', 'crd', '--all', '--for=condition=Established'])
  const input = `
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: config, namespace: default}
spec: {url: 'https://git.invalid/config', ref: {branch: main}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: default}
spec: {interval: 10m, path: ./apps/prod, sourceRef: {kind: GitRepository, name: config}}
---
apiVersion: v1
kind: Service
metadata:
  name: storefront
  namespace: default
  labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: default}
spec: {selector: {app: storefrontx}}`
  await cluster.kubectl(['apply', '--server-side', '--field-manager=kustomize-controller', '-f', '-'], {
    input,
  })
  await open({ kubeconfig: cluster.userKubeconfig('admin') })
  await openContext(page)
  await fixButton(outage(page)).press('Enter')
  const dialog = page.getByRole('dialog', { name: 'Fix selector' })
  await expect(dialog).toContainText('Commit to ./apps/prod in https://git.invalid/config (main)')
  await expectAccessibleInBothThemes(page)
  await page.keyboard.press('Enter')
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/app: storefront\n/)

  await dialog.getByRole('button', { name: 'Save patch…' }).click()
  const save = page.getByRole('dialog', { name: 'Save the patch' })
  await mkdir(testInfo.outputDir, { recursive: true })
  await save.getByRole('combobox').or(save.getByRole('textbox')).fill(testInfo.outputDir)
  await save.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(save).toContainText('patch.yaml')
  expect(await readFile(testInfo.outputPath('patch.yaml'), 'utf8')).toContain('PatchTransformer')
  await save.getByRole('button', { name: /^(Close|Done)$/ }).click()

  await dialog.getByRole('button', { name: 'Apply to cluster…' }).click()
  await expect(page.getByText(/will be reverted within about 10m/)).toBeInViewport()
})
