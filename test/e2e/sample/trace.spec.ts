import type { Locator, Page } from '@playwright/test'
import { reportBudget } from '../../support/budget.ts'
import { generateAdmissionObjects } from '../admissionObjects.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { startHostileCluster } from '../hostile/cluster.ts'
import { goTo, sectionTabs, sidebar, tabBar } from '../navigation.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'
import { expandGroups, steps, tracePath, view } from '../trace.ts'

const checkoutYaml = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
  namespace: shop
  labels:
    app: checkout
spec:
  replicas: 70
  selector:
    matchLabels:
      app: checkout
  template:
    metadata:
      labels:
        app: checkout
    spec:
      containers:
        - name: checkout
          image: shop/checkout:2.4
`

const verdict = (page: Page): Locator => view(page).getByRole('status', { name: 'Verdict' })
const stepDetail = (page: Page): Locator => view(page).getByRole('region', { name: 'Selected step' })

async function selectOption(page: Page, menu: RegExp, text: string): Promise<void> {
  await view(page).getByRole('button', { name: menu }).press('Enter')
  await expect(page.getByRole('textbox', { name: /^Search/ })).toBeFocused()
  await page.keyboard.type(text)
  await page.keyboard.press('Enter')
}

test('traces a kind and a stored object', async ({ page, open }) => {
  await open()

  await test.step('lists matching and non-matching steps for a kind, with keyboard navigation', async () => {
    // The Trace view's URL path is `whatif`, and `pipeline` is an alias for it.
    await goTo(page, 'pipeline?kind=%2Fv1%2Fservices')
    await expect(verdict(page)).toContainText('can match this Service request')
    await expect(sidebar(page).locator('[aria-current]')).toHaveAttribute('title', 'Trace')
    await expect(sectionTabs(page)).toHaveCount(0)
    await selectOption(page, /^Kind /, 'deploy')
    await selectOption(page, /^Namespace /, 'shop')
    await expect(page).toHaveURL(/whatif\?kind=apps%2Fv1%2Fdeployments&ns=shop/)
    await expect(tabBar(page).getByText('Trace')).toHaveCount(1)
    await expect(verdict(page)).toContainText('can match this Deployment request')
    await expect(view(page).getByRole('button', { name: 'Dry run' })).toHaveCount(0)
    const matchingSteps = steps(page).getByRole('list', { name: /^(Mutating|Validating) / })
    await expect(matchingSteps.getByRole('link', { name: 'replica-limits' })).toBeVisible()

    await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur())
    await page.keyboard.press('j')
    await expect(matchingSteps.getByRole('button').first()).toBeFocused()
    await expect(stepDetail(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(stepDetail(page)).toHaveCount(0)
    await matchingSteps.getByRole('button', { name: /^defaults\.sidecar/ }).press('Space')
    await expect(stepDetail(page)).toContainText(/Ignore.*10 s.*Not verified/)
    await steps(page)
      .getByRole('button', { name: /did not match/ })
      .press('Enter')
    await expect(steps(page)).toContainText(/ingress-hosts .{0,60}does not include group apps/)
    await expectAccessible(page)

    await view(page)
      .getByRole('list', { name: 'Stages' })
      .getByRole('button', { name: /^Validating policies/ })
      .press('Enter')
    await expect(steps(page)).not.toContainText('defaults.sidecar')
    await steps(page)
      .getByRole('button', { name: /^replica-limits: unknown/ })
      .first()
      .press('Enter')
    await expect(page).toHaveURL(/policies\?policy=validating%2Freplica-limits/)
    await view(page)
      .getByRole('link', { name: /^create deployments/ })
      .click()
    await expect(page).toHaveURL(/whatif\?kind=apps%2Fv1%2Fdeployments/)
  })

  await test.step('the Admission tab shows the cause of denied Pods at 1024 × 700 in both themes', async () => {
    await page.setViewportSize({ width: 1024, height: 700 })
    await goTo(page, 'o/apps/v1/deployments/shop/catalog/summary')
    await expect(page.getByRole('tab', { name: 'Summary' })).toBeVisible()
    await page.keyboard.press('a')
    await expect(verdict(page)).toContainText('its Pods are denied')
    await expect(verdict(page).getByRole('link', { name: 'no-latest-tag' })).toBeInViewport()
    await expect(stepDetail(page).locator('mark').first()).toBeInViewport()
    await expect(view(page).getByRole('row', { name: /denied.*log-shipper:latest/ })).toBeInViewport()
    for (const stage of await view(page).getByRole('list', { name: 'Stages' }).getByRole('button').all())
      await expect(stage).toBeInViewport({ ratio: 1 })
    await expectAccessibleInBothThemes(page)
    await view(page).getByRole('link', { name: 'Open in Trace' }).click()
    await expect(page).toHaveURL(/whatif\?op=update.*name=catalog.*object=stored/)
    await expect(verdict(page)).toContainText('its Pods are denied')
  })
})

test('traces a pasted manifest, marks the offending field and updates on edits', async ({
  page,
  open,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await open()
  await sidebar(page).getByRole('link', { name: 'Trace' }).click()
  await expect(verdict(page)).toContainText('denied for any Pod')
  await page.evaluate(text => navigator.clipboard.writeText(text), checkoutYaml)
  await page.keyboard.press('ControlOrMeta+v')
  const editor = view(page).getByRole('textbox', { name: 'Object YAML' })
  await expect(editor).toBeFocused()
  await expect(page).toHaveURL(/whatif\?object=yaml&yaml=/)
  await expect(verdict(page)).toContainText('The Deployment may be denied')
  await expect(verdict(page).getByRole('link', { name: 'replica-limits' })).toBeVisible()
  await expect(verdict(page).getByRole('link', { name: /^defaults\.sidecar/ })).toBeVisible()
  await expect(stepDetail(page)).toContainText(/variables\.replicas = 70\s+params\.spec\.maxReplicas = 12/)
  await expect(editor.locator('.problemLine')).toHaveText('replicas: 70')

  await view(page).getByRole('button', { name: 'Show result' }).click()
  const objectChanges = view(page).getByRole('table', { name: 'Object changes' })
  await expect(
    objectChanges.getByRole('row', { name: /denied.*replicas: 70.*replica-limits/ }),
  ).toBeInViewport()
  await expect(
    objectChanges.getByRole('row', { name: /progressDeadlineSeconds: 600 .*default/ }),
  ).toBeVisible()
  await expectAccessible(page)
  await stepDetail(page).getByRole('button', { name: 'Edit field' }).click()
  await expect(editor).toBeFocused()
  await page.keyboard.press('Backspace')
  await expect(editor).toContainText(/replicas: 7\s/)
  await expect(verdict(page)).not.toContainText('replica-limits')

  await page.keyboard.type('\n: [')
  await expect(view(page)).toContainText(/Line \d+.*Showing the trace for the previous input/)
  await expect(steps(page)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await expect(verdict(page)).toContainText('denied for any Pod')
  await expect(editor).toBeFocused()

  await page.keyboard.insertText(
    'kind: Secret\napiVersion: v1\nmetadata: {name: Bad_Name}\nstringData: {a: hunter2}\n',
  )
  await expect(verdict(page)).toContainText(/The Secret (is invalid|may be denied)/)
  await expect(editor.locator('.problemLine')).toContainText('Bad_Name')
  // For a Secret, the URL has only a reference to the manifest, in the `kept` parameter.
  await expect(page).toHaveURL(/kept=/)
  expect(page.url()).not.toContain('hunter2')

  await goTo(page, tracePath(checkoutYaml, { op: 'patch' }))
  await expect(view(page).getByRole('button', { name: 'patch or apply Operation' })).toBeVisible()
  await view(page)
    .getByRole('button', { name: /^Authorization 1 passed/ })
    .click()
  await expect(steps(page)).toContainText('can patch deployments')
  await expect(view(page).getByRole('button', { name: 'Dry run' })).toHaveCount(0)
})

/** Opens the context of `startHostileCluster`, a local test server that serves the given objects. */
async function openHostileContext(page: Page): Promise<void> {
  await page
    .getByRole('grid', { name: 'Contexts' })
    .getByRole('row', { name: /hostile/ })
    .click()
  await page.keyboard.press('Enter')
  await expect(page.getByText(/connected · v1/).first()).toBeVisible()
}

test('requires confirmation for each dry run in a read-only context', async ({ page, open }) => {
  const cluster = await startHostileCluster(generateAdmissionObjects(10, 10))
  try {
    await open({ kubeconfig: cluster.kubeconfig })
    await page.evaluate(() => {
      location.hash = '#/settings/contexts'
    })
    await page.getByRole('textbox', { name: 'Read-only pattern' }).fill('*')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('list', { name: 'Read-only patterns' })).toContainText('*')
    await page.getByRole('button', { name: 'All contexts' }).click()
    await openHostileContext(page)
    await goTo(page, tracePath(checkoutYaml, { as: 'jane' }))
    await expect(steps(page)).toBeVisible()
    const dialog = page.getByRole('dialog', { name: 'Send a dry-run request to a read-only context?' })
    for (const key of ['Escape', 'Enter']) {
      await view(page).getByRole('button', { name: 'Dry run', exact: true }).focus()
      await page.keyboard.press('Enter')
      await expect(dialog).toContainText('create Deployment checkout in namespace shop is sent as jane')
      await expect(dialog).toContainText(/Matching webhooks are called/)
      await expect(dialog).toContainText('The API server stores nothing')
      await expectAccessible(page)
      await page.keyboard.press(key)
      await expect(dialog).toHaveCount(0)
    }
    await expect(view(page)).toContainText(/Could not run the dry run|Dry run: /)
  } finally {
    await page.goto('about:blank')
    await cluster.stop()
  }
})

/** Milliseconds from selecting a kind until its trace is painted. */
async function measureKindSwitch(page: Page, kind: string, resource: string): Promise<number> {
  return page.evaluate(
    async ({ kind, resource }) => {
      const isShown = () =>
        document
          .querySelector('[data-view-active] [aria-label=Verdict]')
          ?.textContent?.match(`(this|any) ${kind}`)
      const start = performance.now()
      location.hash = location.hash.replace(/\?.*/, `?kind=${encodeURIComponent(resource)}&ns=shop`)
      while (!isShown() && performance.now() - start < 20_000) await new Promise(requestAnimationFrame)
      if (!isShown()) throw new Error(`The trace of ${kind} did not appear.`)
      return performance.now() - start
    },
    { kind, resource },
  )
}

test('reports the time to switch kinds', { tag: '@soak' }, async ({ page, open }) => {
  await open()
  await goTo(page, 'whatif?kind=apps%2Fv1%2Fdeployments&ns=shop')
  await expect(steps(page)).toBeVisible()
  const durationsMs: number[] = []
  for (const [kind, resource] of [
    ['Pod', '/v1/pods'],
    ['Service', '/v1/services'],
    ['StatefulSet', 'apps/v1/statefulsets'],
    ['ConfigMap', '/v1/configmaps'],
    ['Pod', '/v1/pods'],
    ['Service', '/v1/services'],
    ['StatefulSet', 'apps/v1/statefulsets'],
  ] as const)
    durationsMs.push(await measureKindSwitch(page, kind, resource))
  const median = durationsMs.toSorted((a, b) => a - b)[Math.floor(durationsMs.length / 2)] ?? 0
  reportBudget('trace.another-kind', median, 'ms', 100)
})

test('reports the time to move through 200 webhooks and 50 policies', { tag: '@soak' }, async ({
  page,
  open,
}) => {
  const cluster = await startHostileCluster(generateAdmissionObjects(200, 50))
  try {
    await open({ kubeconfig: cluster.kubeconfig })
    await openHostileContext(page)
    await page.evaluate(() => {
      const state = window as { longest?: number }
      new PerformanceObserver(list => {
        for (const { duration } of list.getEntries()) state.longest = Math.max(state.longest ?? 0, duration)
      }).observe({ type: 'longtask' })
    })
    await goTo(page, tracePath(checkoutYaml, { webhooks: 'allow' }))
    await expect(steps(page).getByRole('button', { name: /^\d{3} did not match/ })).toBeVisible()
    await expandGroups(page)
    await steps(page).press('Home')
    const start = Date.now()
    for (let step = 0; step < 50; step++) await page.keyboard.press('j')
    await expect(steps(page).locator('[data-row]').nth(50)).toBeFocused()
    const longestTaskMs = await page.evaluate(() => (window as { longest?: number }).longest ?? 0)
    // Benchmark output format: `figure NAME VALUE UNIT must LIMIT`.
    console.log(`figure trace.step-of-many ${((Date.now() - start) / 50).toFixed(0)} ms must 100`)
    console.log(`figure trace.longest-turn-of-many ${longestTaskMs.toFixed(0)} ms must 1000`)
  } finally {
    await page.goto('about:blank')
    await cluster.stop()
  }
})
