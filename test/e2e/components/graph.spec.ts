import type { Page } from '@playwright/test'
import { expect } from '../fixtures.ts'
import { graphItem, outline, screenBoxes } from '../map.ts'
import { test } from './harness.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const status = { text: 'Ready', tone: 'good' } as const
const nodes = ['Deployment', 'ReplicaSet', 'Pod', 'ConfigMap', 'Secret'].map(id => ({
  id,
  caption: id,
  title: 'cart',
  status,
}))
const edges = nodes.slice(1).map(({ id }, index) => ({
  from: nodes[index]!.id,
  to: id,
  label: 'owns',
  isDashed: false,
  isFailing: false,
}))

test.beforeEach(async ({ page, render }) => {
  await render('Graph', { nodes, edges })
  await expect(page.locator('[data-map-complete=true]')).toBeVisible()
})

test('Zoom in enlarges the nodes, and Fit shows all of them again', async ({ page }) => {
  const getNodeHeight = async () => Object.values(await screenBoxes(page))[0]?.[2] ?? 0
  const initialHeight = await getNodeHeight()
  for (let step = 0; step < 3; step++) await button(page, 'Zoom in').click()
  await expect.poll(getNodeHeight).toBeGreaterThan(initialHeight * 1.5)
  await expect(graphItem(page, /^Secret/)).not.toBeInViewport({ ratio: 0.99 })
  await button(page, 'Fit').click()
  for (const { id } of nodes)
    await expect(graphItem(page, new RegExp(`^${id}`))).toBeInViewport({ ratio: 0.99 })
})

test('arrow keys collapse and expand the outline, and Enter opens the selected row', async ({ page }) => {
  await button(page, 'Outline').click()
  const deployment = outline(page).getByRole('treeitem', { name: /Deployment cart/ })
  await expect(deployment).toHaveAttribute('aria-selected', 'true')
  await outline(page).focus()
  await page.keyboard.press('ArrowLeft')
  await expect(deployment).toHaveAttribute('aria-expanded', 'false')
  await expect(outline(page)).not.toContainText('ReplicaSet')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Enter')
  await expect(page.locator('output')).toHaveText('ReplicaSet')
})
