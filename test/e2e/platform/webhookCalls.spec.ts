import { stringify } from 'yaml'
import { deployment } from '../../support/platform/objects.ts'
import { openInSidebar } from '../navigation.ts'
import { expect, test } from '../platform.ts'
import { expectAccessibleInBothThemes } from '../themes.ts'
import { view } from '../trace.ts'

test('shows which webhook added a field to a Pod, in three actions and a consent', async ({
  page,
  openOverview,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await openOverview()
  const verdict = view(page).getByRole('status', { name: 'Verdict' })
  const dialog = page.getByRole('dialog', { name: 'Call mutating webhooks?' })

  await openInSidebar(page, 'Trace')
  await expect(verdict).toContainText('can match')
  await page.evaluate(
    text => navigator.clipboard.writeText(text),
    stringify(deployment('mesh/cart'), { aliasDuplicateObjects: false }),
  )
  await page.keyboard.press('ControlOrMeta+v')
  await expect(verdict).toContainText('inject.example.com')
  await view(page).getByRole('button', { name: 'Call webhooks' }).click()

  await expect(dialog).toContainText('create Deployment cart in namespace mesh')
  await expect(
    dialog.getByRole('checkbox', { name: /inject\.example\.com.*injector\.mesh-system\.svc/ }),
  ).toBeChecked()
  await expectAccessibleInBothThemes(page)
  await dialog.getByRole('button', { name: /^Call \d webhook/ }).click()

  await expect(verdict).toContainText(/Called \d webhooks?\. The combined changes match the dry run\./)
  await expect(
    view(page).getByRole('row', { name: /added.*(mesh-proxy|proxy:1).*inject\.example\.com/ }),
  ).toBeInViewport()
  await expectAccessibleInBothThemes(page)
})
