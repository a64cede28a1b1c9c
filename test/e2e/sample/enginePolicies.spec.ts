import { expect, expectAccessible, test } from '../fixtures.ts'
import { graphItem } from '../map.ts'
import { goTo } from '../navigation.ts'

test('shows Kyverno and Gatekeeper in Policies, Webhooks and the map', async ({ page, open }) => {
  await open()
  await expect(page.getByRole('region', { name: 'Problems' })).toBeVisible()
  await goTo(page, 'policies?binding=RequiredAnnotation/labs-expiry')
  const grid = page.getByRole('grid', { name: 'Policies' })
  await expect(
    grid.getByRole('row', { name: /labs-expiry \(requiredannotation\) .* Gatekeeper Deny in 1 2 blocked/ }),
  ).toBeVisible()
  await page.setViewportSize({ width: 1024, height: 700 })
  await expect(grid.getByRole('columnheader', { name: 'Violations' })).toBeInViewport({ ratio: 0.99 })

  await goTo(page, 'webhooks?webhook=vpol.validate.kyverno.svc-fail')
  await page.getByRole('link', { name: 'require-owner', exact: true }).click()
  const exception = page.getByRole('region', { name: 'Exceptions' }).getByRole('link', { name: /old-report/ })
  await expect(exception).toBeVisible()
  await expectAccessible(page)

  await goTo(page, 'o/templates.gatekeeper.sh/v1/constrainttemplates/_/allowedregistry/tree')
  await expect(graphItem(page, /labs-registry/)).toBeVisible()
})
