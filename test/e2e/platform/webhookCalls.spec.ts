import { stringify } from 'yaml'
import { deployment } from '../../support/platform/objects.ts'
import { openByName, openInSidebar } from '../navigation.ts'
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

test('the Admission tab of a Pod shows which webhook added a field, in three actions and a consent', async ({
  page,
  platform,
  openOverview,
}) => {
  const kubectl = (command: string) => platform.cluster.kubectl([...command.split(' '), '-n', 'mesh'])
  await platform.cluster.apply(stringify(deployment('mesh/basket'), { aliasDuplicateObjects: false }))
  try {
    await kubectl('rollout status deployment/basket --timeout=120s')
    await openOverview()
    const verdict = view(page).getByRole('status', { name: 'Verdict' })

    await openByName(page, 'basket', /^(Pod )?basket-\w+-\w{5}\b/)
    await view(page).getByRole('tab', { name: 'Admission' }).click()
    await expect(view(page)).toContainText('From the current template of ReplicaSet basket-')
    await expect(verdict).toContainText('inject.example.com')
    await expect(verdict).not.toContainText('ReplicaSet')
    await expectAccessibleInBothThemes(page)
    await view(page).getByRole('button', { name: 'Call webhooks' }).click()
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Call \d webhook/ })
      .click()

    await expect(
      view(page).getByRole('row', { name: /added.*(mesh-proxy|proxy:1).*inject\.example\.com/ }),
    ).toBeInViewport()
  } finally {
    await kubectl('delete deployment basket --cascade=foreground')
  }
})
