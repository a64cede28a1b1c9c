import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, openInSidebar } from '../navigation.ts'

const openExplorer = (page: Page, query = ''): Promise<void> => goTo(page, `api${query}`)

const listOperation = 'GET /api/v1/namespaces/{namespace}/configmaps'

test('the API explorer sends read requests', async ({ page, open }) => {
  await open()

  await test.step('finds an operation by keyboard, sends it and shows the response', async () => {
    await openInSidebar(page, 'Tools', 'API explorer')
    const filter = page.getByRole('textbox', { name: 'Filter operations' })
    await filter.fill('get namespaces/{namespace}/configmaps list')
    const tree = page.getByRole('tree', { name: 'Operations' })
    await expect(tree.getByRole('treeitem')).toHaveCount(1)
    await tree.getByRole('treeitem').first().focus()
    await page.keyboard.press('Enter')
    const panel = page.getByRole('article', { name: listOperation })
    await expect(panel.getByRole('region', { name: 'Request' })).toContainText(
      'path parameter namespace is required',
    )
    await expect(panel.getByRole('button', { name: 'Send' })).toBeDisabled()
    await panel.getByRole('textbox', { name: 'namespace (required)' }).fill('shop')
    await panel.getByRole('textbox', { name: 'limit' }).fill('many')
    await expect(panel.getByRole('alert')).toHaveText('limit must be an integer.')
    await panel.getByRole('textbox', { name: 'limit' }).fill('2')
    await expect(panel.getByRole('region', { name: 'curl' })).toContainText('shop/configmaps?limit=2')
    await expect(panel.getByRole('region', { name: 'curl' })).toContainText('"$SERVER"')
    await expectAccessible(page)
    await page.keyboard.press('Control+Enter')
    const response = panel.getByRole('region', { name: 'Response', exact: true })
    await expect(response).toContainText('200')
    await expect(response.getByRole('region', { name: 'Response body' })).toContainText('kind: ConfigMapList')
    await response.getByRole('tab', { name: 'JSON' }).click()
    await expect(response.getByRole('region', { name: 'Response body' })).toContainText(
      '"kind": "ConfigMapList"',
    )
    await expectAccessible(page)
  })

  await test.step('shows the sizes of Secret values until the user reveals them', async () => {
    const secretsOperation = 'GET /api/v1/secrets'
    await openOperation(page, secretsOperation)
    const panel = page.getByRole('article', { name: secretsOperation })
    await panel.getByRole('button', { name: 'Send' }).click()
    const body = panel.getByRole('region', { name: 'Response body' })
    await expect(body).toContainText(/\d+ bytes, fingerprint/)
    await panel.getByRole('checkbox', { name: /^Show Secret values/ }).check()
    await panel.getByRole('button', { name: 'Send' }).click()
    await expect(body).not.toContainText('fingerprint')
  })

  await test.step('shows a Table response and an error response', async () => {
    await openExplorer(page, `?op=${encodeURIComponent(listOperation)}`)
    const panel = page.getByRole('article', { name: listOperation })
    await panel.getByRole('textbox', { name: 'namespace (required)' }).fill('shop')
    await panel.getByRole('button', { name: /Response format/ }).click()
    await page.getByRole('option', { name: /^Table/ }).click()
    await panel.getByRole('button', { name: 'Send' }).click()
    await expect(panel.getByRole('table')).toContainText('Name')
    const readOperation = 'GET /api/v1/namespaces/{namespace}/configmaps/{name}'
    await openOperation(page, readOperation)
    const readPanel = page.getByRole('article', { name: readOperation })
    await readPanel.getByRole('textbox', { name: 'namespace (required)' }).fill('shop')
    await readPanel.getByRole('textbox', { name: 'name (required)' }).fill('missing')
    await readPanel.getByRole('button', { name: 'Send' }).click()
    await expect(readPanel.getByRole('region', { name: 'Response', exact: true })).toContainText(
      '404 NotFound',
    )
    await expect(readPanel).toContainText('"missing" not found')
  })
})

async function openOperation(page: Page, operation: string): Promise<void> {
  await page.evaluate(text => {
    location.hash = `#/c/sample/api?op=${encodeURIComponent(text)}`
  }, operation)
  await expect(page.getByRole('article', { name: operation, exact: true })).toBeVisible()
}

test('the API explorer supports watches, schemas and writes', async ({ page, open }) => {
  await open()

  await test.step('follows, pauses and stops a watch', async () => {
    await openExplorer(page)
    const watchOperation = 'GET /api/v1/pods'
    await openOperation(page, watchOperation)
    const panel = page.getByRole('article', { name: watchOperation })
    await panel.getByRole('combobox', { name: 'watch', exact: true }).selectOption('true')
    await panel.getByRole('button', { name: 'Follow' }).click()
    const stream = panel.getByRole('region', { name: 'Stream' })
    await expect(stream.getByRole('listitem').first()).toBeVisible()
    await stream.getByRole('button', { name: 'Pause' }).click()
    const firstEvent = stream.getByRole('listitem').first().getByRole('button')
    await firstEvent.click()
    await expect(stream.getByRole('region', { name: /^Content of Pod/ })).toContainText('kind: Pod')
    await expectAccessible(page)
    await stream.getByRole('button', { name: /^Resume/ }).click()
    await panel.getByRole('button', { name: 'Stop' }).click()
    await expect(panel.getByRole('button', { name: 'Follow' })).toBeVisible()
    await expect(stream).toContainText('200 ended')
  })

  await test.step('navigates the schema tree by keyboard and searches its fields', async () => {
    await openExplorer(page, '?tab=schema&kind=apps%2Fv1%2FDeployment')
    const tree = page.getByRole('tree', { name: 'Fields of Deployment' })
    const spec = tree.getByRole('treeitem', { name: /^spec/ })
    await expect(spec).toBeVisible()
    await spec.focus()
    await page.keyboard.press('ArrowRight')
    await expect(tree.getByRole('treeitem', { name: /^replicas/ })).toBeVisible()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('End')
    await page.keyboard.press('Home')
    await tree.getByRole('treeitem', { name: /^replicas/ }).click()
    await expect(page.getByRole('region', { name: 'spec.replicas' })).toContainText('integer (int32)')
    await expectAccessible(page)
    await page.getByRole('textbox', { name: /^Search fields/ }).fill('termination grace period')
    await expect(tree.getByRole('treeitem').first()).toContainText('terminationGracePeriodSeconds')
    await tree.getByRole('treeitem').first().click()
    await expect(page.getByRole('region', { name: /terminationGracePeriodSeconds$/ })).toContainText(
      'integer (int64)',
    )
    await expectAccessible(page)
  })

  await test.step('opens a write for review before sending it', async () => {
    const createOperation = 'POST /api/v1/namespaces/{namespace}/configmaps'
    await openOperation(page, createOperation)
    const panel = page.getByRole('article', { name: createOperation })
    await panel.getByRole('textbox', { name: 'namespace (required)' }).fill('shop')
    await panel.getByRole('button', { name: 'Insert template' }).click()
    await expect(panel.getByRole('textbox', { name: 'Body' })).toContainText('kind: ConfigMap')
    await expect(panel.getByRole('region', { name: 'HTTP' })).toContainText('POST /api/v1/namespaces/shop/')
    await expect(panel).toContainText('kubectl has no equivalent command for this request and cluster.')
    await expectAccessible(page)
    await panel.getByRole('button', { name: 'Review…' }).click()
    await expect(panel).toContainText('Opened for review')
  })
})
