import { sampled } from '../../support/soak.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, openInSidebar, openPods } from '../navigation.ts'
import { showWebhookTable } from '../pipeline.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

test('navigates with lists, the palette and shortcuts', async ({ page, open }) => {
  await open()

  await test.step('opens the sample cluster without a kubeconfig and lists its Pods', async () => {
    await openPods(page)
    const pods = page.getByRole('grid', { name: 'Pods' })
    await expect(pods.getByRole('row').nth(10)).toBeVisible()
    await expect(page.getByText('connected · v1.36.3-sample')).toBeVisible()
    await expect(page.getByRole('contentinfo')).toContainText('simulated')
    await expectAccessible(page)
  })

  await test.step('? opens the cheat sheet', async () => {
    await page.keyboard.press('?')
    await expect(page.getByRole('dialog')).toContainText('Filter the view')
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

  await test.step('searches the YAML as soon as it opens, and the palette does not match "team" to "theme"', async () => {
    await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(3)).toBeVisible()
    await page.keyboard.press('j')
    await page.keyboard.press('y')
    await expect(page.locator('.cm-content')).toBeVisible()
    await page.keyboard.press('ControlOrMeta+f')
    await page.keyboard.type('restartPolicy')
    await expect(page.locator('.cm-search [name=search]')).toHaveValue('restartPolicy')
    await expect(page.locator('.cm-searchMatch').first()).toBeVisible()
    await expectAccessible(page)
    await page.keyboard.press('Escape')
    await page.keyboard.press('ControlOrMeta+k')
    await page.keyboard.type('team')
    await expect(page.getByRole('option', { name: /theme/ })).toHaveCount(0)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

  await test.step('filters a list and opens an object by keyboard', async () => {
    await openPods(page)
    const pods = page.getByRole('grid', { name: 'Pods' })
    await expect(pods.getByRole('row').nth(5)).toBeVisible()
    await page.keyboard.press('/')
    await page.keyboard.type('status!=Running namespace=payments')
    await expect(pods.getByRole('row', { name: /Running/ })).toHaveCount(0)
    await expect(pods.getByRole('row', { name: /CrashLoopBackOff/ })).toHaveCount(1)
    await page.keyboard.press('Enter')
    await page.keyboard.press('g')
    const firstRow = pods.getByRole('row').nth(1)
    await expect(firstRow).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('tablist', { name: /^Tabs for Pod/ })).toBeVisible()
    await page.keyboard.press('[')
    await expect(pods).toBeVisible()
  })

  await test.step('the palette finds a kind by its short name and an object by its name', async () => {
    await page.keyboard.press('ControlOrMeta+k')
    await expect(page.getByRole('dialog', { name: 'Command palette' })).toBeVisible()
    await expectAccessible(page)
    await page.keyboard.type('vap')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('grid', { name: 'ValidatingAdmissionPolicies' })).toBeVisible()
    await page.keyboard.press(':')
    await page.keyboard.type('ledger-0')
    await expect(page.getByRole('option', { name: /ledger-0/ }).first()).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })

  await test.step('a Secret has a button that reveals its values', async () => {
    await goTo(page, 'l/core/v1/secrets')
    const secrets = page.getByRole('grid', { name: 'Secrets' })
    await secrets.getByRole('row').nth(1).click()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('tab', { name: 'Summary' })).toBeVisible()
    const reveal = page.getByRole('button', { name: /^Show|^Reveal/ }).first()
    await expect(reveal).toBeVisible()
  })
})

const tabs = ['Summary', 'YAML', 'Map', 'History', 'Fields', 'Events'] as const

test('shows object tabs and admission views', async ({ page, open }) => {
  await open()

  await test.step('each of the six object tabs has content and is accessible', async () => {
    await goTo(page, 'o/apps/v1/deployments/shop/web/summary')
    await expect(page.getByRole('heading', { name: 'web', level: 1 })).toBeVisible()
    for (const name of tabs) {
      await page.getByRole('tab', { name }).click()
      await expect(page.getByRole('tabpanel', { name })).toBeVisible()
      await expectAccessible(page)
    }
    await page.getByRole('tab', { name: 'Map' }).click()
    await expect(page.getByRole('tabpanel', { name: 'Map' })).toContainText('ReplicaSet')
    await page.getByRole('tab', { name: 'History' }).click()
    await expect(page.getByRole('table', { name: 'Differences' })).toContainText('image: registry')
    await page.getByRole('tab', { name: 'YAML' }).click()
    await expect(page.getByRole('textbox', { name: 'YAML of web' })).toContainText('kind: Deployment')
  })

  await test.step('lists webhooks in call order with certificates, endpoints and problems', async () => {
    await openInSidebar(page, 'Webhooks')
    const grid = await showWebhookTable(page)
    await expect(grid.getByRole('row', { name: /tenant-quota .*expired/ })).toBeVisible()
    await page.setViewportSize({ width: 1024, height: 700 })
    const missingServiceRow = grid.getByRole('row', { name: /ledger-guard .*no Service/ })
    await expect(missingServiceRow.getByText('no Service').filter({ visible: true })).toHaveCount(1)
    const deadlockRow = grid.getByRole('row', { name: /image-signatures .*deadlock/ })
    await deadlockRow.click()
    await expect(page.getByRole('region', { name: /Problems/ })).toContainText(
      /image-verifier|own pods|deadlock|blocks/i,
    )
    await expectAccessible(page)
    await page.keyboard.press('/')
    await page.keyboard.type('deploy')
    await expect(grid.getByRole('row', { name: /compliance-audit/ })).toBeVisible()
    await expect(page.getByText('1 matched by a wildcard rule')).toBeVisible()
    await expect(page.getByText('5 of 13 webhooks')).toBeVisible()
    await page.getByRole('button', { name: 'Clear filter' }).click()
    await grid.getByRole('row', { name: /image-signatures/ }).dblclick()
    await expect(page.getByRole('region', { name: 'Health' })).toContainText('Webhook blocks its own Pods')
    await expectAccessible(page)
  })

  await test.step('views fit 1024 × 700 and are accessible in both themes', async () => {
    const view = page.locator('[data-view-active]')
    for (const [path, content] of [
      ['l/core/v1/pods', page.getByRole('grid', { name: 'Pods' }).getByRole('row').nth(3)],
      ['policies', page.getByRole('region', { name: 'Policy details' }).getByRole('heading').first()],
      ['webhooks', page.getByRole('row', { name: /tenant-quota .*expired/ })],
      ['o/apps/v1/deployments/shop/web/yaml', view.getByRole('textbox', { name: 'YAML of web' })],
    ] as const) {
      await goTo(page, path)
      await expect(content).toBeVisible()
      await expectAccessibleInBothThemes(page)
      expect(await page.evaluate(findOverflowingElements)).toEqual([])
    }
  })
})

test("loads a selection of the sample cluster's resource lists", async ({ page, open }) => {
  await open()
  const nav = page.getByRole('navigation', { name: 'Cluster' })
  await expect(nav.getByRole('link', { name: /^Pods/ })).toBeVisible()
  for (const group of ['Workloads', 'Networking', 'Storage', 'Config', 'RBAC', 'Cluster', 'More']) {
    await nav.getByRole('button', { name: group, exact: true }).click()
  }
  const hrefs = await nav
    .getByRole('link')
    .evaluateAll(links => links.map(link => link.getAttribute('href') ?? ''))
  const listLinks = hrefs.filter(href => href.includes('/l/'))
  expect(listLinks.length).toBeGreaterThan(30)
  for (const href of new Set([
    ...sampled(listLinks, 4),
    ...listLinks.filter(href => href.includes('componentstatuses')),
  ])) {
    await page.evaluate(hash => {
      location.hash = hash
    }, href)
    // ComponentStatus does not support watch.
    await expect(page.getByRole('contentinfo')).toContainText(
      href.includes('componentstatuses') ? 'polling' : 'live',
    )
  }
})

/** Finds elements that extend past the window and are not inside a scroll container. */
function findOverflowingElements(): string[] {
  const isInScrollArea = (element: Element): boolean => {
    for (
      let ancestor = element.parentElement;
      ancestor !== null && ancestor !== document.body;
      ancestor = ancestor.parentElement
    ) {
      if (/auto|scroll|hidden|clip/.test(getComputedStyle(ancestor).overflowX)) return true
    }
    return false
  }
  return [...document.querySelectorAll('body *')]
    .filter(element => element.getBoundingClientRect().right > innerWidth + 1 && !isInScrollArea(element))
    .map(element => element.outerHTML.slice(0, 120))
}
