import { mkdir, writeFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { closeDialogs, goTo, runCommand } from '../navigation.ts'
import { toggleRow } from '../overview.ts'
import { showWebhookTable } from '../pipeline.ts'
import { dialogForecast, sendReview } from '../review.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'

const outageButton = { name: 'What if this goes down?' }

async function openOperation(page: Page, object: string, command: string): Promise<void> {
  await goTo(page, `o/${object}/summary`)
  await expect(page.getByRole('heading', { level: 1, name: object.split('/').at(-1) ?? '' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'More actions' })).toBeVisible()
  await runCommand(page, command)
}

test('follows a misspelled selector to the webhook, and resolves the problem by undo', async ({
  page,
  open,
}) => {
  await open()
  await goTo(page, 'o/core/v1/services/platform/policy-guard/summary')
  await page.getByRole('button', { name: 'Edit', exact: true }).click()
  const editor = page.getByRole('textbox', { name: 'Manifest' })
  await editor.locator('.cm-line', { hasText: 'selector:' }).locator('+ .cm-line').click()
  await page.keyboard.press('End')
  await page.keyboard.type('-typo')
  const line =
    (await editor.locator('.cm-line').allTextContents()).findIndex(text => text.includes('-typo')) + 1
  await page.keyboard.press('ControlOrMeta+s')
  const forecast = dialogForecast(page)
  await expect(forecast.getByRole('status')).toContainText('Causes')
  const chain = forecast.getByRole('list', { name: 'From cause to effect' })
  await expect(chain).toContainText(`Your change · line ${line}`)
  await expect(chain).toContainText('Validating webhook')
  await expectAccessibleInBothThemes(page)
  await page.getByRole('button', { name: `Back to line ${line}` }).click()
  await expect(editor).toBeFocused()
  await expect(page.getByRole('region', { name: 'Preview' })).toContainText('Breaks now')

  await page.keyboard.press('ControlOrMeta+s')
  await sendReview(page)
  await page.getByRole('list', { name: 'Results' }).getByRole('button', { name: /^Undo/ }).click()
  await expect(forecast.getByRole('list', { name: 'Resolves' })).toContainText('policy-guard')
})

test('leads the reviews of operations with the forecast', async ({ page, open }) => {
  await open()
  const forecast = dialogForecast(page)
  const reviewButton = page.getByRole('dialog').getByRole('button', { name: 'Review' })

  await test.step('deleting a Secret breaks the next Pod', async () => {
    await openOperation(page, 'core/v1/secrets/shop/cart-store', 'Delete… cart-store')
    await reviewButton.click()
    await expect(forecast.getByRole('list', { name: 'Later' })).toContainText('cart')
    await expect(page.getByRole('button', { name: 'Delete anyway' })).toBeEnabled()
    await expect(page.getByRole('button', { name: /^Back to line/ })).toHaveCount(0)
    await closeDialogs(page)
  })

  await test.step('scaling a webhook to 0 breaks it, and a link closes the review and the form', async () => {
    await openOperation(page, 'apps/v1/deployments/platform/policy-guard', 'Scale… policy-guard')
    await page.getByRole('textbox', { name: 'Replicas' }).fill('0')
    await reviewButton.click()
    await forecast
      .getByRole('listitem')
      .filter({ hasText: /^Validating webhook/ })
      .getByRole('link')
      .click()
    await expect(page).toHaveURL(/validatingwebhookconfigurations/)
    await expect(page.getByRole('dialog')).toHaveCount(0)
  })
})

test('shows the risk from a deleted PriorityClass, and the outage of a webhook', async ({ page, open }) => {
  await open()
  await goTo(page, 'l/scheduling.k8s.io/v1/priorityclasses')
  await page.getByRole('row', { name: /customer-facing/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Delete…' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Review' }).click()
  await sendReview(page)
  await expect(page.getByRole('list', { name: 'Results' })).toContainText('done')
  await goTo(page, 'overview')
  const risk = page.getByRole('list', { name: 'At risk' }).locator('> li', { hasText: 'customer-facing' })
  await expect(risk).toContainText('could not replace')
  await toggleRow(risk)
  await expect(risk.getByRole('link').first()).toBeVisible()
  await expectAccessibleInBothThemes(page)

  await goTo(page, 'webhooks')
  await showWebhookTable(page)
  await page.getByRole('row', { name: /images\.guard/ }).click()
  await page.getByRole('button', outageButton).click()
  await expect(dialogForecast(page)).toContainText('2 Pods would stop')
  await expect(dialogForecast(page)).toContainText(/Pod .*blocked/)
  await expectAccessibleInBothThemes(page)
})

const snapshot = `
apiVersion: v1
kind: Node
metadata: {name: only}
status: {conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop, labels: {app: web}}
spec: {nodeName: only, containers: [{name: web, image: web}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {selector: {app: web}, ports: [{port: 80}]}
`

test('forecasts the outage of a node in a snapshot', async ({ page, open }, info) => {
  await mkdir(info.outputDir, { recursive: true })
  await writeFile(info.outputPath('node.yaml'), snapshot)
  await open({})
  await page.getByRole('heading', { name: 'Overview of' }).waitFor()
  await runCommand(page, 'Open snapshot or YAML')
  await page.getByRole('combobox', { name: 'Path' }).fill(info.outputPath('node.yaml'))
  await page.keyboard.press('Control+Enter')
  await page.getByRole('heading', { name: 'Overview of node.yaml' }).waitFor()
  await goTo(page, 'l/core/v1/nodes')
  await page.getByRole('row', { name: /only/ }).dblclick()
  await page.getByRole('button', outageButton).click()
  await expect(dialogForecast(page)).toContainText('1 Pod would stop')
  await expect(dialogForecast(page).getByRole('region', { name: 'Stays broken' })).toContainText('web')
})
