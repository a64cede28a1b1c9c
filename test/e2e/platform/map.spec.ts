import { existsSync } from 'node:fs'
import type { Locator } from '@playwright/test'
import { pathOf } from '../../support/platform/api.ts'
import { admissionApiVersion, object, rule } from '../../support/platform/objects.ts'
import { platformArchive } from '../../support/platform/upstream.ts'
import { expectAccessible } from '../fixtures.ts'
import { detailsPane, expectMapPainted, graph, graphItem } from '../map.ts'
import { goTo, openInSidebar } from '../navigation.ts'
import { applicationCard } from '../overview.ts'
import { expect, test } from '../platform.ts'

test.skip(!existsSync(platformArchive), 'the shared folder has no platform.tar.gz')

/** Finds text that renders smaller than 11 px, and names (the bold spans) that are truncated. */
function findIllegibleText(nodes: Locator): Promise<readonly string[]> {
  return nodes.locator('span').evaluateAll(spans =>
    spans
      .filter(span => {
        const button = span.closest('button') as HTMLElement
        const zoom = button.getBoundingClientRect().width / button.offsetWidth
        const { fontSize, fontWeight } = getComputedStyle(span)
        const isTruncatedName = fontWeight === '600' && span.scrollWidth > span.clientWidth
        return span.textContent !== '' && (isTruncatedName || Number.parseFloat(fontSize) * zoom < 11)
      })
      .map(span => span.textContent),
  )
}

test('shows all Online Boutique resources within three actions from Overview', async ({
  page,
  openOverview,
}) => {
  const cards = graphItem(page, /^Deployment /)
  const expectOnOneScreen = async () => {
    await expect(cards).toHaveCount(12)
    await expectMapPainted(page)
    for (const card of await cards.all()) await expect(card).toBeInViewport({ ratio: 0.99 })
    expect(await findIllegibleText(cards)).toEqual([])
  }
  await openOverview()

  await test.step('action 1: Map shows groups with distinct names', async () => {
    await openInSidebar(page, 'Map')
    await expect(page.getByRole('textbox', { name: 'Find application' })).toBeVisible()
    await expect(page.getByRole('list', { name: 'Applications' })).toHaveAttribute('aria-busy', 'false')
    const groups = applicationCard(page, /./)
    const titles = await groups.locator('[class*=title]').allTextContents()
    expect(titles).toEqual([...new Set(titles)])
    expect(titles).toEqual(expect.arrayContaining(['boutique', 'argocd', 'kube-prometheus (monitoring)']))
    expect(titles.join()).not.toMatch(/\b(k8s|main)\b/)
  })

  await test.step('action 2: the group shows its twelve services', async () => {
    await applicationCard(page, /^boutique /).click()
    await expectOnOneScreen()
    await expect(graphItem(page, /^Deployment cartservice, 1\/1, 1 Pod · Service cartservice$/)).toBeVisible()
    await expectAccessible(page)
  })

  await test.step('action 3: expanding the workloads shows their related resources', async () => {
    await page.getByRole('button', { name: 'Expand workloads' }).click()
    for (const kind of ['Service', 'ServiceAccount', 'NetworkPolicy', 'ReplicaSet', 'Pod'])
      await expect(graphItem(page, new RegExp(`^${kind}\\b.* adservice`))).toBeInViewport()
  })

  await test.step('Fit keeps the text legible', async () => {
    await page.getByRole('button', { name: 'Fit', exact: true }).click()
    await expect(graph(page).locator('.react-flow__viewport')).not.toHaveAttribute('style', /scale\(1\)/)
    expect(await findIllegibleText(cards)).toEqual([])
    await detailsPane(page).getByRole('button', { name: 'Collapse workloads' }).click()
    await expect(graphItem(page, /^ReplicaSet/)).toHaveCount(0)
    await page.getByRole('button', { name: 'Fit', exact: true }).click()
    await expectOnOneScreen()
  })

  await test.step('a card shows the webhooks that act on its Pods', async () => {
    await graphItem(page, /^Deployment frontend,/).click()
    await expect(detailsPane(page).getByRole('link', { name: 'validation.gatekeeper.sh' })).toBeInViewport()
  })

  await test.step('the groups of the whole cluster are legible', async () => {
    await goTo(page, 'map?namespace=')
    await expect(graphItem(page, /^argocd,/)).toBeVisible()
    await expectMapPainted(page)
    expect(await findIllegibleText(graphItem(page, /\d+ objects?$/))).toEqual([])
  })
})

test('reports denied Pods in the workload details and the restart dialog', async ({
  page,
  platform: { api },
  openOverview,
}) => {
  const name = 'no-new-pods'
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': 'tenant' } }
  const objects = [
    object(admissionApiVersion, 'ValidatingAdmissionPolicy', name, {
      spec: {
        matchConstraints: { namespaceSelector, resourceRules: [rule('', 'pods', ['CREATE'])] },
        validations: [{ expression: 'false' }],
      },
    }),
    object(admissionApiVersion, 'ValidatingAdmissionPolicyBinding', name, {
      spec: { policyName: name, validationActions: ['Deny'] },
    }),
  ]
  for (const manifest of objects) await api.create(manifest)
  try {
    await openOverview()
    await goTo(page, 'map?namespace=tenant')
    await expectMapPainted(page)
    await graphItem(page, /^Deployment api,/).click()
    await expect(detailsPane(page)).toContainText(
      /Workload policies.*replica-limit.*Pod policies.*no-new-pods.*A denial comes first/,
    )
    await detailsPane(page).getByRole('button', { name: 'Actions' }).click()
    await page.getByRole('menuitem', { name: /^Restart/ }).click()
    await expect(page.getByRole('dialog', { name: /^Restart/ })).toContainText(name)
  } finally {
    for (const manifest of objects) await api.send('DELETE', pathOf(manifest))
  }
})
