import type { Locator, Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { openPods } from '../navigation.ts'
import { catalogPodManifest, linkCheckerManifest } from '../traceExamples.ts'

// Three admission failures on the sample cluster, investigated by keyboard.

const view = (page: Page): Locator => page.locator('[data-view-active]')
const steps = (page: Page): Locator => view(page).getByRole('region', { name: 'Steps' })
const verdict = (page: Page): Locator => view(page).getByRole('status', { name: 'Verdict' })
const selectedStep = (page: Page): Locator => view(page).getByRole('region', { name: 'Selected step' })

/** Opens Trace from the palette and pastes a manifest. */
async function traceManifest(page: Page, text: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('dialog', { name: 'Command palette' })).toBeVisible()
  await page.keyboard.type('Trace')
  await page.keyboard.press('Enter')
  await expect(verdict(page)).toContainText('for any Pod')
  await page.evaluate(yaml => navigator.clipboard.writeText(yaml), text)
  await page.keyboard.press('ControlOrMeta+v')
  await expect(verdict(page)).not.toContainText('for any Pod')
  await expect(view(page).getByRole('textbox', { name: 'Object YAML' })).toBeFocused()
}

async function dryRun(page: Page): Promise<void> {
  await view(page).getByRole('button', { name: 'Dry run', exact: true }).press('Enter')
  await expect(verdict(page)).toContainText(/Dry run( of the \w+)?: /)
}

/** Moves to a step with the Home and J keys. */
async function selectStep(page: Page, name: RegExp): Promise<void> {
  const step = steps(page).getByRole('button', { name })
  await expect(step).toBeVisible()
  await steps(page).press('Home')
  for (let presses = 0; presses < 60 && (await step.getAttribute('aria-expanded')) !== 'true'; presses++)
    await page.keyboard.press('j')
  await expect(step).toBeFocused()
}

test.beforeEach(async ({ context, page, open }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await open()
  await openPods(page)
  await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(5)).toBeVisible()
})

test('diagnoses Pods blocked by an unavailable webhook with failurePolicy Fail', async ({ page }) => {
  await page.keyboard.press('/')
  await page.keyboard.type('gateway namespace=payments')
  const pods = page.getByRole('grid', { name: 'Pods' })
  // Three Pods and the header row.
  await expect(pods).toHaveAttribute('aria-rowcount', '4')
  await page.keyboard.press('Enter')
  await page.keyboard.press('g')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('tablist', { name: /^Tabs for Pod/ })).toBeVisible()
  await page.keyboard.press('a')
  await expect(view(page).getByRole('button', { name: /Operation$/ })).toContainText('create')
  await expect(
    steps(page).getByRole('button', { name: /^signatures\.images.*: (denied|may deny)/ }),
  ).toBeVisible()
  await dryRun(page)
  await expect(verdict(page)).toContainText(
    /Dry run of the ReplicaSet: allowed.*Dry run of the Pod, sent as .*: denied \(500/,
  )
  await selectStep(page, /signatures\.images/)
  await expect(selectedStep(page)).toContainText('no endpoints available for service "image-verifier"')
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/webhooks\?webhook=signatures\.images.*image-signatures/)
})

test('diagnoses a Deny policy that has no effect because its errors are ignored', async ({ page }) => {
  await traceManifest(page, linkCheckerManifest)
  await view(page).getByRole('tab', { name: 'Deployment' }).press('Enter')
  const policy = /^images-from-our-registry: error ignored/
  await selectStep(page, policy)
  await expect(selectedStep(page)).toContainText('no such key: container')
  await dryRun(page)
  await expect(verdict(page)).toContainText('Dry run: allowed')
  await expect(verdict(page)).not.toContainText('from the prediction')
  await expectAccessible(page)
  await selectStep(page, policy)
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/policies\?policy=validating%2Fimages-from-our-registry/)
})

test('diagnoses a rollout in which one policy denies the mutation made by another', async ({ page }) => {
  await traceManifest(page, catalogPodManifest)
  await expect(verdict(page)).toContainText(/The Pod is denied.*no-latest-tag/)
  await selectStep(page, /ship-logs/)
  const objectPane = view(page).getByRole('region', { name: 'Object' })
  await expect(objectPane).toContainText('Changes by ship-logs')
  await expect(objectPane.getByRole('table', { name: 'Object changes' })).toContainText('log-shipper:latest')
  await dryRun(page)
  await expect(verdict(page)).toContainText('Dry run: denied (422')
  await expect(verdict(page)).not.toContainText('from the prediction')
  await selectStep(page, /^no-latest-tag: denied/)
  await expect(selectedStep(page)).toContainText('images must have a tag other than latest')
  await expectAccessible(page)
})
