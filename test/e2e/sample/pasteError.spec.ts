import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo } from '../navigation.ts'
import { highlightedRule, paletteStatus, pasteError } from '../pasteError.ts'

const denial = `The pods "web" is invalid: : ValidatingAdmissionPolicy 'no-latest-tag' with binding\n'no-latest-tag' denied request: images must have a tag other than latest`
const firstResult = (page: Page) => page.getByRole('option').first()

test('finds the cause of a pasted error', async ({ page, open }) => {
  await open()
  await expect(page.getByRole('region', { name: 'Problems' })).toBeVisible()

  await test.step('opens the rule that caused a denial, even if a filter hides its policy', async () => {
    await pasteError(page, denial)
    await expect(firstResult(page)).toContainText(/Policy no-latest-tag.*Validation 1 of 1/)
    await expectAccessible(page)
    await page.keyboard.press('Enter')
    await expect(highlightedRule(page)).toContainText('images must have a tag other than latest')
    await expect(highlightedRule(page)).toBeInViewport()
    await expectAccessible(page)

    await page.getByLabel('Filter policies').fill('must come from the company registry')
    await expect(page.getByRole('heading', { name: 'images-from-our-registry' })).toBeVisible()
    await expect(highlightedRule(page)).toHaveCount(0)
    await pasteError(page, denial)
    await page.keyboard.press('Enter')
    await expect(highlightedRule(page)).toBeInViewport()
  })

  await test.step('opens a webhook, a quota and a Pod Security level', async () => {
    const webhook = 'signatures.images.lanternfish.example'
    await pasteError(page, JSON.stringify({ message: `failed calling webhook "${webhook}": no endpoints` }))
    await page.keyboard.press('Enter')
    await expect(page.getByRole('list', { name: 'Connection' })).toContainText(webhook)

    await pasteError(
      page,
      'pods "a" is forbidden: exceeded quota: team-quota, requested: pods=1, used: pods=60, limited: pods=60',
    )
    await page.keyboard.press('Enter')
    await expect(page).toHaveURL(/resourcequotas\/payments\/team-quota/)

    await pasteError(
      page,
      'pods "a" is forbidden: violates PodSecurity "restricted:latest": host namespaces (hostPID=true), runAsUser=0 (pod must not set runAsUser=0)',
    )
    await expect(paletteStatus(page)).toContainText('Ambiguous')
    await page.getByRole('option', { name: /in namespace shop/ }).click()
    await expect(page.getByRole('list', { name: 'Violated checks' }).getByRole('listitem')).toHaveCount(2)
    await expectAccessible(page)
  })

  await test.step('explains RBAC errors, missing policies, and unrecognized or oversized text', async () => {
    await pasteError(
      page,
      'secrets is forbidden: User "dev" cannot list resource "secrets" in API group "" in the namespace "shop"',
    )
    await expect(firstResult(page)).toContainText('allowed dev to list secrets in namespace shop')
    const input = page.getByRole('combobox', { name: /paste an error/ })
    await input.fill(
      '> pods is forbidden: User "dev" cannot\n> get resource "pods" in API group "" in the\n> namespace "blog"',
    )
    await expect(firstResult(page)).toContainText('allowed dev to get pods in namespace blog')
    await input.fill(denial.replace('no-latest-tag', 'deleted-policy'))
    await expect(paletteStatus(page)).toContainText(
      'ValidatingAdmissionPolicy deleted-policy was not found in this context.',
    )
    await input.fill('error: the path "web.yaml" does not exist')
    await expect(paletteStatus(page)).toHaveText(/^Error not recognized/)
    await input.fill(denial.padEnd(70_000, ' x'))
    await expect(paletteStatus(page)).toContainText('longer than 65,536 characters')
    await expect(page.getByRole('option')).toHaveCount(0)
    await page.keyboard.press('Escape')
    await goTo(page, 'policies?policy=validating/deleted-policy')
    await expect(page.getByText('Policy deleted-policy was not found in this context.')).toBeVisible()
  })

  await test.step('links the policy in a condition', async () => {
    await goTo(page, 'o/apps/v1/deployments/shop/catalog/summary')
    const condition = page.getByRole('listitem').filter({ hasText: 'ReplicaFailure' })
    await expect(condition).toContainText(
      `Policy 'no-latest-tag' with binding 'no-latest-tag' denied request`,
    )
    await expect(condition.getByRole('link')).toHaveCount(2)
    await expectAccessible(page)
    await condition.getByRole('link').first().click()
    await expect(highlightedRule(page)).toBeInViewport()
  })
})
