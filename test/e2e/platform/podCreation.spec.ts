import type { Locator, Page } from '@playwright/test'
import { stringify } from 'yaml'
import { deployment } from '../../support/platform/objects.ts'
import { openByName } from '../navigation.ts'
import { expect, test } from '../platform.ts'
import { view } from '../trace.ts'

const verdict = (page: Page): Locator => view(page).getByRole('status', { name: 'Verdict' })

async function openAdmission(page: Page, name: string, option: RegExp): Promise<void> {
  await openByName(page, name, option)
  await view(page).getByRole('tab', { name: 'Admission' }).click()
}

async function expectSidecarFromWebhook(page: Page): Promise<void> {
  await view(page).getByRole('button', { name: 'Dry run', exact: true }).click()
  await expect(verdict(page)).toContainText(/Dry run.*: allowed/)
  const attributed = view(page)
    .getByRole('table', { name: 'Object changes' })
    .getByRole('row', { name: /inject\.example\.com/ })
  await expect(attributed).toHaveText([/proxy:1/])
  await expect(attributed).toBeInViewport()
}

test('a dry run attributes only the sidecar of a Deployment’s Pod to the webhook', async ({
  page,
  platform,
  openOverview,
}) => {
  const kubectl = (command: string) => platform.cluster.kubectl([...command.split(' '), '-n', 'mesh'])
  await platform.cluster.apply(stringify(deployment('mesh/wishlist'), { aliasDuplicateObjects: false }))
  try {
    await kubectl('rollout status deployment/wishlist --timeout=120s')
    await openOverview()
    await openAdmission(page, 'wishlist', /^(Pod )?wishlist-\w+-\w{5}\b/)
    await expectSidecarFromWebhook(page)
  } finally {
    await kubectl('delete deployment wishlist --cascade=foreground')
  }
})

test('traces a standalone Pod from its applied manifest, or says that the original is unknown', async ({
  page,
  platform,
  openOverview,
}) => {
  const kubectl = (command: string) => platform.cluster.kubectl([...command.split(' '), '-n', 'mesh'])
  await kubectl('run standalone --image=registry.example.com/app:1 --save-config')
  try {
    await openOverview()
    await openAdmission(page, 'standalone', /^(Pod )?standalone\b/)
    await expect(view(page)).toContainText('From the last kubectl apply')
    await expectSidecarFromWebhook(page)

    await kubectl('annotate pod standalone kubectl.kubernetes.io/last-applied-configuration-')
    await expect(view(page)).toContainText('The original Pod is unknown')
    await expect(verdict(page)).toContainText('can match')
    await expect(view(page).getByRole('link', { name: 'inject.example.com' })).toBeVisible()
    await expect(view(page).getByRole('button', { name: 'Dry run' })).toHaveCount(0)
  } finally {
    await kubectl('delete pod standalone')
  }
})
