import { openCaveats } from '../caveats.ts'
import { goTo } from '../navigation.ts'
import { expect, expectAccessible, realisticFixture, test } from '../realistic.ts'
import { linkCheckerManifest } from '../traceExamples.ts'

const manifest = (namespace: string): string =>
  linkCheckerManifest.replace('namespace: platform', `namespace: ${namespace}`)
/** `whatif` is the route of the Trace view. */
const tracePath = (yaml: string): string => `whatif?${new URLSearchParams({ object: 'yaml', yaml })}`

test('finds the denying policy among 300, and the API server confirms it', async ({ page, openOverview }) => {
  await openOverview()
  const view = page.locator('[data-view-active]')
  const verdict = view.getByRole('status', { name: 'Verdict' })
  const dryRunButton = view.getByRole('button', { name: 'Dry run', exact: true })
  const deployment = manifest('tenant-logistics-004')
  await goTo(page, tracePath(deployment.replace('team: platform', 'reserved-3: x')))
  await expect(verdict).toContainText('The Deployment is denied')
  await dryRunButton.click()
  await expect(verdict).toContainText('Dry run: denied (422 Invalid), as predicted.')
  await expect(verdict.getByRole('link')).toHaveText(realisticFixture.policies[3] ?? '')
  await expect(view.getByRole('row', { name: /denied.*labels:/ })).toBeInViewport()
  await expect(view.getByRole('button', { name: /^\d{3} did not match/ })).toBeInViewport()
  await expectAccessible(page)

  await goTo(page, tracePath(deployment.replace('replicas: 1', 'replicas: -1')))
  await expect(verdict).toContainText('The Deployment is invalid')
  await dryRunButton.click()
  await expect(verdict).toContainText('Dry run: denied (422 Invalid), as predicted.')
  await expect(view.getByRole('row', { name: /denied.*replicas: -1/ })).toBeInViewport()
})

test('reports missing permissions for a user limited to one namespace', async ({ page, openOverview }) => {
  await openOverview('team')
  const view = page.locator('[data-view-active]')
  const verdict = view.getByRole('status', { name: 'Verdict' })
  await goTo(page, tracePath(manifest(realisticFixture.teamNamespace)))
  await expect(await openCaveats(verdict)).toContainText(/No permission to list .*admissionpolic/)
  await page.keyboard.press('Escape')
  await expect(verdict).toHaveAttribute('data-tone', 'unknown')
  await expect(view.getByRole('button', { name: 'Validating policies Not loaded' })).toBeVisible()
})
