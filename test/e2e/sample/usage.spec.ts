import { expect, test } from '../fixtures.ts'
import { goTo, openPods } from '../navigation.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

const quantityPattern = /^\d+(\.\d+)?(m|Ki|Mi|Gi)?$/

test('shows the usage of Pods, nodes and namespaces', async ({ page, open }) => {
  await open()

  await test.step('Pod and node lists have CPU and memory columns that sort by value and can be hidden', async () => {
    await openPods(page)
    const pods = page.getByRole('grid', { name: 'Pods' })
    await expect(pods.getByRole('columnheader', { name: 'CPU' })).toBeVisible()
    await expect(
      pods
        .getByRole('row', { name: /ledger-0/ })
        .getByRole('gridcell')
        .nth(6),
    ).toHaveText(quantityPattern)
    await pods.getByRole('columnheader', { name: 'Memory' }).getByRole('button', { name: 'Memory' }).click()
    await pods.getByRole('columnheader', { name: 'Memory' }).getByRole('button', { name: 'Memory' }).click()
    await expect(pods.getByRole('row').nth(1)).toContainText(/ledger-\d/)
    await expectAccessibleInBothThemes(page)
    await page.getByRole('button', { name: /^Columns/ }).click()
    await page.getByRole('option', { name: 'CPU' }).click()
    await page.keyboard.press('Escape')
    await expect(pods.getByRole('columnheader', { name: 'CPU' })).toHaveCount(0)
    await goTo(page, 'l/core/v1/nodes')
    const nodes = page.getByRole('grid', { name: 'Nodes' })
    await expect(nodes.getByRole('row', { name: /mill-a1/ })).toContainText(/\dGi/)
  })

  await test.step('Usage shows totals for nodes and namespaces, and links to them', async () => {
    await goTo(page, 'usage')
    await expect(page.getByRole('region', { name: 'CPU of all nodes' })).toContainText(/requested\s*\d/)
    const nodes = page.getByRole('grid', { name: 'Nodes' })
    await expect(nodes.getByRole('row', { name: /mill-b1/ })).toContainText('%')
    await expectAccessibleInBothThemes(page)
    await page.getByRole('tab', { name: /Namespaces/ }).click()
    const namespaces = page.getByRole('grid', { name: 'Namespaces' })
    await expect(namespaces.getByRole('row', { name: /^payments/ })).toContainText('Gi')
    await page.getByRole('textbox', { name: 'Filter namespaces' }).fill('pay')
    await expect(namespaces.getByRole('row')).toHaveCount(2)
    await page.getByRole('tab', { name: /Pods without/ }).click()
    await expect(
      page
        .getByRole('grid', { name: /Pods without/ })
        .getByRole('row')
        .nth(1),
    ).toContainText('limit')
    await page.getByRole('tab', { name: /Nodes/ }).click()
    await nodes.focus()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { name: /mill-/ })).toBeVisible()
  })

  await test.step('a node shows its allocated resources, heartbeat and Pods', async () => {
    await goTo(page, 'o/core/v1/nodes/_/mill-b1/summary')
    await expect(page.getByRole('region', { name: 'Allocated resources' })).toContainText(/requested\s*\d/)
    await expect(page.getByRole('region', { name: 'Heartbeat' })).toContainText(/Lease renewed \d+s ago/)
    await expect(page.getByText('maintenance=planned:PreferNoSchedule')).toBeVisible()
    const pods = page.getByRole('grid', { name: 'Pods on the node' })
    await expect(pods.getByRole('row').nth(1)).toContainText(/\dGi/)
    await expectAccessibleInBothThemes(page)
  })
})

test('shows events in a timeline and a list', async ({ page, open }) => {
  await open()

  await test.step('a Pod has container charts, and a timeline of its events and changes', async () => {
    await openPods(page)
    await page.getByRole('row', { name: /CrashLoopBackOff/ }).click()
    await page.keyboard.press('Enter')
    const usage = page.getByRole('region', { name: 'CPU and memory' })
    await expect(usage.getByRole('rowheader', { name: 'fraud-check' })).toBeVisible()
    await page.getByRole('tab', { name: 'Events' }).click()
    await expect(page.getByRole('region', { name: 'Timeline' })).toContainText('BackOff')
    const table = page.getByRole('table', { name: /^Activity/ })
    await expect(table.getByRole('row', { name: /fraud-check exited with code 1/ })).toBeVisible()
    await expect(table.getByRole('row', { name: /condition Ready became False/ })).toBeVisible()
    await expectAccessibleInBothThemes(page)
    await page.getByRole('button', { name: /^Events \d/ }).click()
    await expect(table.getByRole('row', { name: /condition Ready became False/ })).toHaveCount(0)
  })

  await test.step('events are grouped and filtered, and the details pane shows the full message', async () => {
    await goTo(page, 'events')
    const grid = page.getByRole('grid', { name: 'Events' })
    await expect(grid.getByRole('row', { name: /Back-off restarting/ })).toContainText('Warning')
    await page.getByRole('button', { name: /^Warnings \d/ }).click()
    await expect(grid.getByRole('row', { name: /SuccessfulRescale/ })).toHaveCount(0)
    await page.getByRole('textbox', { name: 'Filter events' }).fill('restarting fraud')
    await expect(grid.getByRole('row')).toHaveCount(2)
    await grid.focus()
    const detail = page.getByRole('complementary', { name: 'Event details' })
    await expect(detail).toContainText('Back-off restarting failed container')
    await expectAccessibleInBothThemes(page)
    await page.keyboard.press('Enter')
    await expect(page.getByRole('tab', { name: 'Events', selected: true })).toBeVisible()
  })
})
