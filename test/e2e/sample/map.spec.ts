import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { detailsPane, expectMapPainted, graph, graphItem, outline, selectedItem } from '../map.ts'
import { closeDialogs, goTo, openInSidebar } from '../navigation.ts'

let folder: string
test.beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'map-'))
})
test.afterEach(() => rm(folder, { recursive: true, force: true }))

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function openMap(page: Page, path: string): Promise<void> {
  await goTo(page, path)
  await expectMapPainted(page)
}

test('navigates the map of an object', async ({ page, open }) => {
  await open()

  await test.step('the graph works by keyboard', async () => {
    await openMap(page, 'o/apps/v1/deployments/shop/cart/tree')
    await expect(selectedItem(page)).toHaveAccessibleName(/^Deployment.* cart/)
    await graph(page).focus()
    await page.keyboard.press('ArrowRight')
    await expect(selectedItem(page)).not.toHaveAccessibleName(/^Deployment/)
    await graphItem(page, /2 Pods/).click({ position: { x: 20, y: 20 } })
    await page.keyboard.press('Space')
    await expect(graphItem(page, /^Pod.* cart-/)).toHaveCount(2)
    await expect(selectedItem(page)).toHaveAccessibleName(/^Pod.* cart-/)
    await page.keyboard.press('Space')
    await expect(selectedItem(page)).toHaveAccessibleName(/2 Pods/)
    await page.keyboard.press('Enter')
    await expect(selectedItem(page)).toHaveAccessibleName(/^Pod.* cart-/)
    await page.keyboard.press('Shift+F10')
    await expect(page.getByRole('menu', { name: /^Actions for cart-/ })).toContainText('Delete…')
    await page.keyboard.press('Escape')
    await expect(graph(page)).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(page).toHaveURL(/pods\/shop\/cart-.*\/summary$/)
  })

  await test.step('object shortcuts act on the selected node, not on the page’s object', async () => {
    await openMap(page, 'o/apps/v1/deployments/shop/cart/tree')
    await graphItem(page, /^Service\b.* cart/).click()
    await page.keyboard.press('y')
    await expect(page).toHaveURL(/services\/shop\/cart\/yaml$/)
  })

  await test.step('the outline shows the same objects as a tree', async () => {
    await openMap(page, 'o/apps/v1/deployments/shop/cart/tree')
    await graphItem(page, /^Deployment.* cart/).click()
    const count = await graphItem(page, /./).count()
    await button(page, 'Outline').click()
    const rows = outline(page).getByRole('treeitem')
    await expect(rows).toHaveCount(count)
    await expectAccessible(page)
    const deployment = outline(page).getByRole('treeitem', { name: /Deployment.* cart/ })
    await expect(deployment).toHaveAttribute('aria-selected', 'true')
    await outline(page).focus()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Enter')
    await expect(page).toHaveURL(/replicasets\/shop\/cart-/)
  })

  await test.step('a policy shows the problems it causes, and a namespace shows those it contains', async () => {
    const cause = page.getByRole('note', { name: 'Cause' })
    await goTo(page, 'o/admissionregistration.k8s.io/v1/validatingadmissionpolicies/_/no-latest-tag')
    await expect(cause).toContainText('Affects Deployment catalog')
    await goTo(page, 'o/core/v1/namespaces/_/payments')
    await expect(cause.filter({ hasText: 'keeps crashing' })).toContainText('Affects Deployment fraud-check')
    await openMap(page, 'o/core/v1/namespaces/_/payments/tree')
    await expect(graphItem(page, /^Deployment.* fraud-check,/)).toBeAttached()
  })
})

test('filters and navigates the cluster map', async ({ page, open }) => {
  await open()

  await test.step('the search field and the "Problems only" toggle filter the map', async () => {
    await openInSidebar(page, 'Map')
    await page.getByRole('button', { name: 'Show all objects' }).click()
    await expectMapPainted(page)
    await expectAccessible(page)
    const healthyGroups = graph(page).getByRole('button', { name: /Healthy, \d+ objects?$/ })
    await expect(healthyGroups.first()).toBeAttached()
    await button(page, 'Problems only').click()
    await expect(healthyGroups).toHaveCount(0)
    await expect(graphItem(page, /Degraded, \d+ objects/).first()).toBeVisible()
    await button(page, 'Problems only').click()
    await page.keyboard.press('/')
    await page.keyboard.type('thumbnails')
    await expect(selectedItem(page)).toHaveAccessibleName(/thumbnails/)
    await expect(selectedItem(page)).toBeInViewport()
    await page.keyboard.press('Enter')
    await expect(graph(page)).toBeFocused()
    await page.keyboard.press('/')
    await page.keyboard.type('-nothing')
    await expect(page.getByRole('heading', { name: 'No matches' })).toBeVisible()
    await expectAccessible(page)
    await button(page, 'Clear filters').click()
    await expect(healthyGroups.first()).toBeAttached()
  })

  await test.step('links a blocked rollout to the policy that blocks it', async () => {
    await openMap(page, 'map?namespace=shop')
    await graphItem(page, /^Deployment.* catalog,/).click()
    await expect(detailsPane(page)).toContainText('Dependencies')
    await expect(graphItem(page, /no-latest-tag/).first()).toBeAttached()
    await page.emulateMedia({ colorScheme: 'dark' })
    await expectAccessible(page)
    await detailsPane(page)
      .getByRole('link', { name: /no-latest-tag/ })
      .first()
      .click()
    await expect(page.getByRole('heading', { name: 'no-latest-tag', level: 1 })).toBeVisible()
  })

  await test.step('a namespace opens its own map, and an object links to its application', async () => {
    await openMap(page, 'map?namespace=')
    await page.getByRole('button', { name: /Group by/ }).click()
    await page.getByRole('option', { name: 'Namespace' }).click()
    await button(page, 'Outline').click()
    await page.getByRole('textbox', { name: 'Find in map' }).fill('cart-store')
    await outline(page)
      .getByRole('treeitem', { name: /^shop,/ })
      .dblclick()
    await expect(page).toHaveURL(/map\?namespace=shop$/)
    await goTo(page, 'o/apps/v1/deployments/shop/cart/summary')
    await page.getByRole('link', { name: /^Show .* in map$/ }).click()
    await expect(button(page, 'All applications')).toBeVisible()
    await button(page, 'Graph').click()
    await expect(graphItem(page, /^Deployment.* cart/)).toBeAttached()
    await expect(graphItem(page, /\d+ objects/)).toHaveCount(1)
  })
})

const unsafeMarkup = '<script>alert(1)</script>&'
const ownedConfigMap = (name: string, owner: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: {
    name,
    uid: name,
    namespace: 'demo',
    labels: { 'app.kubernetes.io/instance': unsafeMarkup },
    ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name: owner, uid: owner }],
  },
})
const snapshotObjects = [
  ownedConfigMap('cycle-b', 'cycle-a'),
  ownedConfigMap('cycle-a', 'cycle-b'),
  { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'other', namespace: 'demo' } },
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'api', namespace: 'demo', labels: { 'app.kubernetes.io/instance': unsafeMarkup } },
    spec: {
      containers: [{ name: 'api', image: 'api:1', envFrom: [{ secretRef: { name: 'db-password' } }] }],
    },
    status: {
      phase: 'Pending',
      containerStatuses: [
        {
          name: 'api',
          state: {
            waiting: { reason: 'CreateContainerConfigError', message: 'secret "db-password" not found' },
          },
        },
      ],
    },
  },
]

async function openSnapshot(page: Page, open: (options: object) => Promise<unknown>): Promise<void> {
  const file = join(folder, 'demo.json')
  await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: snapshotObjects }))
  await open({ args: ['--snapshot', file] })
  await openMap(page, 'map?namespace=demo')
}

test('shows and exports the map of a snapshot', async ({ page, open }) => {
  await openSnapshot(page, open)

  await test.step('exports standalone images and escapes cluster content', async () => {
    const save = async (format: string) => {
      await button(page, 'Export').click()
      await page.getByRole('menuitem', { name: format }).click()
      await page.getByRole('textbox', { name: 'Folder' }).fill(folder)
      await page.keyboard.press('Enter')
      await expect(page.getByRole('dialog')).toContainText('Saved as')
      await closeDialogs(page)
      return readFile(join(folder, `map-demo.${format.toLowerCase()}`))
    }
    const svg = String(await save('SVG'))
    expect(svg).toContain('&lt;script&gt;alert(1)&lt;/script&gt;&amp;')
    expect(svg).not.toMatch(/<script|var\(--|href=/)
    const png = await save('PNG')
    const viewer = await page.context().newPage()
    await viewer.goto(`file://${join(folder, 'map-demo.svg')}`)
    await expect(viewer.locator('parsererror')).toHaveCount(0)
    await expect(viewer.locator('text', { hasText: 'db-password' })).toBeVisible()
    const width = Number(await viewer.locator(':root').getAttribute('width'))
    // A PNG stores its width at byte 16. The export uses twice the SVG's resolution.
    expect([png.toString('latin1', 1, 4), png.readUInt32BE(16)]).toEqual(['PNG', width * 2])
    await viewer.close()
  })

  await test.step('shows a missing Secret and an ownership cycle', async () => {
    const missingSecret = graphItem(page, /^Secret db-password, (Not found|Missing)/i)
    await expect(missingSecret).toHaveCSS('border-style', 'dashed')
    await missingSecret.click()
    await expect(detailsPane(page)).toContainText('Pod api')
    await expect(detailsPane(page).getByRole('button', { name: 'Open', exact: true })).toHaveCount(0)
    await expect(page.getByRole('status').filter({ hasText: /cycle/ })).toBeVisible()
    await expectAccessible(page)
    await openMap(page, 'o/core/v1/configmaps/demo/cycle-b/tree')
    await button(page, 'Outline').click()
    await expect(outline(page).getByRole('treeitem')).toHaveCount(2)
  })
})
