import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, sidebar } from '../navigation.ts'

const podYaml = `apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop}
spec:
  containers:
    - {name: web, image: "nginx:1.27"}
`

/** `scratchpad` is the route of the Playground. */
async function openPlayground(page: Page, query = ''): Promise<void> {
  await expect(sidebar(page)).toBeVisible()
  await page.evaluate(queryString => {
    location.hash = `#/c/sample/scratchpad${queryString}`
  }, query)
}

test('the Playground evaluates policies and expressions', async ({ page, open }) => {
  await open()

  await test.step('loads a policy from the cluster and shows each of its expressions', async () => {
    await page.getByRole('navigation', { name: 'Cluster' }).getByRole('link', { name: 'Policies' }).click()
    await page.getByLabel('Filter policies').fill('replica-limits')
    await expect(page.getByRole('heading', { name: 'replica-limits' })).toBeVisible()
    await page.getByRole('button', { name: 'Playground' }).click()
    await expect(page).toHaveURL(/scratchpad\?.*replica-limits/)
    await expect(page.getByRole('textbox', { name: 'Policy' })).toContainText('replica-limits')
    await expect(page.getByRole('article', { name: 'Validation 1', exact: true })).toBeVisible()
    await expectAccessible(page)
    // Completions for `params` come from the policy's `paramKind`.
    await page.getByRole('textbox', { name: 'Policy' }).click()
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.type('  - expression: params.spec.ma')
    await expect(page.getByRole('option', { name: /^maxReplicas/ }).first()).toBeVisible()
    await page.keyboard.press('Escape')
    // Leave the Playground before the next step. `journal` is the route of the History view.
    await goTo(page, 'journal')
    await expect(page.getByRole('textbox', { name: 'Policy' })).toHaveCount(0)
  })

  await test.step('completes an expression, evaluates it during typing, and marks its errors', async () => {
    await openPlayground(page, `?object=yaml&kind=%2Fv1%2Fpods&yaml=${encodeURIComponent(podYaml)}`)
    const editor = page.getByRole('textbox', { name: 'Expression' })
    await editor.click()
    await page.keyboard.type('object.spec.containers.all(c, c.im')
    await expect(page.getByRole('option', { name: /^image/ }).first()).toBeVisible()
    await page.keyboard.press('Escape')
    await page.keyboard.type("age.startsWith('nginx'))")
    const values = page.getByRole('region', { name: 'Values' })
    const card = values.getByRole('article', { name: 'Expression' })
    await expect(card).toContainText('true')
    await expect(card.getByRole('meter')).toBeVisible()
    await expect(editor).toContainText('c.image = "nginx:1.27"')
    await page.keyboard.press('Home')
    await page.keyboard.press('ArrowRight')
    await expect(page.getByRole('note', { name: 'Value at the cursor' })).toContainText('"kind": "Pod"')
    await expectAccessible(page)
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.type(' && 1 == "a"')
    await page.keyboard.press('Escape')
    await expect(card).toContainText('found no matching overload')
    await expect(editor.locator('.celIssue')).toHaveText('==')
  })
})
