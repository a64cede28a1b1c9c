import { mkdir, mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { findTool } from '#test/support/tools.ts'
import { openCaveats } from '../caveats.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { closeDialogs, runCommand } from '../navigation.ts'

const podYaml = (name: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: shop}\nspec: {containers: [{name: c, image: x}]}\nstatus: {phase: Running}\n`

/** Writes a kubeconfig with one context, so that the app stays on the start page. */
async function writeKubeconfig(folder: string): Promise<string> {
  const file = join(folder, 'config')
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'a', cluster: { server: 'https://127.0.0.1:1' } }],
    users: [{ name: 'a', user: { token: 'x' } }],
    contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
  }
  await writeFile(file, JSON.stringify(config))
  return file
}

async function openSnapshotDialog(page: Page): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  // "dump" is a search keyword of the command.
  await page.keyboard.type('dump')
  await page.getByRole('option', { name: /Open snapshot or YAML/ }).waitFor()
  await page.keyboard.press('Enter')
}

test('shows loading progress and can be canceled', async ({ page, open }) => {
  const folder = await mkdtemp(join(tmpdir(), 'snapshots-'))
  await mkdir(join(folder, 'large'))
  const largeYaml = Array.from({ length: 20_000 }, (_, index) => podYaml(`pod-${index}`)).join('---\n')
  for (let index = 0; index < 12; index++) await writeFile(join(folder, 'large', `${index}.yaml`), largeYaml)
  await open({ kubeconfig: await writeKubeconfig(folder) })
  await page.getByRole('button', { name: 'Open snapshot…' }).click()
  await page.getByRole('dialog').getByRole('combobox').fill(join(folder, 'large'))
  await page.keyboard.press('Control+Enter')
  await expect(page.getByRole('heading', { name: 'Loading large' })).toBeVisible()
  await expect(page.getByRole('main')).toContainText(
    /\d+ files? · [\d,]+ objects? · [\d.,]+ [kM]B of [\d.]+ MB/,
  )
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('heading', { name: 'large is not open' })).toBeVisible()
})

test('opens snapshots from the dialog and reports errors', async ({ page, open }) => {
  const folder = await mkdtemp(join(tmpdir(), 'snapshots-'))
  await open({ kubeconfig: await writeKubeconfig(folder) })

  await test.step('accepts a dropped path, and explains what to do if the browser hides the path', async () => {
    await page.getByRole('grid', { name: 'Contexts' }).waitFor()
    const drop = (uri: string | null) =>
      page.evaluate(text => {
        const data = new DataTransfer()
        if (text === null) data.items.add(new File(['x'], 'x.yaml'))
        else data.setData('text/uri-list', text)
        const target = document.querySelector('[role=grid]')
        for (const type of ['dragover', 'drop'])
          target?.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }))
      }, uri)
    await drop(null)
    await expect(page.getByRole('contentinfo')).toContainText('Enter the path instead')
    await drop(`file://${folder}/config`)
    await expect(page.getByRole('list', { name: 'Paths to open' })).toContainText(`${folder}/config`)
    await closeDialogs(page)
  })

  await test.step('reports a path that does not exist', async () => {
    await page.getByRole('button', { name: 'Open snapshot…' }).click()
    const dialog = page.getByRole('dialog', { name: 'Open snapshot or YAML' })
    await dialog.getByRole('combobox').fill(join(folder, 'missing'))
    await page.keyboard.press('Control+Enter')
    await expect(dialog.getByRole('alert')).toContainText('does not exist')
    await expectAccessible(page)
    await closeDialogs(page)
  })

  await test.step('reports an empty snapshot, which stays in the list until it is removed', async () => {
    await mkdir(join(folder, 'empty'))
    await page.getByRole('button', { name: 'Open snapshot…' }).click()
    await page.getByRole('dialog').getByRole('combobox').fill(join(folder, 'empty'))
    await page.keyboard.press('Control+Enter')
    await expect(page.getByRole('main').getByRole('heading', { name: 'Could not load empty' })).toBeVisible()
    await expectAccessible(page)
    await page.getByRole('button', { name: 'All contexts' }).last().click()
    const row = page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /empty.*snapshot/ })
    await row.click()
    await page
      .getByRole('complementary', { name: 'Context details' })
      .getByRole('button', { name: 'More' })
      .click()
    await page.getByRole('menuitem', { name: 'Remove snapshot' }).click()
    await expect(row).toHaveCount(0)
  })

  await test.step('opens a file and a folder together by keyboard, and lists the read errors', async () => {
    await mkdir(join(folder, 'export'))
    await writeFile(join(folder, 'export', 'pods.yaml'), ['a', 'b'].map(podYaml).join('---\n'))
    await writeFile(join(folder, 'export', 'broken.yaml'), 'kind: Pod\n  x: 1\n')
    await writeFile(join(folder, 'single.yaml'), podYaml('standalone'))
    await page.getByRole('grid', { name: 'Contexts' }).waitFor()
    await openSnapshotDialog(page)
    const dialog = page.getByRole('dialog', { name: 'Open snapshot or YAML' })
    await expect(dialog.getByRole('combobox', { name: 'Path' })).toBeFocused()
    await page.keyboard.type(`${folder}/sin`)
    await expect(dialog.getByRole('option', { name: /single\.yaml/ })).toBeVisible()
    await expectAccessible(page)
    // Tab completes as in a shell.
    await page.keyboard.press('Tab')
    await expect(dialog.getByRole('combobox')).toHaveValue(join(folder, 'single.yaml'))
    await page.keyboard.press('Enter')
    await expect(dialog.getByRole('list', { name: 'Paths to open' })).toContainText('single.yaml')
    await page.keyboard.type(join(folder, 'export'))
    await page.keyboard.press('Control+Enter')
    // A snapshot opens on Overview, because it may contain no Pods.
    await page.getByRole('heading', { name: /^Overview of (?!Sample)/ }).waitFor()
    await page.getByRole('navigation', { name: 'Cluster' }).getByRole('link', { name: 'Pods' }).click()
    const pods = page.getByRole('grid', { name: 'Pods' })
    await expect(pods.getByRole('row', { name: /standalone/ })).toBeVisible()
    await expect(pods.getByRole('row')).toHaveCount(4)
    await expect(page.getByRole('banner')).toContainText('snapshot, read-only')
    await expect(
      page.getByText(/1 of 3 files could not be read completely/).filter({ visible: true }),
    ).toBeVisible()
    await page.getByRole('button', { name: 'Show details' }).press('Enter')
    const problems = page.getByRole('dialog', { name: /^Read errors in/ })
    await expect(problems.getByRole('list', { name: 'Problems' })).toContainText(/broken\.yaml:\d/)
    await expectAccessible(page)
    await problems.getByRole('textbox', { name: 'Filter problems' }).fill('no-such-problem')
    await expect(problems.getByRole('list', { name: 'Problems' }).getByRole('listitem')).toHaveCount(0)
  })
})

const webhookYaml = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.org
    clientConfig: {service: {name: guard, namespace: guard}}
    rules: [{operations: [CREATE], apiGroups: [widgets.example.org], apiVersions: [v1], resources: [widgets]}]
    sideEffects: None
    admissionReviewVersions: [v1]
`
const eventYaml = `apiVersion: v1
kind: Event
metadata: {name: w, namespace: shop, creationTimestamp: "2024-03-01T10:00:00Z"}
involvedObject: {apiVersion: v1, kind: Pod, name: a, namespace: shop}
type: Warning
reason: BackOff
message: back-off restarting failed container
lastTimestamp: "2024-03-01T10:20:00Z"
`

test('opens the snapshot passed with --snapshot and marks the kinds that it does not contain', async ({
  page,
  open,
}) => {
  const folder = await mkdtemp(join(tmpdir(), 'snapshots-'))
  await mkdir(join(folder, 'old'))
  await writeFile(join(folder, 'old', 'all.yaml'), [podYaml('a'), webhookYaml, eventYaml].join('---\n'))
  await open({
    kubeconfig: await writeKubeconfig(folder),
    args: ['--snapshot', join(folder, 'old')],
  })
  const main = page.getByRole('main')
  await main.getByRole('heading', { name: 'Overview of old' }).waitFor()
  const problems = main.getByRole('region', { name: 'Problems' })
  await expect(main.getByRole('region', { name: 'Nodes' })).toContainText('The snapshot contains no nodes')
  await expect(await openCaveats(problems)).toContainText(/Not in the snapshot:.*Deployment/)
  await page.keyboard.press('Escape')
  await expect(main).not.toContainText('/livez')
  await expect(main).not.toContainText('No nodes')
  await expect(problems).not.toContainText(/Service not found|No problems found/)
  await expect(page.getByRole('banner')).toContainText('snapshot, read-only')
  await expect(page.getByRole('banner')).not.toContainText('connected')
  await expectAccessible(page)
  await runCommand(page, 'sts')
  await main.getByRole('heading', { name: 'The snapshot contains no StatefulSets' }).waitFor()
  await expect(page.getByRole('contentinfo')).toContainText('not in snapshot')
  const navigation = page.getByRole('navigation', { name: 'Cluster' })
  await expect(navigation.getByTitle('StatefulSets: not in the snapshot')).toBeVisible()
  await expect(navigation.getByTitle('Pods', { exact: true }).first()).toBeVisible()
  await navigation.getByRole('link', { name: 'Webhooks' }).click()
  await expect(main.getByRole('list', { name: 'Connection' })).toContainText(
    /guard\.example\.org.*Not in snapshot/,
  )
  await expect(main).not.toContainText('does not exist')
  await expect(main).not.toContainText('acts on nothing')
  await expectAccessible(page)
})

test('opens two clusters of a repository', async ({ page, open }) => {
  test.skip(!findTool('kustomize'), 'needs kustomize')
  const folder = await mkdtemp(join(tmpdir(), 'snapshots-'))
  const repository = join(folder, 'deploy')
  for (const name of ['east', 'west']) {
    const overlay = join(repository, 'overlays', name)
    await mkdir(overlay, { recursive: true })
    await writeFile(join(overlay, 'pod.yaml'), podYaml('web'))
    await writeFile(
      join(overlay, 'kustomization.yaml'),
      `namePrefix: ${name}-\nresources: [pod.yaml, 'https://example.invalid/base']`,
    )
  }
  await open({ kubeconfig: await writeKubeconfig(folder) })
  await page.getByRole('button', { name: 'Open snapshot…' }).click()
  await page.getByRole('dialog').getByRole('combobox').fill(repository)
  await page.keyboard.press('Control+Enter')
  await expect(page.getByRole('heading', { name: 'Choose a cluster' })).toBeVisible()
  await expect(page.locator('body')).not.toContainText('--cluster')
  await page.getByRole('button', { name: 'east', exact: true }).click()
  await expect(page.getByText('1 object built, 1 part not built, 2 files skipped.')).toBeVisible()
  await expect(page.getByText('The snapshot contains no nodes.')).toBeVisible()
  await expect(page.getByRole('main')).not.toContainText('Could not load')
  await page.getByRole('button', { name: 'Open another cluster' }).click()
  await page.getByRole('button', { name: 'west', exact: true }).click()
  await page.getByRole('button', { name: 'Show details' }).click()
  await expect(page.getByRole('dialog', { name: 'Not checked in west (deploy)' })).toContainText(
    'downloads nothing',
  )
  await closeDialogs(page)
  await expect(page.locator('[aria-label*="east (deploy)"]').first()).toBeVisible()
})
