import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, runCommand, sidebar } from '../navigation.ts'
import { sendButton } from '../review.ts'

const snapshotYaml = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: blocked-name, uid: a1, resourceVersion: '7'}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}]
  validations: [{expression: object.metadata.name != params.data.name}]
status: {observedGeneration: 1}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: blocked-name}
spec:
  policyName: blocked-name
  validationActions: [Deny]
  paramRef: {name: blocked, namespace: shop, parameterNotFoundAction: Deny}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: blocked, namespace: shop}, data: {name: cart}}
`

let folder: string
test.beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'reports-'))
})
test.afterEach(() => rm(folder, { recursive: true }))

/** Completes the open save dialog, and returns the file's text. */
async function saveFile(page: Page): Promise<string> {
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('textbox', { name: 'Folder' }).fill(folder)
  await dialog.getByRole('button', { name: 'Save', exact: true }).click()
  const path = (await dialog.locator('code').textContent()) ?? ''
  await dialog.getByRole('button', { name: 'Close' }).last().click()
  return readFile(path, 'utf8')
}

test('tries a policy in another cluster, saves its YAML and applies it', async ({ page, open }) => {
  await writeFile(join(folder, 'staging.yaml'), snapshotYaml)
  await open({})
  await expect(sidebar(page)).toBeVisible()
  await runCommand(page, 'Open snapshot or YAML')
  await page.getByRole('combobox', { name: 'Path' }).fill(join(folder, 'staging.yaml'))
  await page.keyboard.press('Control+Enter')
  await page.getByRole('heading', { name: 'Overview of staging.yaml' }).waitFor()
  await goTo(page, 'policies')
  await page.getByRole('button', { name: 'Try in another cluster' }).click()
  await page.getByRole('menuitem', { name: /sample/i }).click()
  const review = page.getByRole('dialog', { name: /Apply 3 objects to/ })
  await expect(review).toContainText('Would deny 1 existing Deployment')
  await expect(review).toContainText('The snapshot staging.yaml may lack some bindings')
  await expectAccessible(page)
  await review.getByRole('button', { name: 'Save as file…' }).click()
  const yaml = await saveFile(page)
  expect(yaml.match(/^kind: \w+/gm)).toHaveLength(3)
  expect(yaml).not.toMatch(/uid|resourceVersion|status/)
  await page.getByRole('button', { name: 'Review…' }).click()
  await sendButton(page).click()
  await expect(review).toBeHidden()
  await page.evaluate(() => location.assign('#/c/sample/policies'))
  await expect(
    page.getByRole('grid', { name: 'Policies' }).getByRole('row', { name: /blocked-name/ }),
  ).toContainText('Deny')
})

test('saves a report, and coverage, findings and access as CSV', async ({ page, open }) => {
  await open()
  const saveCsv = async (): Promise<string> => {
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await page.getByRole('menuitem', { name: 'CSV…' }).click()
    return saveFile(page)
  }
  await goTo(page, 'coverage')
  const coverage = await saveCsv()
  expect(coverage).toMatch(/^Name,Engine,Resources,cert-manager,default,/)
  expect(coverage).toMatch(/^images-from-our-registry,Kubernetes,deployments,Unknown,Not applicable,/m)
  await goTo(page, 'findings')
  await expect(
    page.getByText('Service has no ready endpoints').filter({ visible: true }).first(),
  ).toBeVisible()
  expect(await saveCsv()).toMatch(/^high,Service has no ready endpoints,service-not-ready,/m)
  await goTo(page, 'access')
  await expect(page.getByRole('grid', { name: 'Subjects' })).toBeVisible()
  expect(await saveCsv()).toMatch(/^platform-admins,Group,"get, list, watch",cluster-wide,/m)
  await page.getByRole('tab', { name: 'Permissions' }).click()
  await expect(page.getByRole('grid', { name: 'Permissions' })).toBeVisible()
  expect(await saveCsv()).toMatch(/^Resource,Scope,get,.*\r\n.*,Allowed,/)
  await page.getByRole('tab', { name: 'Risks' }).click()
  await expect(page.getByRole('list', { name: 'Cluster administrators' })).toBeVisible()
  expect(await saveCsv()).toContain('Group platform-admins,Cluster administrator,No')
  await page.evaluate(() => location.assign('#/'))
  await page.getByRole('button', { name: 'Report', exact: true }).first().click()
  await page.getByRole('menuitem', { name: 'HTML page…' }).click()
  await expect(page.getByRole('dialog', { name: 'Save incomplete report' })).toBeVisible()
  expect(await saveFile(page)).toMatch(/^<!doctype html>.*<h3>Violations: \d+ \(incomplete\)<\/h3>/s)
})
