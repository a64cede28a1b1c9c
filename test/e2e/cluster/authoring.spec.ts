import type { Page } from '@playwright/test'
import { openCaveats } from '../caveats.ts'
import { sidebar } from '../navigation.ts'
import { expect, expectAccessible, test } from '../realistic.ts'
import { sendButton } from '../review.ts'

async function replaceLine(page: Page, line: string, text: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Manifest' }).locator('.cm-line', { hasText: line }).click()
  await page.keyboard.press('End')
  await page.keyboard.press('Shift+Home')
  await page.keyboard.insertText(text)
}

test('shows what a drafted policy would deny, and marks a misspelled field', async ({
  page,
  cluster,
  openOverview,
}) => {
  const listResult = await cluster.kubectl([
    'get',
    'deployments',
    '-A',
    '-o',
    'name',
    '--field-selector=metadata.namespace!=kube-system',
  ])
  const deploymentCount = listResult.stdout.trim().split('\n').length
  await openOverview()
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('combobox')).toBeFocused()
  await page.keyboard.type('create policy replicas')
  await expect(page.getByRole('option', { selected: true })).toContainText('Require at least two replicas')
  await page.keyboard.press('Enter')

  await replaceLine(page, 'validationActions', 'validationActions: [Deny]')
  await replaceLine(page, '- expression', '- expression: object.spec.replicaz >= 3')
  const problems = page.getByRole('region', { name: 'Problems' })
  await expect(problems).toContainText("undefined field 'replicaz'. Did you mean replicas?")

  await page.keyboard.press('ControlOrMeta+s')
  const forecast = page.getByRole('dialog').getByRole('region', { name: 'Forecast' })
  await expect(page.getByRole('button', { name: 'Apply anyway' })).toBeEnabled()
  await expect(await openCaveats(forecast)).toContainText(`Checked ${deploymentCount} existing objects`)
  await page.keyboard.press('Escape')
  await forecast.getByText('Details and other effects').click()
  await expect(
    forecast.getByRole('list', { name: 'Other effects' }).getByRole('paragraph').first(),
  ).toHaveText(`Would deny ${deploymentCount} existing Deployments`)
  await expect(forecast).toContainText('no such key: replicaz')
  await expect(forecast.getByRole('link', { name: 'blog/blog' })).toHaveAttribute(
    'href',
    /deployments\/blog\/blog/,
  )
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Cancel', exact: true }).click()

  await problems.getByRole('button', { name: 'Change to replicas' }).click()
  await expect(problems).toContainText('No YAML errors')
  await replaceLine(page, '- expression', '- expression: object.spec')
  await page.keyboard.type('.min')
  await expect(page.getByRole('option', { name: /minReadySeconds/ })).toBeVisible()
})

test("applies a finding's fix from the review dialog", async ({ page, cluster, openOverview }) => {
  const bindingKind = 'validatingadmissionpolicybinding'
  await cluster.apply(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: forgotten}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [statefulsets]}]
  validations: [{expression: object.spec.replicas > 10}]
`)
  try {
    await openOverview()
    await sidebar(page).getByRole('link', { name: 'Findings' }).click()
    await page.getByRole('textbox', { name: 'Filter findings' }).fill('forgotten')
    await page.getByRole('option', { name: /no binding/i }).click()
    await page.getByRole('button', { name: 'Review fix…' }).click()
    const forecast = page.getByRole('region', { name: 'Forecast' })
    await expect(forecast).toContainText('Would resolve 1 finding')
    await expect(forecast).toContainText('Would warn about 2 existing StatefulSets')
    await sendButton(page).click()
    await expect
      .poll(async () => (await cluster.kubectl(['get', bindingKind, 'forgotten-binding'])).code)
      .toBe(0)
  } finally {
    await cluster.kubectl([
      'delete',
      '--ignore-not-found',
      `${bindingKind}/forgotten-binding`,
      'validatingadmissionpolicy/forgotten',
    ])
  }
})
