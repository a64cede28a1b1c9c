import type { Page } from '@playwright/test'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { startWriteHarness } from '../../live/writesEngine.ts'
import { reportBudget } from '../../support/budget.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { runCommand } from '../navigation.ts'
import { sendButton, sendReview } from '../review.ts'

let cluster: Cluster

test.beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(policy)
})
test.afterAll(() => cluster?.stop())

/** Denies Deployments with more than 3 replicas. */
const policy = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: replica-limit}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}]
  validations: [{expression: "object.spec.replicas <= 3", message: "at most 3 replicas"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replica-limit}
spec: {policyName: replica-limit, validationActions: [Deny]}
`
const manifests = `apiVersion: example.com/v1
kind: Lantern
metadata: {name: first, namespace: shop}
spec: {color: green}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 5
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "example.com/web:1"}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: lanterns.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: lanterns, singular: lantern, kind: Lantern, listKind: LanternList}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {color: {type: string}}}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: shop}
`

async function connect(page: Page): Promise<void> {
  await expect(page.getByRole('row', { name: /127\.0\.0\.1/ })).toBeVisible()
  await page.keyboard.press('/')
  await page.keyboard.type('127.0.0.1')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
}

/** Pastes YAML into a new draft. */
async function pasteIntoDraft(page: Page, text: string): Promise<void> {
  await runCommand(page, 'apply yaml')
  await page.getByRole('textbox', { name: 'Manifest' }).evaluate((editor, pasted) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', pasted)
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData }))
  }, text)
}

const configMap = (name: string, data: string, namespace = 'default'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: ${namespace}}\ndata: {${data}}\n`

test('applies documents in dependency order and retries one that a policy denied', async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await connect(page)
  await pasteIntoDraft(page, manifests)
  await page.keyboard.press('Control+s')
  const requests = page.getByRole('list', { name: 'Requests' }).getByRole('listitem')
  await expect(requests).toHaveCount(4)
  await expect(requests.nth(0)).toContainText('Namespace shop')
  await expect(requests.nth(1)).toContainText('CustomResourceDefinition')
  await expectAccessible(page)

  await sendReview(page)
  const results = page.getByRole('list', { name: 'Results' })
  await expect(results.getByText('done', { exact: true })).toHaveCount(3)
  const failed = results.getByRole('listitem').filter({ hasText: 'failed' })
  await expect(failed).toContainText('at most 3 replicas')
  await expectAccessible(page)

  await cluster.kubectl(['delete', 'validatingadmissionpolicybinding', 'replica-limit'])
  // The API server takes a moment to stop enforcing a deleted binding.
  await expect(async () => {
    await page.getByRole('button', { name: 'Retry failed' }).press('Enter')
    await expect(sendButton(page)).toBeVisible()
    await expect(page.getByRole('button', { name: 'Skip forecast' })).toBeHidden()
    const isEnabled = await sendButton(page).isEnabled()
    if (!isEnabled) await page.keyboard.press('Escape')
    expect(isEnabled).toBe(true)
  }).toPass()
  await expect(page.getByRole('dialog')).toContainText('replicas')
  await sendReview(page)
  await expect(results.getByRole('listitem')).toHaveText([/^done.*Deployment/])
  const { stdout } = await cluster.kubectl(['get', 'deploy,lanterns', '-n', 'shop', '-o', 'name'])
  expect(stdout.trim().split('\n')).toEqual(['deployment.apps/web', 'lantern.example.com/first'])
})

test('edits one of 5,500 keys responsively, and reports missing permissions up front', async ({
  page,
  open,
}) => {
  const data = Object.fromEntries(
    Array.from({ length: 5500 }, (_, index) => [`key-${index}`, `value ${index}`]),
  )
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'many' }, data })
  await cluster.kubectl(['create', '-f', '-'], { input })
  await cluster.kubectl([
    'create',
    'clusterrole',
    'keys',
    '--verb=get,list,watch,patch',
    '--resource=configmaps',
  ])
  await cluster.kubectl(['create', 'clusterrolebinding', 'keys', '--clusterrole=keys', '--user=viewer'])
  await open({ kubeconfig: cluster.userKubeconfig('viewer') })
  await page.getByRole('row', { name: /127\.0\.0\.1/ }).dblclick()
  await page.getByPlaceholder('Filter kinds').fill('configmaps')
  await page.getByRole('navigation', { name: 'Cluster' }).getByRole('link', { name: 'ConfigMaps' }).click()
  const row = page.getByRole('row', { name: /many/ })
  // Rows move until the list has loaded.
  await expect(page.getByRole('row', { name: /legacy-service-account-token-tracking/ })).toBeVisible()
  await row.click()
  await page.keyboard.press('Delete')
  await expect(page.getByRole('dialog')).toContainText(
    'No permission to delete configmaps in namespace default',
  )
  await page.keyboard.press('Escape')
  await row.click({ button: 'right' })
  const measureStep = async (id: string, maxMs: number, action: () => Promise<void>, text: string) => {
    const start = performance.now()
    await action()
    await page.waitForFunction(
      text => document.querySelector('[role=dialog]')?.textContent?.includes(text),
      text,
    )
    const elapsedMs = Math.round(performance.now() - start)
    reportBudget(`keys5500.${id}`, elapsedMs, 'ms', maxMs)
  }
  await measureStep(
    'open',
    2000,
    () => page.getByRole('menuitem', { name: 'Edit keys…' }).press('Enter'),
    'key-0',
  )
  expect(await page.getByRole('option').count()).toBeLessThan(40)
  await measureStep('filter', 1000, () => page.getByLabel('Filter keys').fill('5499'), '1 of 5,500')
  await page.getByRole('option').click()
  await page.getByLabel('Value of key-5499').fill('changed')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toContainText('Select Cancel to discard them')
  await measureStep('review', 8000, () => page.keyboard.press('Control+Enter'), 'Apply to')
  await measureStep('forecast', 2000, () => expect(sendButton(page)).toBeEnabled(), 'Apply to')
  await sendButton(page).click()
  await expect(page.getByRole('list', { name: 'Results' })).toContainText('done')
  const { stdout } = await cluster.kubectl(['get', 'configmap', 'many', '-o', 'json'])
  expect(JSON.parse(stdout).data).toEqual({ ...data, 'key-5499': 'changed' })
})

test('blocks writes to a read-only context and explains why in the review', async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  const row = page.getByRole('row', { name: /127\.0\.0\.1/ })
  await row.click()
  await page.keyboard.press('m')
  await page.getByRole('menuitem', { name: 'Make read-only' }).press('Enter')
  await expect(row).toContainText(/read-only/i)
  await page.getByRole('grid', { name: 'Contexts' }).press('Enter')
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  await runCommand(page, 'apply yaml')
  await page.getByRole('textbox', { name: 'Manifest' }).focus()
  await page.keyboard.insertText(
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: blocked, namespace: default}\n',
  )
  await expect(page.getByText(/This context is read-only/)).toBeVisible()
  await page.keyboard.press('Control+s')
  const review = page.getByRole('dialog')
  await expect(review).toContainText('is read-only. Allow writes')
  await expect(review.getByRole('button', { name: /^Apply to/ })).toBeDisabled()
  await expectAccessible(page)
  await page.keyboard.press('Control+Enter')
  await expect(review).toBeVisible()
  const { stdout } = await cluster.kubectl(['get', 'configmaps', '-n', 'default', '-o', 'name'])
  expect(stdout).not.toContain('blocked')
})

test('edits, resolves conflicts, applies and undoes on an object that changes every 100 ms', async ({
  page,
  open,
}) => {
  await cluster.apply(configMap('busy', 'first: old, second: old'))
  const otherClient = await startWriteHarness(cluster.kubeconfig)
  const ref = {
    resource: { group: '', version: 'v1', resource: 'configmaps' },
    namespace: 'default',
    name: 'busy',
  }
  const tickerApplyOptions = { method: { type: 'apply', manager: 'ticker', force: false } } as const
  let isStopped = false
  const updateLoop = (async () => {
    for (let tick = 0; !isStopped; tick++) {
      // This apply would conflict if the edit ever reverted or took ownership of its field.
      expect((await otherClient.write(configMap('busy', `tick: t${tick}`), tickerApplyOptions)).phase).toBe(
        'done',
      )
      await new Promise(resolve => setTimeout(resolve, 100))
    }
  })()
  try {
    await open({ kubeconfig: cluster.kubeconfig })
    await connect(page)
    await page.goto(page.url().replace(/(#\/c\/[^/]+).*/, '$1/o/core/v1/configmaps/default/busy/summary'))
    await page.getByRole('button', { name: 'Edit', exact: true }).press('Enter')
    const manifest = page.getByRole('textbox', { name: 'Manifest' })
    await expect(page.getByText(/ticker changed data.tick/)).toBeVisible()
    for (const key of ['first', 'second']) {
      await manifest.getByText(`${key}: old`).click()
      await page.keyboard.press('End')
      await page.keyboard.type('-edited', { delay: 40 })
    }
    await page.keyboard.press('Control+s')
    const review = page.getByRole('dialog', { name: /^Apply/ })
    const conflicts = review.getByRole('list', { name: 'Conflicts' }).getByRole('listitem')
    await expect(conflicts).toContainText(['Takes ownership of data.first', 'Takes ownership of data.second'])
    await conflicts.last().getByRole('button').press('Enter')
    await page.getByRole('option', { name: 'Release ownership' }).press('Enter')
    await expect(conflicts).toContainText(['Takes ownership of data.first', 'Does not change data.second'])
    await expect(review.getByRole('listitem').filter({ hasText: 'you' })).toHaveText([
      /data.first.*old-edited.*you/,
    ])
    await expectAccessible(page)
    await sendReview(page)
    const results = page.getByRole('list', { name: 'Results' })
    await expect(results).toContainText('done')
    await expect(manifest).toHaveCount(0)
    expect((await otherClient.get(ref)).data).toMatchObject({ first: 'old-edited', second: 'old' })
    await results.getByRole('button', { name: /^Undo/ }).press('Enter')
    await sendReview(page)
    await expect(results).toContainText(/done.*restore/)
    expect((await otherClient.get(ref)).data).toMatchObject({ first: 'old' })
  } finally {
    isStopped = true
    await updateLoop.finally(() => otherClient.stop())
  }
})

test('cancels and resumes applying 500 documents, and requires typed confirmation when undo deletes their namespace', {
  tag: '@soak',
}, async ({ page, open }) => {
  await open({ kubeconfig: cluster.kubeconfig })
  await connect(page)
  const configMaps = Array.from({ length: 499 }, (_, index) => configMap(`many-${index}`, 'a: b', 'many'))
  await pasteIntoDraft(
    page,
    [...configMaps, 'apiVersion: v1\nkind: Namespace\nmetadata: {name: many}\n'].join('---\n'),
  )
  await page.keyboard.press('Control+s')
  const review = page.getByRole('dialog')
  await expect(review).toContainText('500 of 500 requests selected')
  await sendReview(page)
  const resultsPanel = page.getByRole('region', { name: 'Change results' })
  await resultsPanel.getByRole('button', { name: 'Cancel' }).press('Enter')
  await expect(resultsPanel.getByRole('status')).toContainText('canceled')
  await expect(page.getByText(/The draft is kept until it is fully applied/)).toBeVisible()
  await resultsPanel.getByRole('button', { name: 'Resume' }).press('Enter')
  await resultsPanel.getByRole('button', { name: 'Undo all 500…' }).press('Enter')
  const submitButton = review.getByRole('button', { name: /^Delete from/ })
  await review.getByRole('textbox', { name: 'Type many to confirm' }).fill('man')
  await expect(submitButton).toBeDisabled()
  await page.keyboard.type('y')
  await expect(submitButton).toBeEnabled()
})

test("changes a Job's image by deleting and recreating it, then restores focus to the view", async ({
  page,
  open,
}) => {
  await cluster.kubectl(['create', 'job', 'migrate', '--image=example.com/job:1'])
  await open({ kubeconfig: cluster.kubeconfig })
  await connect(page)
  await page.goto(page.url().replace(/(#\/c\/[^/]+).*/, '$1/o/batch/v1/jobs/default/migrate/summary'))
  await page.getByRole('button', { name: 'Edit', exact: true }).press('Enter')
  const manifest = page.getByRole('textbox', { name: 'Manifest' })
  await manifest.getByText('example.com/job:1').click()
  await page.keyboard.press('End')
  await page.keyboard.type('0')
  await page.keyboard.press('Control+Enter')
  await expect(page.getByRole('region', { name: 'Preview' }).locator('ins')).toHaveText('example.com/job:10')
  await page.getByRole('button', { name: 'Delete and recreate…' }).click()
  await page.getByRole('button', { name: 'Review deletion' }).click()
  for (const name of [/^Delete Job/, /^Create Job/])
    await page.getByRole('dialog', { name }).getByRole('button').and(sendButton(page)).click()
  await expect(manifest).toHaveCount(0)
  await expect(page.locator('[data-view-active]:focus-within')).toBeVisible()
  expect((await cluster.kubectl(['get', 'job', 'migrate', '-o', 'wide'])).stdout).toContain('job:10')
})
