import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { closeDialogs, goTo, openSection, sidebar } from '../navigation.ts'

async function openViolations(page: Page): Promise<void> {
  // Policies would start an audit in the background.
  await goTo(page, 'audit')
}

test('groups, filters and saves reported and audited violations in one table', async ({ page, open }) => {
  const folder = await mkdtemp(join(tmpdir(), 'audit-'))
  await open()
  await openViolations(page)
  const result = page.getByRole('region', { name: 'Result' })
  const grid = result.getByRole('grid', { name: 'Violations' })
  const rows = (text: RegExp) => grid.getByRole('row').filter({ hasText: text })
  await expect(rows(/require-owner.*notebook.*Report/)).toHaveCount(1)
  await expect(rows(/labs-expiry.*Constraint/)).toHaveCount(2)
  await page.getByRole('button', { name: 'Run audit' }).click()
  await expect(result.getByRole('status').filter({ hasText: 'Done' })).toBeVisible()
  await page.getByLabel('Filter violations').fill('labs')
  await expect(rows(/labs-expiry.*Audit/)).toHaveCount(2)
  await expect(rows(/labs-expiry/)).toHaveCount(2)
  await page.getByLabel('Filter violations').fill('allowedregistry')
  await expect(rows(/labs-expiry/)).toHaveCount(0)
  await expect(rows(/labs-registry/).first()).toBeVisible()
  await page.getByLabel('Filter violations').fill('require-data-class')
  await expect(rows(/not evaluated.*server dry run/)).toHaveCount(1)
  await expect(rows(/failed.*datasets.*Report/)).toHaveCount(1)
  await expect(rows(/denied.*datasets.*Audit/)).toHaveCount(1)
  await page.getByLabel('Filter violations').fill('')
  await page.getByRole('button', { name: /Group by/ }).click()
  await page.getByRole('option', { name: 'policy' }).click()
  await rows(/require-owner.*Kyverno/).dblclick()
  await rows(/denied.*require-owner.*notebook.*Audit/).click()
  await expectAccessible(page)
  await page
    .getByRole('region', { name: 'Selected result' })
    .getByRole('link', { name: 'labs/notebook' })
    .click()
  await expect(page.getByRole('region', { name: 'Admission' })).toContainText('require-owner')
  await sidebar(page).getByRole('link', { name: 'Overview' }).click()
  await page.getByRole('link', { name: /^\d+ violations of \d+ policies$/ }).click()
  await page.getByRole('button', { name: /^Leave group/ }).click()
  await expect(rows(/deploy-window.*Kubernetes/)).toBeVisible()
  await page.getByRole('button', { name: 'Save' }).click()
  await page.getByRole('menuitem', { name: /SARIF/ }).click()
  const dialog = page.getByRole('dialog', { name: /SARIF/ })
  await dialog.getByRole('textbox', { name: 'Folder' }).fill(folder)
  await page.keyboard.press('Enter')
  await expect(dialog).toContainText('Saved as')
  const path = (await dialog.locator('code').textContent()) ?? ''
  expect(path.startsWith(folder)).toBe(true)
  expect(JSON.parse(await readFile(path, 'utf8'))).toMatchObject({ version: '2.1.0' })
  await rm(folder, { recursive: true })
})

/** Each slow validation runs 10,000 iterations per object. */
const slowDraft = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: slow
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: ['*'], apiVersions: ['*'], operations: [CREATE], resources: ['*']}
  validations:
    - expression: 'false'
      message: always denied
${'    - expression: "[1,2,3,4,5,6,7,8,9,0].all(a, [1,2,3,4,5,6,7,8,9,0].all(b, [1,2,3,4,5,6,7,8,9,0].all(c, [1,2,3,4,5,6,7,8,9,0].all(d, true))))"\n'.repeat(20)}`

const draft = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: replica-count
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deployments]
  validations:
    - expression: object.spec.replicas < 3
      message: <b>too many</b> replicas
`

test('audits a draft policy', async ({ page, open }) => {
  await open()

  await test.step('tests a draft without applying it, and reports an invalid draft', async () => {
    await openViolations(page)
    await page.getByRole('button', { name: 'Test a draft' }).click()
    const editor = page.getByRole('textbox', { name: 'Draft YAML' })
    await editor.click()
    await page.keyboard.insertText(draft)
    const result = page.getByRole('region', { name: 'Result' })
    await expect(
      result
        .getByRole('row')
        .filter({ hasText: /caused by draft.*replica-count/ })
        .first(),
    ).toContainText('<b>too many</b> replicas')
    await expect(result.getByText(/With the draft: \d+ new/)).toBeVisible()
    await expectAccessible(page)
    await editor.click()
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.insertText('  x: [')
    await expect(page.getByText(/The audit options have changed/)).toBeVisible()
    await page.getByRole('button', { name: 'Run audit' }).click()
    await expect(page.getByRole('heading', { name: 'Invalid draft' })).toBeVisible()
  })

  await test.step('keeps the results of a canceled audit and marks them incomplete in the view and the file', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'audit-'))
    await page.getByRole('textbox', { name: 'Draft YAML' }).click()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.press('Delete')
    await expect(page.getByRole('button', { name: 'Run audit' })).toBeDisabled()
    await page.keyboard.insertText(slowDraft)
    const result = page.getByRole('region', { name: 'Result' })
    await expect(result.getByRole('gridcell', { name: 'slow', exact: true }).first()).toBeVisible()
    await page.getByRole('button', { name: 'Cancel' }).click()
    await expect(result.getByRole('status').filter({ hasText: 'Canceled' })).toBeVisible()
    await result.getByRole('button', { name: /not checked/ }).click()
    await expect(page.getByRole('dialog')).toContainText(
      /canceled after [\d,]+ of [\d,]+ objects\..*incomplete/,
    )
    await page.keyboard.press('Escape')
    await expect(result.getByRole('gridcell', { name: 'slow', exact: true }).first()).toBeVisible()
    await expectAccessible(page)
    await page.getByRole('button', { name: 'Save' }).click()
    await page.getByRole('menuitem', { name: /CSV: one row/ }).click()
    const dialog = page.getByRole('dialog', { name: /CSV/ })
    await dialog.getByRole('textbox', { name: 'Folder' }).fill(folder)
    await page.keyboard.press('Enter')
    await expect(dialog).toContainText('Saved as')
    const text = await readFile((await dialog.locator('code').textContent()) ?? '', 'utf8')
    expect(text).toMatch(/incomplete,.*The audit is incomplete: it stopped after/)
    await rm(folder, { recursive: true })
  })
})

test('compares a policy with a pasted draft', async ({ page, open }) => {
  await open()
  await openViolations(page)
  await page.getByRole('button', { name: 'Compare policies' }).click()
  await expect(page.getByRole('button', { name: 'Compare', exact: true })).toBeDisabled()
  await page.getByRole('button', { name: /^Policies/ }).click()
  await page.getByRole('option', { name: /require-owner/ }).click()
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Test a draft' }).click()
  await page.getByRole('textbox', { name: 'Draft YAML' }).click()
  await page.keyboard.insertText(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: replacement}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
  validations: [{expression: "has(object.metadata.labels.owner)", message: Set an owner.}]
`)
  const comparison = page.getByRole('region', { name: 'Comparison' })
  await expect(comparison).toContainText(/The policies differ on \d+ objects/)
  await expect(
    comparison.getByRole('row', { name: /shop\/cart.*no match.*fail.*Set an owner/ }),
  ).toBeVisible()
  await expectAccessible(page)
  await comparison.getByRole('link', { name: 'Deployment shop/cart', exact: true }).click()
  await expect(page.getByRole('heading', { name: /cart/ }).first()).toBeVisible()
})

test('filters Coverage and Violations by the top bar, but not the results of a draft', async ({
  page,
  open,
}) => {
  await open()
  await goTo(page, 'coverage')
  const columns = page.getByRole('grid', { name: 'Coverage' }).getByRole('columnheader')
  await expect(columns.filter({ hasText: 'shop' })).toHaveCount(1)
  const selector = page.getByRole('button', { name: /^Namespaces/, includeHidden: true })
  await selector.click()
  for (const name of ['labs', 'paymnts']) {
    const field = page.getByRole('dialog').getByRole('textbox')
    await field.fill(name)
    await field.press('Enter')
    await expect(selector).toContainText(name)
  }
  await closeDialogs(page)
  await expect(columns.filter({ hasText: 'labs' })).toHaveCount(1)
  await expect(columns.filter({ hasText: 'shop' })).toHaveCount(0)
  await expect(page.locator('[data-view-active]')).toContainText('Not found: paymnts')

  await openSection(page, 'Violations')
  await page.getByRole('button', { name: 'Run audit' }).click()
  const result = page.getByRole('region', { name: 'Result' })
  const cells = result.getByRole('gridcell')
  await expect(result.getByRole('status').filter({ hasText: 'Done' })).toBeVisible()
  await expect(cells.getByText('labs', { exact: true }).first()).toBeVisible()
  await expect(cells.getByText('shop', { exact: true })).toHaveCount(0)
  await expect(result).toContainText('Selected namespaces only')

  await selector.click()
  await page.getByRole('option', { name: 'labs', exact: true }).click()
  await closeDialogs(page)
  await goTo(page, 'audit?policy=labs-expiry')
  await expect(result).toContainText('The audit has results for other policies or namespaces.')
  await expect(result.getByRole('button', { name: 'Save' })).toBeVisible()

  await goTo(page, `audit?${new URLSearchParams({ draft })}`)
  await page.getByRole('button', { name: 'Run audit' }).click()
  await expect(
    result.getByRole('row', { name: /caused by draft.*replica-count.*shop/ }).first(),
  ).toBeVisible()
})

test('says that a draft matches no object', async ({ page, open }) => {
  const unmatched = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: unmatched}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [services], resourceNames: [absent]}]
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: unmatched}
spec: {policyName: unmatched, validationActions: [Deny]}`
  await open()
  await goTo(page, `audit?${new URLSearchParams({ draft: unmatched })}`)
  await page.getByRole('button', { name: 'Run audit' }).click()
  await expect(page.getByText('No existing object matches the audited policies.')).toBeVisible()
})
