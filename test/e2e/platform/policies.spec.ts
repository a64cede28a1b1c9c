import type { Locator, Page } from '@playwright/test'
import { stringify } from 'yaml'
import { retry } from '../../support/platform/api.ts'
import { admissionApiVersion, object, rule } from '../../support/platform/objects.ts'
import { expectAccessible } from '../fixtures.ts'
import { goTo, openInSidebar } from '../navigation.ts'
import { showWebhookTable } from '../pipeline.ts'
import { expect, test } from '../platform.ts'

/** Starts on Overview. An action is a click, a shortcut, or text followed by Enter. */
async function runWithinThreeActions(
  page: Page,
  ...actions: readonly (() => Promise<void>)[]
): Promise<void> {
  expect(actions.length).toBeLessThanOrEqual(3)
  await expect(page).toHaveURL(/\/overview$/)
  for (const action of actions) await action()
}

async function selectCommand(page: Page, text: string, match: RegExp): Promise<void> {
  await expect(page.getByRole('combobox')).toBeFocused()
  await page.keyboard.insertText(text)
  await expect(page.getByRole('option', { selected: true })).toContainText(match)
  await page.keyboard.press('Enter')
}

const findClippedText = (elements: Locator): Promise<unknown[]> =>
  elements.evaluateAll(nodes =>
    nodes
      .filter(element => element.scrollWidth > element.clientWidth + 1)
      .map(element => element.textContent),
  )

const draftPolicy = object(admissionApiVersion, 'ValidatingAdmissionPolicy', 'no-frontend', {
  spec: {
    matchConstraints: { resourceRules: [rule('apps', 'deployments')] },
    validations: [{ expression: "object.metadata.name != 'frontend'" }],
  },
})

test('supports common policy tasks', async ({ page, openOverview }) => {
  await openOverview()
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true })
  const grid = page.getByRole('grid', { name: 'Policies' })
  const details = page.getByRole('region', { name: 'Policy details' })

  await test.step('job 5: shows every policy of a namespace within three actions', async () => {
    await runWithinThreeActions(
      page,
      () => page.keyboard.press('ControlOrMeta+k'),
      () => selectCommand(page, 'tenant', /Namespace/i),
    )
    const list = page.getByRole('list', { name: 'Policies in tenant' })
    for (const name of ['Pod Security', 'replica-limit', 'port-limit', 'cost-center', 'pods (nohostipc)'])
      await expect(list.getByRole('link', { name, exact: true })).toBeVisible()
  })

  await test.step('shows what a draft would deny within three actions', async () => {
    await goTo(page, 'overview')
    await runWithinThreeActions(
      page,
      () => page.keyboard.press('ControlOrMeta+k'),
      () => selectCommand(page, 'draft', /Test a draft policy/),
      async () => {
        await expect(page.getByRole('textbox', { name: 'Draft YAML' })).toBeFocused()
        await page.keyboard.insertText(stringify(draftPolicy))
      },
    )
    await expect(page.getByRole('row', { name: /denied.*no-frontend/ })).toContainText('boutique')
  })

  await test.step('links a Deployment only to policies and webhooks that match it or its Pods', async () => {
    await goTo(page, 'o/apps/v1/deployments/tenant/api/summary')
    const section = page.getByRole('region', { name: 'Admission' })
    await expect(section.getByRole('link', { name: 'validation.gatekeeper.sh' })).toBeVisible()
    await expect(section).not.toContainText(/inject\.example\.com|Pod policies.*replica-limit/)
    await section.getByRole('link', { name: 'pods (Gatekeeper constraint)' }).click()
    await expect(grid.getByRole('row', { name: /^pods \(nohostipc\)/ })).toBeVisible()
    await expect(details).toContainText('hostIPC is not allowed.')
  })

  await test.step('either pane can take the full height, and CEL and webhook names are not clipped', async () => {
    await page.setViewportSize({ width: 1024, height: 700 })
    await grid.getByRole('row', { name: /cost-center/ }).click()
    for (const [name, expandedPane, hiddenPane] of [
      ['Expand list', grid, details],
      ['Expand details', details, grid],
    ] as const) {
      await button(name).click()
      await expect(hiddenPane).toBeHidden()
      expect((await expandedPane.boundingBox())?.height).toBeGreaterThan(400)
    }
    await expect(details).toContainText('Object.metadata')
    expect(await findClippedText(details.locator('section:has(> pre)'))).toEqual([])
    await button('Show both').click()
    await expect(grid.getByRole('row', { name: /cost-center/ })).toBeVisible()
    await openInSidebar(page, 'Webhooks')
    const webhooks = await showWebhookTable(page)
    await expect(webhooks).toContainText('check-ignore-label.gatekeeper.sh')
    expect(await findClippedText(webhooks.locator('td, td > span'))).toEqual([])
  })

  await test.step('hides Edit and Create in a read-only context', async () => {
    await openInSidebar(page, 'Policies')
    const writeButtons = button('Edit').or(button('Create policy'))
    await expect(writeButtons).toHaveCount(2)
    await page.evaluate(() => location.assign('#/settings/contexts'))
    await page.getByRole('textbox', { name: 'Read-only pattern' }).fill('*')
    await page.keyboard.press('Enter')
    await page.goBack()
    await expect(details).toBeVisible()
    await expect(writeButtons).toHaveCount(0)
  })
})

test('hides Edit and Create from a user with read-only access to policies', async ({
  page,
  open,
  platform: { cluster },
}) => {
  const kubectl = (command: string): Promise<unknown> => cluster.kubectl(command.split(' '))
  await kubectl(
    'create clusterrole policy-reader --verb=get,list,watch --resource=validatingadmissionpolicies',
  )
  await kubectl('create clusterrolebinding policy-reader --clusterrole=policy-reader --user=viewer')
  try {
    await open({ kubeconfig: cluster.userKubeconfig('viewer') })
    await page.getByRole('row', { name: /127\.0\.0\.1/ }).dblclick()
    await goTo(page, 'policies')
    await expect(page.getByRole('button', { name: 'Playground' })).toBeVisible()
    await expectAccessible(page)
    await expect(page.getByRole('button', { name: /^(Edit|Create policy)$/ })).toHaveCount(0)
  } finally {
    await kubectl('delete clusterrole,clusterrolebinding policy-reader')
  }
})

test('collapses the unevaluated Kyverno rules of a Deployment into one line', async ({
  page,
  openOverview,
  platform,
}) => {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const crd = object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'clusterpolicies.kyverno.io', {
    spec: {
      group: 'kyverno.io',
      scope: 'Cluster',
      names: { plural: 'clusterpolicies', kind: 'ClusterPolicy' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  })
  const rules = ['team', 'owner', 'tier'].map(name => ({
    name,
    match: { any: [{ resources: { kinds: ['Pod'] } }] },
    context: [{ name: 'allowed', apiCall: { urlPath: `/apis/example.com/v1/${name}s` } }],
    validate: { pattern: { metadata: { labels: { [name]: '{{ allowed }}' } } } },
  }))
  await platform.api.create(crd)
  try {
    await retry(() =>
      platform.api.create(object('kyverno.io/v1', 'ClusterPolicy', 'labels', { spec: { rules } })),
    )
    await openOverview()
    await goTo(page, 'audit')
    await page.getByRole('button', { name: 'Run audit' }).click()
    await goTo(page, 'o/apps/v1/deployments/tenant/api/summary')
    const section = page.getByRole('region', { name: 'Admission' })
    await expect(section).toContainText('not evaluated')
    await expect(section.getByRole('link', { name: /^labels/ })).toHaveCount(0)
    await section.getByText('3 rules not evaluated').click()
    await expect(section.getByRole('link', { name: /^labels/ })).toHaveCount(3)
  } finally {
    await platform.cluster.kubectl(['delete', 'crd', crd.metadata.name])
  }
})
