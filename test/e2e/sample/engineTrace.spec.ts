import { mkdtemp, readdir } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runCli } from '../../support/cli.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo } from '../navigation.ts'
import { highlightedRule, pasteError } from '../pasteError.ts'

const yaml = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: trial
  namespace: labs
  annotations: {reviewed: 'yes'}
spec:
  selector: {matchLabels: {app: trial}}
  template:
    metadata: {labels: {app: trial, owner: ada}}
    spec:
      containers: [{name: app, image: 'images.vendor.example/trial:1.0'}]
`

test('marks the field that fails a Kyverno pattern', async ({ page, open }) => {
  await open()
  await expect(page.getByRole('region', { name: 'Problems' })).toBeVisible()
  const configMap =
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: notes\n  namespace: labs\n  labels: {team: ml}\n'
  await goTo(page, `whatif?${new URLSearchParams({ object: 'yaml', yaml: configMap })}`)
  const view = page.locator('[data-view-active]')
  await expect(view.getByRole('status', { name: 'Verdict' })).toContainText(
    'ConfigMaps need a data-class label.',
  )
  const step = view.getByRole('region', { name: 'Selected step' })
  await expect(step).toContainText('metadata.labels.data-class = (not set)')
  await expect(step).toContainText('metadata.labels.data-classEdit field')
})

test('traces a Gatekeeper denial, saves it as a test, and opens rules from pasted errors', async ({
  page,
  open,
}) => {
  await open()
  await expect(page.getByRole('region', { name: 'Problems' })).toBeVisible()
  // `whatif` is the URL of the Trace view.
  await goTo(page, `whatif?${new URLSearchParams({ object: 'yaml', yaml, webhooks: 'allow' })}`)
  const view = page.locator('[data-view-active]')
  const verdict = view.getByRole('status', { name: 'Verdict' })
  await expect(verdict).toContainText(
    'Gatekeeper constraint labs-expiry: The annotation expires is required.',
  )
  await expect(view.getByRole('region', { name: 'Selected step' })).toContainText(
    'metadata.annotationsEdit field',
  )
  await expect(view.getByRole('row', { name: /denied.*annotations.*labs-expiry/ })).toBeVisible()
  await expect(view.getByRole('button', { name: 'labs-registry: warned' })).toBeVisible()
  await expectAccessible(page)

  const folder = await mkdtemp(join(tmpdir(), 'saved-test-'))
  await view.getByRole('button', { name: 'Save as test' }).click()
  const dialog = page.getByRole('dialog', { name: 'Save as test' })
  await dialog.getByRole('textbox', { name: 'Folder' }).fill(folder)
  await dialog.getByRole('button', { name: 'Save' }).click()
  await expect(dialog.getByRole('button', { name: 'Copy path' })).toBeVisible()
  await expect(page.locator(':focus')).toHaveText('Close')
  await page.keyboard.press('Escape')
  expect(await readdir(folder)).toEqual(['deployment-trial-test.yaml'])
  expect(await runCli(['test', folder], { home: folder })).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('1 passed'),
  })

  await verdict.getByRole('link', { name: 'labs-expiry' }).click()
  await expect(highlightedRule(page)).toContainText('variables.params.key')
  for (const [webhook, message, title, rule] of [
    ['vpol.validate.kyverno.svc-fail', 'Policy require-owner failed: No.', 'require-owner', "'owner' in"],
    [
      'validation.gatekeeper.sh',
      '[labs-registry] Image a is not allowed.',
      'labs-registry',
      'allowedregistry',
    ],
  ] as const) {
    await pasteError(page, `Error from server: admission webhook "${webhook}" denied the request: ${message}`)
    await expect(page.getByRole('option').first()).toContainText(title)
    await page.keyboard.press('Enter')
    await expect(highlightedRule(page)).toContainText(rule)
  }
})
