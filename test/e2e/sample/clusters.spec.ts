import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { sidebar } from '../navigation.ts'

/** `no-latest-tag` differs from the sample cluster's policy. The name with markup must render as text. */
const snapshotYaml = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: no-latest-tag}
spec:
  failurePolicy: Ignore
  validations: [{expression: "true"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: no-latest-tag}
spec: {policyName: no-latest-tag, validationActions: [Warn]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: "<i>only</i>-here"}
spec:
  validations: [{expression: "true"}]
`

test('compares open contexts side by side and shows the diff for a cell', async ({ page, open }) => {
  const folder = await mkdtemp(join(tmpdir(), 'clusters-'))
  await writeFile(join(folder, 'policies.yaml'), snapshotYaml)
  await open()
  await expect(sidebar(page)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('snapshot')
  await page.getByRole('option', { name: /Open snapshot or YAML/ }).waitFor()
  await page.keyboard.press('Enter')
  const dialog = page.getByRole('dialog', { name: 'Open snapshot or YAML' })
  await dialog.getByRole('combobox', { name: 'Path' }).fill(join(folder, 'policies.yaml'))
  await page.keyboard.press('Control+Enter')
  await page.getByRole('heading', { name: 'Overview of policies.yaml' }).waitFor()
  await page.evaluate(() => {
    // `fleet` is the URL of the Clusters view.
    location.hash = '#/c/sample/fleet'
  })
  const grid = page.getByRole('grid', { name: 'Policies and webhooks by context' })
  const row = grid.getByRole('row', { name: /no-latest-tag/ })
  await expect(row).toContainText('Ignore (reference: Fail)')
  await expect(row).toContainText('Warn (reference: Deny)')
  await expect(grid.getByRole('row', { name: /<i>only<\/i>-here/ })).toContainText('missing')
  await expectAccessible(page)
  await row.getByRole('gridcell').nth(1).click()
  const comparison = page.getByRole('region', { name: 'Comparison' })
  await expect(comparison.getByRole('table', { name: 'Differences' })).toContainText('failurePolicy: Ignore')
  await comparison.getByRole('table', { name: 'Differences' }).hover()
  await page.mouse.wheel(0, 5000)
  await expect(comparison).toContainText('- Warn')
  await expect(comparison.getByRole('link', { name: /Open in/ })).toHaveCount(2)
  await expectAccessible(page)
  // Select the cell above by keyboard.
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('Enter')
  await expect(comparison.getByRole('table', { name: 'Differences' })).toHaveCount(0)
  await page.getByRole('button', { name: /Only differences \(\d+\)/ }).click()
  await expect(grid.getByRole('row', { name: /no-latest-tag/ })).toBeVisible()
  await rm(folder, { recursive: true })
})
