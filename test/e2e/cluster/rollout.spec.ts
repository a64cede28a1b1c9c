import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { deployment, namespaces, nativeCase, scopeLabel, workloads } from '../../live/rollout/objects.ts'
import { readUpstreamCases } from '../../support/upstreamCases.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, runCommand } from '../navigation.ts'
import { sendButton } from '../review.ts'
import { tracePath } from '../trace.ts'

let cluster: Cluster

test.beforeAll(async () => {
  cluster = await startCluster({ nodes: 1 })
  const objects = namespaces.map(name => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels: { [scopeLabel]: 'true' } },
  }))
  await cluster.apply(
    [...objects, ...workloads, ...nativeCase.objects, ...readUpstreamCases('pod-security').slice(-1)]
      .map(item => JSON.stringify(item))
      .join('\n'),
  )
  await cluster.kubectl([
    'annotate',
    'validatingadmissionpolicy',
    'no-legacy',
    'meta.helm.sh/release-name=guardrails',
  ])
})
test.afterAll(() => cluster?.stop())

async function isDenied(namespace: string, name: string): Promise<boolean> {
  const input = JSON.stringify(deployment(namespace, name))
  const { stderr } = await cluster.kubectl(['create', '--dry-run=server', '-f', '-'], { input })
  return stderr.includes('denied request')
}

/** Opens the review, checks its forecast, and applies the change. */
async function reviewAndApply(page: Page, form: Locator, headline: string): Promise<void> {
  await expectAccessible(page)
  await form.getByRole('button', { name: 'Review…' }).click()
  await expect(page.getByRole('region', { name: 'Forecast' })).toContainText(headline)
  await sendButton(page).click()
  await expect(page.getByRole('dialog')).toHaveCount(0)
}

test('enforces a policy and exempts a workload, each with a command and a form', async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await page
    .getByRole('grid', { name: 'Contexts' })
    .getByRole('row', { name: /127\.0\.0\.1/ })
    .dblclick()
  await expect(page).toHaveURL(/\/overview$/)

  await test.step('does not offer to lower Pod Security', async () => {
    await runCommand(page, 'enforce')
    await page.getByRole('button', { name: /^Policy/ }).click()
    await page.getByRole('option', { name: /restricted:v1.21/ }).click()
    const form = page.getByRole('dialog', { name: 'Enforce restricted:v1.21' })
    await expect(form.getByRole('row', { name: /vault/ })).toContainText('Blocked')
    await expect(form).toContainText('would stop denying')
    await expect(form.getByRole('button', { name: 'Review…' })).toBeDisabled()
    await form.getByRole('button', { name: 'Cancel' }).click()
  })

  await test.step('moves a policy from Warn to Deny in one namespace', async () => {
    await runCommand(page, 'enforce')
    await page.getByRole('button', { name: /^Policy/ }).click()
    await page.getByRole('option', { name: /no-legacy/ }).click()
    const form = page.getByRole('dialog', { name: 'Enforce no-legacy' })
    await expect(form.getByRole('row', { name: /ro-a/ })).toContainText('4 violations')
    await expect(form.getByRole('row', { name: /ro-clean/ })).toContainText('Ready')
    await form.getByRole('button', { name: 'Select none' }).click()
    await form.getByRole('checkbox', { name: 'ro-a' }).check()
    await reviewAndApply(page, form, 'Would deny 4 existing workloads')
    await expect.poll(() => isDenied('ro-a', 'web')).toBe(true)
    expect(await isDenied('ro-b', 'web')).toBe(false)
  })

  await test.step('exempts one workload', async () => {
    await runCommand(page, 'add exception')
    await page.getByRole('button', { name: /^Violation/ }).click()
    await page.getByRole('option', { name: 'Deployment ro-a/web · no-legacy' }).click()
    const form = page.getByRole('dialog', { name: 'Add exception to no-legacy' })
    await expect(form).toContainText('Managed by Helm release guardrails')
    await expect(form).toContainText('The exception lifts the whole policy')
    await form.getByRole('button', { name: 'Review…' }).click()
    await expect(form.getByRole('alert')).toHaveText('Enter a reason for the exception.')
    await form.getByRole('textbox', { name: 'Reason' }).fill('Migrates in March')
    await reviewAndApply(page, form, 'Would stop denying 1 existing Deployment')
    await expect.poll(() => isDenied('ro-a', 'web')).toBe(false)
    expect(await isDenied('ro-a', 'web-api')).toBe(true)
  })

  await test.step('leads with a patch to commit if Flux manages the policy', async () => {
    const label = ['label', 'validatingadmissionpolicy', 'no-legacy']
    await cluster.kubectl([...label, 'kustomize.toolkit.fluxcd.io/name=policies'])
    await goTo(page, tracePath(JSON.stringify(deployment('ro-a', 'new'))))
    await page.getByRole('button', { name: 'Add exception…' }).click()
    await page.getByRole('textbox', { name: 'Reason' }).fill('Ticket 7')
    await page.getByRole('button', { name: 'Show patch…' }).click()
    const dialog = page.getByRole('dialog', { name: 'Patch to commit' })
    await expect(dialog).toContainText(/repository is unknown.*PatchTransformer.*Ticket 7/s)
    await dialog.getByRole('button', { name: 'Close' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()
    await cluster.kubectl([...label, 'kustomize.toolkit.fluxcd.io/name-'])
  })

  await test.step('saves the exception for a denied trace as YAML', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'gatehouse-rollout-'))
    await goTo(page, tracePath(JSON.stringify(deployment('ro-a', 'new'))))
    await page.getByRole('button', { name: 'Add exception…' }).click()
    await page.getByRole('textbox', { name: 'Reason' }).fill('a: "b" # c')
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click()
    await page.getByRole('menuitem', { name: 'YAML…' }).click()
    const dialog = page.getByRole('dialog', { name: 'Save the change as YAML' })
    await dialog.getByRole('combobox').or(dialog.getByRole('textbox')).fill(folder)
    await dialog.getByRole('button', { name: 'Save', exact: true }).click()
    await expect(dialog).toContainText('policy.yaml')
    const applied = await cluster.kubectl(['apply', '-f', '-', '-o', 'json'], {
      input: await readFile(join(folder, 'policy.yaml'), 'utf8'),
    })
    await rm(folder, { recursive: true })
    expect(Object.values(JSON.parse(applied.stdout).metadata.annotations)).toContain('a: "b" # c')
    await expect.poll(() => isDenied('ro-a', 'new')).toBe(false)
  })
})
