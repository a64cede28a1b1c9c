/** The jobs of a developer with `edit` in two namespaces. Each takes at most three actions from Overview. */

import type { Locator, Page } from '@playwright/test'
import { routes } from '#renderer/routing/routes.ts'
import { goTo, openInSidebar, sidebar } from '../navigation.ts'
import { applicationCard, problemRows, recordRequests, toggleRow } from '../overview.ts'
import { pasteError } from '../pasteError.ts'
import { enterNamespaces, expect, expectAccessible, test } from '../team.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const activeView = (page: Page): Locator => page.locator('[data-view-active]')
const selector = (page: Page): Locator =>
  page.getByRole('banner').getByRole('button', { name: /^Namespaces:/ })

async function copyForPlatformTeam(page: Page, scope: Locator): Promise<string> {
  await page.evaluate(() => navigator.clipboard.writeText(''))
  await scope.getByRole('button', { name: 'Copy for my platform team' }).click()
  const read = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(read).not.toBe('')
  return read()
}

test('gets from the first start to the applications, their problems and a crash', async ({
  page,
  openFirstStart,
}) => {
  const requests = recordRequests(page)
  await openFirstStart()
  const question = page.getByRole('region', { name: 'Which namespaces do you work in?' })

  await test.step('asks for the namespaces, and rejects an invalid name', async () => {
    await question.getByRole('textbox').fill('Shop!')
    await page.keyboard.press('Enter')
    await expect(question.getByRole('alert')).toContainText('“Shop!” is not a namespace name')
    await expect(page.getByRole('region', { name: 'Problems' })).toBeHidden()
    await expectAccessible(page)
  })

  await test.step('shows the problems after one action, and the applications after two', async () => {
    await enterNamespaces(page)
    await expect(page.getByRole('region', { name: 'Shown namespaces' })).toHaveText(
      'Showing payments, shop ·Add namespace',
    )
    await expect(problemRows(page).filter({ hasText: 'checkout' })).toHaveCount(1)
    await expect(problemRows(page).filter({ hasText: 'invoices' })).toHaveCount(1)
    await expect(problemRows(page)).toHaveCount(2)
    await expect(applicationCard(page, /./)).toHaveText([/Failing/, /Failing/])
    await expect(activeView(page).getByRole('button', { name: /not checked$/ })).toHaveCount(1)
    await expect(activeView(page)).not.toContainText(/No permission|limited to/)
    await expectAccessible(page)
    await activeView(page).getByRole('link', { name: 'Deployments' }).click()
    await expect(page.getByRole('grid', { name: 'Deployments' }).getByRole('row')).toContainText([
      /Name/,
      /checkout/,
      /invoices/,
      /storefront/,
    ])
  })

  await test.step('one selector scopes the list and Overview, and is remembered', async () => {
    await selector(page).click()
    await page.getByRole('option', { name: 'payments' }).click()
    await page.keyboard.press('Escape')
    await expect(page).toHaveURL(/deployments\?ns=shop$/)
    await openInSidebar(page, 'Overview')
    await page.reload()
    await expect(selector(page)).toHaveAccessibleName('Namespaces: shop')
    await expect(problemRows(page)).toHaveText([/checkout/])
    await expect(activeView(page).getByRole('row', { name: /^Deployments 2 / })).toBeVisible()
    await expect(question).toBeHidden()
  })

  await test.step('a link opens its own namespaces, without changing the selection', async () => {
    await goTo(page, 'l/apps/v1/deployments?ns=payments')
    await expect(selector(page)).toHaveAccessibleName('Namespaces: payments')
    await expect(page.getByRole('row', { name: /invoices/ })).toBeVisible()
    await openInSidebar(page, 'Overview')
    await expect(selector(page)).toHaveAccessibleName('Namespaces: shop')
  })

  await test.step('shows why a Pod crashes after one action', async () => {
    expect(requests('logs.follow')).toEqual([])
    await toggleRow(problemRows(page))
    await expect(page.getByRole('region', { name: /^Last log lines/ })).toContainText(
      'cannot reach the ledger database',
    )
    await expect(problemRows(page)).toContainText('Exit code 1')
    expect(requests('logs.follow')).not.toEqual([])
    await expectAccessible(page)
    await problemRows(page).getByRole('link', { name: 'Logs' }).click()
    await expect(page).toHaveURL(/logs/)
    await expect(activeView(page)).toContainText('cannot reach the ledger database')
  })
})

test('explains a denied deploy, and copies it for the platform team', async ({
  page,
  cluster,
  openOverview,
}) => {
  await openOverview()
  const localData = /127\.0\.0\.1|kubeconfig|token|\/home|laptop|\/c\/%2F/
  let firstReport = ''

  await test.step('from the problem, in one action', async () => {
    const row = problemRows(page).filter({ hasText: 'invoices' })
    await expect(row).toContainText('hostPath volumes')
    const report = await copyForPlatformTeam(page, row)
    expect(report).toMatch(
      /Request: .*Deployment payments\/invoices\nRule: .*Pod Security.*\nMessage: .*hostPath/,
    )
    expect(report).not.toMatch(localData)
    firstReport = report
  })

  await test.step('from a pasted error, in three actions', async () => {
    const { stderr } = await cluster.kubectl(
      ['run', 'new', '--image=app:latest', '-n', 'shop', '--dry-run=server'],
      { user: 'team' },
    )
    await pasteError(page, `${stderr}\nada@laptop:/home/ada/shop$`)
    await page.keyboard.press('Enter')
    const dialog = page.getByRole('dialog', { name: 'Request denied' })
    await expect(dialog).toContainText('Images must not use the latest tag.')
    const report = await copyForPlatformTeam(page, dialog)
    expect(report).toContain(
      'Request: pods new\nRule: ValidatingAdmissionPolicy pinned-images, binding pinned-images-everywhere',
    )
    expect(report).toMatch(/Link: gatehouse:\/\/c\/[^/]+\/policies\?.*pinned-images/)
    expect(report).not.toMatch(localData)
    await expectAccessible(page)
    await dialog.getByRole('button', { name: 'Close' }).click()
  })

  const verdict = activeView(page).getByRole('status', { name: 'Verdict' })
  await test.step('the link opens under another context name, and a dry run sends the Pod as the user', async () => {
    await pasteError(page, firstReport.replace(/\/c\/[^/]+/, '/c/production'))
    await page.getByRole('option', { name: /^Open link/ }).click()
    await expect(page).toHaveURL(/deployments\/payments\/invoices\/admission$/)
    // The Namespace is read with get, so Pod Security is evaluated before any dry run.
    await expect(verdict).toContainText('hostPath volumes')
    await activeView(page).getByRole('button', { name: 'Dry run', exact: true }).click()
    await expect(verdict).toContainText('The Deployment is allowed, but its Pod is denied for team')
    await expect(verdict).toContainText('Dry run of the Pod, sent as team: denied (403).')
    expect(await copyForPlatformTeam(page, verdict)).toContain(
      'Request: create Pods for deployments invoices in namespace payments\nRule: Pod Security',
    )
    await expectAccessible(page)
  })

  await test.step('a Pod that is allowed for the user is not shown as allowed for the controller', async () => {
    await goTo(page, 'o/apps/v1/deployments/shop/storefront/admission')
    await activeView(page).getByRole('button', { name: 'Dry run', exact: true }).click()
    await expect(verdict).toContainText('its Pod is allowed for team')
    await expect(verdict).toHaveAttribute('data-tone', 'unknown')
  })
})

const workload = 'kind=apps/v1/deployments&ns=shop&name=storefront'
/** The paths to visit for each route that needs parameters. The others redirect, or need a draft. */
const paths: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(
    ['contexts', 'drift', 'settings', 'diagnostics', 'start', 'fleet', 'pipeline', 'edit'].map(id => [
      id,
      [],
    ]),
  ),
  whatif: ['whatif', `whatif?op=update&${workload}&object=stored`],
  logs: [`logs?${workload}`],
  list: ['l/core/v1/pods', 'l/core/v1/nodes', 'l/core/v1/pods?ns=other-team'],
  object: [
    'o/apps/v1/deployments/shop/storefront',
    'o/core/v1/namespaces/_/shop',
    'o/core/v1/nodes/_/node-1',
  ],
}

test('no view answers with a raw Forbidden error', async ({ page, openOverview }) => {
  await openOverview()

  await test.step('unreadable views fold away, and name the permission to ask for', async () => {
    await expect(sidebar(page).getByRole('button', { name: 'No access' })).toBeVisible()
    await expect(sidebar(page).getByRole('link', { name: /^(Policies|Webhooks|Findings)/ })).toHaveCount(0)
    await openInSidebar(page, 'No access', 'Webhooks')
    await expect(activeView(page)).toContainText(/Ask your platform team.*list mutatingwebhookconfigurations/)
    await expectAccessible(page)
    for (const path of ['findings', 'coverage']) {
      await goTo(page, path)
      await expect(activeView(page)).toContainText(/Ask your platform team.*validatingadmissionpolicies/)
    }
  })

  await test.step('Helm answers for the namespaces that were read', async () => {
    await goTo(page, 'helm')
    await expect(activeView(page)).toContainText('No releases in the selected namespaces')
  })

  const rawErrors: string[] = []
  const check = async (name: string): Promise<void> => {
    let text = ''
    await expect(async () => {
      const previous = text
      // Ages and log lines keep changing.
      text = (await activeView(page).ariaSnapshot()).replace(/\d+/g, '0')
      expect(text).not.toMatch(/^$|(Load|Check|Comput|Evaluat)ing\b.{0,60}…/i)
      expect(text).toBe(previous)
    }, name).toPass({ intervals: [250], timeout: 60_000 })
    rawErrors.push(
      ...(text.match(/.*(is forbidden: User|cannot \w+ (resource|path) ).*/g) ?? []).map(
        line => `${name}: ${line}`,
      ),
    )
  }
  for (const [id, route] of Object.entries(routes))
    for (const path of paths[id] ?? [route.path]) {
      await goTo(page, path)
      await check(path)
      const tabs = activeView(page).getByRole('tablist').first().getByRole('tab')
      for (const tab of (await tabs.all()).slice(1)) {
        await tab.click()
        await check(`${path} ${await tab.textContent()}`)
      }
    }
  expect(rawErrors).toEqual([])
})

test('names the permissions for Coverage instead of showing only Pod Security', async ({
  page,
  openFirstStart,
}) => {
  await openFirstStart()
  await enterNamespaces(page)
  await goTo(page, 'coverage')
  await expect(activeView(page)).toContainText('Coverage is not available')
  await expect(activeView(page)).toContainText('validatingadmissionpolicies')
  await expect(page.getByRole('grid', { name: 'Coverage' })).toBeHidden()
})
