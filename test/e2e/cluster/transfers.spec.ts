import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { type Cluster, startCluster } from '../../cluster/harness/index.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { focusMainView } from '../navigation.ts'

let cluster: Cluster
/** A temporary folder that serves as the fake container's working directory. */
let folder: string

test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'transfers-'))
  await mkdir(join(folder, 'etc/inner'), { recursive: true })
  await writeFile(join(folder, 'etc/app.conf'), 'color = blue')
  await writeFile(join(folder, 'etc/<img src=x onerror=alert(1)>'), '')
  await writeFile(join(folder, 'etc/inner/notes.txt'), 'notes')
  await symlink('/etc/passwd', join(folder, 'etc/inner/passwd-link'))
  cluster = await startCluster()
  await cluster.apply(
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'storage', namespace: 'default' },
      spec: {
        containers: [
          { name: 'main', image: 'i:1', workingDir: folder },
          { name: 'sidecar', image: 'i:1' },
        ],
      },
    }),
  )
  await cluster.kubectl(['wait', 'pod/storage', '--for=condition=Ready', '--timeout=90s'])
})
test.afterAll(async () => {
  await cluster?.stop()
  await rm(folder, { recursive: true, force: true })
})

/** Opens the cluster and selects the pod using only the keyboard. `g` moves to the first row. */
async function selectPod(page: Page): Promise<void> {
  await expect(
    page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /127\.0\.0\.1/ }),
  ).toBeVisible()
  await page.keyboard.press('/')
  await page.keyboard.type('127.0.0.1')
  await page.keyboard.press('Enter')
  await page.keyboard.press('g')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/connected · v1\.36/)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('pods')
  await expect(page.getByRole('option').first()).toHaveAccessibleName(/^Pods/)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('grid', { name: 'Pods' }).getByRole('row', { name: /storage/ })).toBeVisible()
  await page.keyboard.press('g')
}

test('browses a container, downloads a folder and uploads a file with the keyboard', async ({
  page,
  open,
}) => {
  const app = await open({ kubeconfig: cluster.kubeconfig })
  await selectPod(page)
  await page.keyboard.press('Shift+C')
  const dialog = page.getByRole('dialog', { name: 'Files in storage' })
  const list = dialog.getByRole('listbox', { name: 'Folder contents' })
  await expect(list).toBeFocused()
  const selectedEntry = list.getByRole('option', { selected: true })
  await expect(selectedEntry).toContainText('etc/')
  await page.keyboard.press('Enter')
  await expect(selectedEntry).toContainText('inner/')
  await expect(list.getByRole('option')).toHaveCount(3)
  await page.keyboard.press('End')
  await expect(selectedEntry).toContainText('app.conf')
  await expect(dialog.getByText(join(folder, 'etc/app.conf'))).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('Backspace')
  await expect(selectedEntry).toContainText('etc/')
  await expect(list).toBeFocused()

  await page.keyboard.press('Control+Enter')
  const panel = page.getByRole('region', { name: 'File transfers' })
  const row = panel.getByRole('row', { name: /etc/ }).first()
  await expect(row).toContainText('partly done')
  await expect(dialog).toHaveCount(0)
  expect(await readFile(join(app.dataFolder, 'etc/app.conf'), 'utf8')).toBe('color = blue')
  await row.getByRole('button', { name: 'Show 1 skipped entry' }).press('Enter')
  await expect(panel.getByRole('list', { name: 'Skipped entries' })).toContainText(
    'inner/passwd-linkThe symlink points outside the destination, to “/etc/passwd”.',
  )
  await expectAccessible(page)

  // Overwriting an existing file requires confirmation.
  await writeFile(join(app.dataFolder, 'app.conf'), 'color = red')
  await focusMainView(page)
  await page.keyboard.press('Shift+C')
  await expect(list).toBeFocused()
  await expect(selectedEntry).toContainText('etc/')
  await page.keyboard.press('Enter')
  await expect(list.getByRole('option')).toHaveCount(3)
  await dialog.getByRole('button', { name: 'Upload' }).press('Enter')
  const field = dialog.getByRole('combobox', { name: 'Local file or folder' })
  await field.focus()
  await page.keyboard.type('app')
  await expect(dialog.getByRole('listbox', { name: 'Completions' })).toHaveText('~/app.conf')
  await page.keyboard.press('Tab')
  await expect(field).toHaveValue('~/app.conf')
  await page.keyboard.press('Enter')
  const overwrite = dialog.getByRole('button', { name: 'Overwrite' })
  await expect(dialog.getByRole('alert')).toContainText('already exists')
  await expect(overwrite).toBeFocused()
  await expectAccessible(page)
  await page.keyboard.press('Enter')
  await expect(panel.getByRole('row', { name: /upload/ })).toContainText('done')
  expect(await readFile(join(folder, 'etc/app.conf'), 'utf8')).toBe('color = red')
})
