import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { goTo, runCommand } from '../navigation.ts'

const activeView = (page: Page) => page.locator('[data-view-active]')
const diffTable = (page: Page) => activeView(page).getByRole('table', { name: 'Differences' })

async function setEditorText(page: Page, text: string): Promise<void> {
  await activeView(page).getByRole('group', { name: 'After' }).getByRole('textbox').focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Delete')
  await page.keyboard.insertText(text)
}

async function selectOption(page: Page, side: string, buttonName: RegExp, query: string): Promise<void> {
  const group = activeView(page).getByRole('group', { name: side })
  await group.getByRole('button', { name: buttonName }).press('Enter')
  await page.keyboard.type(query)
  await expect(page.getByRole('option', { name: new RegExp(`^${query}`) })).toHaveCount(1)
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
}

test('compares two objects by keyboard and remembers an ignored field', async ({ page, open }) => {
  await open()
  await goTo(page, 'o/apps/v1/deployments/shop/web/summary')
  await expect(page.getByRole('tab', { name: /Summary/ })).toBeVisible()
  await runCommand(page, 'compare')
  await expect(activeView(page).getByRole('group', { name: 'Before' })).toContainText('web')
  await expectAccessible(page)
  await selectOption(page, 'After', /^Name/, 'fraud-check')
  await expect(diffTable(page)).toContainText('fraud-check')
  await expect(activeView(page).getByText(/^\d+ differences$/)).toBeVisible()
  await expectAccessible(page)

  const countDifferences = async () =>
    Number.parseInt(
      (await activeView(page)
        .getByText(/^\d+ differences?$/)
        .textContent()) ?? '',
      10,
    )
  const initialCount = await countDifferences()
  await activeView(page).getByRole('button', { name: 'Ignore field' }).press('Enter')
  await page.getByRole('menuitem', { name: 'metadata.name', exact: true }).press('Enter')
  await expect.poll(countDifferences).toBe(initialCount - 1)
  await page.reload()
  await expect(activeView(page).getByRole('button', { name: 'Ignored fields (1)…' })).toBeVisible()
  await activeView(page).getByRole('button', { name: 'Ignored fields (1)…' }).press('Enter')
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Stop ignoring metadata.name' }).press('Enter')
  await page.keyboard.press('Escape')
  await expect.poll(countDifferences).toBe(initialCount)
})

test('compares manifests with the cluster', async ({ page, open }) => {
  await open()

  await test.step('compares YAML with an object, and shows the line of a syntax error', async () => {
    await goTo(page, 'compare?before=apps|v1|deployments|shop|web')
    const afterPane = activeView(page).getByRole('group', { name: 'After' })
    await afterPane.getByRole('button', { name: /Live object/ }).press('Enter')
    await page.getByRole('option', { name: 'YAML or file' }).press('Enter')
    await setEditorText(page, 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web, name: twice}\n')
    await expect(activeView(page).getByText(/^Line 3/)).toBeVisible()
    await setEditorText(
      page,
      'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web, namespace: shop}\n',
    )
    await expect(diffTable(page)).toContainText('replicas')
    await setEditorText(
      page,
      '{apiVersion: v1, kind: Pod}\n---\n{apiVersion: apps/v1, kind: Deployment, spec: {replicas: 9007199254740993}}',
    )
    await afterPane.getByRole('button', { name: /Object/ }).press('Enter')
    await page.getByRole('option', { name: 'Deployment' }).press('Enter')
    await activeView(page)
      .getByRole('button', { name: /Side by side/ })
      .press('Enter')
    await page.getByRole('option', { name: 'By path' }).press('Enter')
    await expect(activeView(page).getByRole('row', { name: /spec.replicas/ })).toContainText(
      '9007199254740993',
    )
    await expectAccessible(page)
  })

  await test.step('compares a folder of manifests with the cluster, and saves the differences', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'manifests-'))
    await writeFile(
      join(folder, 'new.yaml'),
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: brand-new, namespace: shop}\ndata: {a: "1"}\n',
    )
    await goTo(page, 'compare?tab=manifests')
    const field = activeView(page).getByRole('combobox', { name: 'File or folder' })
    await field.fill(folder)
    await activeView(page).getByRole('button', { name: 'Compare', exact: true }).press('Enter')
    const row = activeView(page).getByRole('row', { name: /brand-new/ })
    await expect(row).toContainText('not in cluster')
    await expectAccessible(page)
    await activeView(page).getByRole('button', { name: 'Save', exact: true }).press('Enter')
    await page.getByRole('menuitem', { name: /^CSV/ }).press('Enter')
    await page.getByRole('textbox', { name: 'Folder' }).fill(join(folder, 'out'))
    await page.keyboard.press('Enter')
    await expect(page.getByText(/Saved as .*drift\.csv/)).toBeVisible()
    await rm(folder, { recursive: true, force: true })
  })
})
