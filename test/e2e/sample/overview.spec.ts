import { mkdir, writeFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { openCaveats } from '../caveats.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { graphItem } from '../map.ts'
import { openPods, runCommand, sidebar } from '../navigation.ts'
import { applicationCard, problemRows, recordRequests, toggleRow } from '../overview.ts'
import { sendButton } from '../review.ts'

/** Waits until the workloads are loaded, because the counts grow until then. */
async function waitForOverview(page: Page): Promise<void> {
  await expect(page.getByRole('list', { name: 'Pods by health' })).toContainText('CrashLoopBackOff')
  await expect(page.getByRole('region', { name: 'Workloads' })).not.toContainText(/loading|loaded|\d of \d/)
}

/** Follows a link that starts with a number, expects a list with that many rows, and goes back. */
async function expectLinkedRowCount(page: Page, gridName: string, link: Locator): Promise<void> {
  const text = (await link.textContent()) ?? ''
  await link.click()
  // The header is a row too.
  await expect(page.getByRole('grid', { name: gridName }), `${gridName}: ${text}`).toHaveAttribute(
    'aria-rowcount',
    String(Number.parseInt(text, 10) + 1),
  )
  await page.goBack()
  await waitForOverview(page)
}

test('the counts on Overview link to filtered lists', async ({ page, open }) => {
  // Passing options starts a new backend, so that the sample's rollout does not change the counts.
  await open({})

  await test.step('each workload count links to a list with exactly those rows', async () => {
    await waitForOverview(page)
    const kinds = ['Pods', 'Deployments', 'StatefulSets', 'DaemonSets', 'Jobs', 'CronJobs'] as const
    let checkedCount = 0
    for (const kind of kinds) {
      const healthLinks = page.getByRole('list', { name: `${kind} by health` }).getByRole('link')
      const count = await healthLinks.count()
      for (let index = 0; index < count; index++) {
        await expectLinkedRowCount(page, kind, healthLinks.nth(index))
        checkedCount++
      }
    }
    expect(checkedCount).toBeGreaterThan(8)
  })

  await test.step('the node and PVC counts link to their rows', async () => {
    const nodes = page.getByRole('region', { name: 'Nodes' })
    const controlPlane = nodes.getByRole('link', { name: /control-plane/ })
    await expect(controlPlane).toHaveText(/^1\s/)
    await expectLinkedRowCount(page, 'Nodes', controlPlane)
    const claims = page.getByRole('list', { name: 'PersistentVolumeClaims by health' })
    await expectLinkedRowCount(page, 'PersistentVolumeClaims', claims.getByRole('link', { name: /Bound/ }))
  })

  await test.step('a list filters by is:ready and is:unready', async () => {
    await openPods(page)
    const filter = page.getByRole('textbox', { name: 'Filter pods' })
    await filter.fill('is:unready status=CrashLoopBackOff')
    const grid = page.getByRole('grid', { name: 'Pods' })
    await expect(grid.getByRole('row', { name: /CrashLoopBackOff/ })).toHaveCount(1)
    await filter.fill('is:ready status=CrashLoopBackOff')
    await expect(grid.getByRole('row', { name: /CrashLoopBackOff/ })).toHaveCount(0)
  })

  await test.step('Overview works by keyboard', async () => {
    await runCommand(page, 'overview')
    const firstLink = page.getByRole('list', { name: 'Pods by health' }).getByRole('link').first()
    await expect(firstLink).toBeVisible()
    await firstLink.focus()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('grid', { name: 'Pods' })).toBeVisible()
    await expect(page).toHaveURL(/q=status/)
  })
})

test('Overview shows problems and certificates', async ({ page, open }) => {
  await open()

  await test.step('reads TLS Secrets only on request', async () => {
    await waitForOverview(page)
    const certificates = page.getByRole('region', { name: 'Certificates' })
    await certificates.getByRole('button', { name: /^Show \d+ certificates/ }).click()
    await expect(certificates.getByText(/validating webhook CA/).first()).toBeVisible()
    await expect(certificates).toContainText('TLS Secrets are not loaded automatically')
    await certificates.getByRole('button', { name: 'Check TLS Secrets' }).click()
    await expect(certificates).toContainText(/Checked \d+ TLS Secret/)
  })

  await test.step('ranks problems and links to their causes', async () => {
    const problems = page.getByRole('region', { name: 'Problems' })
    const rows = problemRows(page)
    const deniedRow = rows.filter({ hasText: 'no-latest-tag' })
    await toggleRow(deniedRow)
    await expect(deniedRow.getByRole('link', { name: 'Deployment catalog' })).toBeVisible()
    await expect(
      problems.getByRole('link', { name: /\d+ other findings in the admission configuration/ }),
    ).toBeVisible()
    await expect(problems).not.toContainText('checking')
    // The sample cluster has no API server metrics.
    await expect(await openCaveats(problems)).toContainText(/Not checked.*: Webhook calls/)
    await page.keyboard.press('Escape')
    await expect(rows.first()).toContainText(/Pod changes are blocked in all namespaces.*Cannot pull image/)
    await expect(page.getByRole('region', { name: 'CPU of all nodes' })).toBeVisible()

    const showMore = problems.getByRole('button', { name: /^Show \d+ more/ })
    while ((await showMore.count()) > 0) await showMore.first().click()
    await toggleRow(rows.first())
    await expect(rows.filter({ hasText: 'Deployment changes are blocked in payments' })).toHaveCount(1)
    await expect(rows.filter({ hasText: /WebhookConfiguration image-/ })).toHaveCount(1)
    await expect(rows.filter({ hasText: 'CA bundle expires soon' })).toHaveCount(1)
    const count = `${await rows.count()} problems`
    await expect(sidebar(page).getByRole('link', { name: `Overview ${count}` })).toBeVisible()
    const contextButton = page
      .getByRole('navigation', { name: 'Contexts' })
      .getByRole('button', { name: 'Sample cluster' })
    await expect(contextButton).toHaveAttribute('aria-description', count)

    await rows.first().getByRole('link', { name: 'Finding', exact: true }).click()
    await expect(page).toHaveURL(/findings/)
    await page.goBack()
    await expect(contextButton).toHaveAttribute('aria-description', count)
    await page.reload()
    await expect(contextButton).toHaveAttribute('aria-description', count)

    await toggleRow(deniedRow)
    await expect(deniedRow).toContainText('images must have a tag other than latest')
    await expectAccessible(page)
    await deniedRow.getByRole('link', { name: 'ValidatingAdmissionPolicy no-latest-tag' }).click()
    await expect(page).toHaveURL(/validatingadmissionpolicies.*no-latest-tag/)
  })
})

test('shows ten problems until more are requested, and reports the total count', async ({ page, open }) => {
  const items = Array.from({ length: 110 }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `worker-${index}`, namespace: 'shop' },
    spec: { containers: [{ name: 'app', image: `worker:${index}` }] },
    status: {
      phase: 'Pending',
      containerStatuses: [{ name: 'app', state: { waiting: { reason: 'ImagePullBackOff' } } }],
    },
  }))
  const snapshot = test.info().outputPath('pods.json')
  await writeFile(snapshot, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  const requests = recordRequests(page)
  await open({ args: ['--snapshot', snapshot] })
  const problems = page.getByRole('region', { name: 'Problems' })
  const rows = problemRows(page)
  await expect(problems).toContainText('Showing the worst 100.')
  await expect(rows).toHaveCount(10)
  await problems.getByRole('button', { name: 'Show 90 more' }).click()
  await expect(rows).toHaveCount(100)
  // Only the rows on the screen look for a fix.
  await expect.poll(() => requests('fixes.advise').length).toBeGreaterThan(10)
  expect(requests('fixes.advise').length).toBeLessThan(40)
  await expect(sidebar(page).getByRole('link', { name: 'Overview 110 problems' })).toBeVisible()
})

test('an application opens as a tree, from Overview and from Map', async ({ page, open }) => {
  await open()
  await expect(applicationCard(page, /./).first()).toContainText('Failing')
  await expect(page.getByRole('list', { name: 'Applications' })).toHaveAttribute('aria-busy', 'false')
  await expect(applicationCard(page, /^gateway /)).toContainText('Argo CD · 9c41d7e')
  await applicationCard(page, /^shop /).press('Enter')
  await expect(graphItem(page, /^ReplicaSet/).first()).toBeVisible()
  await page.getByRole('button', { name: 'All applications' }).click()
  await page.getByRole('textbox', { name: 'Find application' }).fill('cart-store')
  await expect(applicationCard(page, /./)).toHaveCount(1)
  await expectAccessible(page)
})

test('shows causes in a small window, and opens each fix', async ({ page, open }) => {
  await page.setViewportSize({ width: 1024, height: 700 })
  const requests = recordRequests(page)
  await open({})
  await waitForOverview(page)
  await expect(page.getByRole('region', { name: 'Time axis' })).toContainText(/^Changes.*Problems.*agonow$/)
  const clipped = await problemRows(page)
    .locator('[class*=preview]')
    .evaluateAll(causes =>
      causes.map(cause => cause.scrollWidth > cause.clientWidth || cause.scrollHeight > cause.clientHeight),
    )
  expect(new Set(clipped)).toEqual(new Set([false]))

  await page.setViewportSize({ width: 1024, height: 1600 })
  await page
    .getByRole('button', { name: /^Roll back/ })
    .first()
    .click()
  await expect(sendButton(page)).toBeVisible()
  expect(requests('operations.plan').join()).toContain('rollBack')
  await page.keyboard.press('Escape')

  await toggleRow(problemRows(page).first())
  await page.getByRole('button', { name: 'Exclude its namespace…' }).first().click()
  await expect(sendButton(page)).toBeVisible()
  await expect(page.getByRole('dialog')).toContainText('This fix weakens protection.')
  await page.keyboard.press('Escape')

  const editor = page.getByRole('textbox', { name: 'Manifest' })
  await problemRows(page).filter({ hasText: 'no-latest-tag' }).getByRole('button').first().click()
  await problemRows(page)
    .filter({ hasText: 'no-latest-tag' })
    .getByRole('button', { name: 'Edit workload…' })
    .click()
  await expect(page.getByRole('dialog')).toContainText('Managed by Argo CD')
  await page.getByRole('button', { name: 'Apply to cluster…' }).click()
  await expect(editor).toContainText('name: catalog')
  await page.goBack()
  await page.getByRole('button', { name: 'Create parameter…' }).first().click()
  await expect(editor).toContainText('namespace: payments')
})

test('a support bundle shows logs, and offers a weakening fix only in the opened row', async ({
  page,
  open,
}) => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    spec: { nodeName: 'node-a', containers: [{ name: 'app', image: 'web:1' }] },
  }
  const crash = {
    name: 'app',
    restartCount: 9,
    state: { waiting: { reason: 'CrashLoopBackOff' } },
    lastState: { terminated: { exitCode: 1, finishedAt: '2026-03-02T11:00:00Z' } },
  }
  const items = [
    {
      ...pod,
      metadata: { name: 'web', namespace: 'shop', creationTimestamp: '2026-03-02T10:00:00Z' },
      status: { phase: 'Running', containerStatuses: [crash] },
    },
    {
      ...pod,
      metadata: {
        name: 'leftover',
        namespace: 'shop',
        deletionTimestamp: '2026-03-01T10:00:00Z',
        finalizers: ['example.com/cleanup'],
      },
      status: { phase: 'Running' },
    },
  ]
  const bundle = test.info().outputPath('bundle')
  const pods = `${bundle}/cluster-resources/pods`
  await mkdir(`${pods}/logs/shop/web`, { recursive: true })
  await writeFile(`${pods}/shop.json`, JSON.stringify({ apiVersion: 'v1', kind: 'PodList', items }))
  await writeFile(`${pods}/logs/shop/web/app.log`, 'fatal: QUEUE_URL is not set\n')
  await open({ args: ['--snapshot', bundle] })
  const crashRow = problemRows(page).filter({ hasText: 'crashing' })
  await toggleRow(crashRow)
  await expect(crashRow).toContainText('QUEUE_URL is not set')

  const stuckRow = problemRows(page).filter({ hasText: 'leftover' })
  const fix = stuckRow.getByRole('button', { name: /^Remove finalizer/ })
  await toggleRow(stuckRow)
  await fix.click()
  await expect(page.getByRole('dialog')).toContainText(/weakens protection.*cleanup is skipped.*Copy patch/s)
  await page.keyboard.press('Escape')
  await toggleRow(stuckRow)
  await expect(fix).toBeHidden()
})
