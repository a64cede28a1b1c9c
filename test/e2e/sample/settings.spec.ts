import { mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { expect, expectAccessible, test } from '../fixtures.ts'
import { openPods, runCommand } from '../navigation.ts'

async function writeKubeconfig(names: readonly string[]): Promise<string> {
  const file = join(await mkdtemp(join(tmpdir(), 'settings-')), 'config')
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: names.map(name => ({ name, cluster: { server: 'https://127.0.0.1:1' } })),
    users: [{ name: 'me', user: { token: 'x' } }],
    contexts: names.map(name => ({ name, context: { cluster: name, user: 'me' } })),
  }
  await writeFile(file, JSON.stringify(config))
  return file
}

const goToSettings = (page: Page, section: string) =>
  page.evaluate(id => {
    location.hash = `#/settings/${id}`
  }, section)

/** Opens the YAML of the first Pod in the list by pressing `key`. */
async function openYaml(page: Page, key = 'y'): Promise<void> {
  const pods = page.getByRole('grid', { name: 'Pods' })
  await pods.getByRole('row').nth(2).waitFor()
  await pods.focus()
  await page.keyboard.press(key)
  await page.locator('[data-view-active] .cm-content').waitFor()
}

test('shows every Settings section', async ({ page, open }) => {
  await open({ kubeconfig: await writeKubeconfig(['eu-prod', 'us-prod', 'dev']) })

  await test.step('every section is reachable by keyboard, has a URL and is accessible', async () => {
    await page.getByRole('button', { name: 'Settings' }).press('Enter')
    const nav = page.getByRole('navigation', { name: 'Settings' })
    for (const title of [
      'Appearance',
      'Kubeconfig files',
      'Contexts',
      'Editor',
      'Compare',
      'Policy engines',
      'Shortcuts',
      'Storage',
      'About',
    ]) {
      await nav.getByRole('link', { name: title, exact: true }).press('Enter')
      await expect(page.getByRole('heading', { level: 2, name: title, exact: true })).toBeVisible()
      await expectAccessible(page)
      if (title !== 'Policy engines') continue
      await page.getByRole('textbox', { name: 'Path to opa' }).fill('/opt/opa')
      await page.getByRole('button', { name: 'Save' }).press('Enter')
      await expect(page.getByText('Saved', { exact: true })).toBeVisible()
    }
    await page.getByRole('button', { name: 'Third-party licenses' }).press('Enter')
    await expect(page.getByRole('region', { name: 'Licenses' })).toContainText('react')
    await expectAccessible(page)
    await page.getByRole('button', { name: 'Back', exact: true }).click()
    await expect(page.getByRole('heading', { level: 2, name: 'Storage' })).toBeVisible()
  })

  await test.step('a read-only pattern previews its matches, and applies after it is added', async () => {
    await goToSettings(page, 'contexts')
    await page.getByRole('textbox', { name: 'Read-only pattern' }).fill('*prod')
    await expect(page.getByText('2 contexts: eu-prod, us-prod')).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('list', { name: 'Read-only patterns' })).toContainText('*prod')
    await page.getByRole('button', { name: 'All contexts' }).click()
    const grid = page.getByRole('grid', { name: 'Contexts' })
    await expect(grid.getByRole('row', { name: /^eu-prod .*read-only/ })).toBeVisible()
    await expect(grid.getByRole('row', { name: /^dev .*read-only/ })).toHaveCount(0)
  })

  await test.step('sections do not scroll horizontally at 200% zoom or at 1024 × 700', async () => {
    // 512 × 350 is equivalent to 1024 × 700 at 200% zoom.
    for (const size of [
      { width: 512, height: 350 },
      { width: 1024, height: 700 },
    ]) {
      await page.setViewportSize(size)
      for (const section of ['kubeconfig', 'contexts', 'compare', 'shortcuts', 'storage']) {
        await goToSettings(page, section)
        await page.getByRole('heading', { level: 2 }).first().waitFor()
        const overflowing = await page.evaluate(() =>
          [...document.querySelectorAll('main *')]
            .filter(
              element =>
                element.scrollWidth > element.clientWidth + 1 &&
                getComputedStyle(element).overflowX === 'auto',
            )
            .map(element => element.className),
        )
        expect(overflowing).toEqual([])
      }
    }
  })
})

test('applies editor and shortcut settings', async ({ page, open }) => {
  await open()

  await test.step('editor settings apply to the YAML view', async () => {
    await openPods(page)
    await openYaml(page)
    const content = page.locator('.cm-content')
    await expect(content).not.toContainText('managedFields')
    await expect(page.locator('.cm-line.guides').first()).toBeVisible()
    const getFontSize = () =>
      page.locator('.cm-editor').evaluate(element => getComputedStyle(element).fontSize)
    expect(await getFontSize()).toBe('12px')
    await goToSettings(page, 'editor')
    await page.getByRole('checkbox', { name: 'Wrap long lines' }).press('Space')
    await page.getByRole('checkbox', { name: 'Show indentation guides' }).press('Space')
    await page.getByRole('checkbox', { name: /^Show managedFields/ }).press('Space')
    await page.getByRole('button', { name: /Font size/ }).click()
    await page.getByRole('option', { name: '16 px' }).click()
    await page.goBack()
    await expect(page.locator('.cm-lineWrapping')).toBeVisible()
    await expect(page.locator('.cm-line.guides')).toHaveCount(0)
    expect(await getFontSize()).toBe('16px')
    await page.goBack()
    const pods = page.getByRole('grid', { name: 'Pods' })
    await pods.focus()
    await page.keyboard.press('j')
    await page.keyboard.press('j')
    await page.keyboard.press('y')
    await expect(page.locator('.cm-content').last()).toContainText('managedFields')
  })

  await test.step('a changed shortcut replaces the old key, and a key that is in use is rejected', async () => {
    await openPods(page)
    await page.getByRole('grid', { name: 'Pods' }).waitFor()
    await goToSettings(page, 'shortcuts')
    await page.getByRole('button', { name: 'Change shortcut: YAML' }).press('Enter')
    await page.keyboard.press('t')
    await expect(page.getByRole('alert')).toContainText('already assigned to “Map”')
    await expectAccessible(page)
    // Escape dismisses the Reassign prompt, and Change starts recording again.
    await page.keyboard.press('Tab')
    await page.keyboard.press('Tab')
    await expect(page.getByRole('button', { name: 'Reassign' })).toBeFocused()
    await page.keyboard.press('Escape')
    const changeButton = page.getByRole('button', { name: 'Change shortcut: YAML' })
    await expect(changeButton).toBeFocused()
    await page.keyboard.press('Enter')
    await changeButton.press('Enter')
    await expect(page.getByRole('button', { name: 'New shortcut: YAML' })).toBeFocused()
    await page.keyboard.press('b')
    await expect(changeButton).toBeFocused()
    await expect(page.getByRole('button', { name: 'Reset shortcut: YAML' })).toBeVisible()
    await page.goBack()
    const pods = page.getByRole('grid', { name: 'Pods' })
    await pods.focus()
    await page.keyboard.press('y')
    // Keys are handled in order, so the cheat sheet opens only after y has been ignored.
    await page.keyboard.press('?')
    await expect(page.getByRole('dialog').getByText('b', { exact: true }).first()).toBeAttached()
    await expect(page).toHaveURL(/\/l\/core\/v1\/pods/)
    await expect(page.locator('[data-view-active] .cm-content')).toHaveCount(0)
    await page.keyboard.press('Escape')
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await openYaml(page, 'b')
    await goToSettings(page, 'shortcuts')
    await page.getByRole('button', { name: 'Reset all' }).click()
    await expect(page.getByRole('button', { name: 'Reset shortcut: YAML' })).toHaveCount(0)
  })
})

test('shows storage usage, deletes stored files and imports settings', async ({ page, open }) => {
  const app = await open({ kubeconfig: await writeKubeconfig(['a']) })
  await goToSettings(page, 'kubeconfig')
  await page.getByRole('button', { name: 'Paste kubeconfig' }).click()
  const kubeconfigText = await readFile(await writeKubeconfig(['pasted']), 'utf8')
  await page.getByRole('dialog').getByRole('textbox').fill(kubeconfigText)
  await page.getByRole('dialog').getByRole('button', { name: 'Add' }).click()
  await expect(page.getByRole('list', { name: 'Loaded files' })).toContainText('pasted')
  await goToSettings(page, 'storage')
  const files = page.getByRole('list', { name: 'Files', exact: true })
  await expect(files).toContainText(/Pasted kubeconfigs.*B in 1 kubeconfigs?/)
  await page.getByRole('button', { name: 'Delete Pasted kubeconfigs' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click()
  await expect(files).toContainText(/Pasted kubeconfigs.*empty/)
  await page.getByRole('button', { name: 'Import settings…' }).click()
  const dialog = page.getByRole('dialog', { name: 'Import settings' })
  await dialog.getByRole('textbox').fill('{"theme": "purple"}')
  await dialog.getByRole('button', { name: 'Import' }).click()
  await expect(dialog.getByRole('alert')).toBeVisible()
  await dialog.getByRole('textbox').fill('{"theme": "dark"}')
  await dialog.getByRole('button', { name: 'Import' }).click()
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  // The page applies settings before they are written to disk.
  await expect(async () => {
    const saved = await readFile(
      join(settingsFolder(isolatedEnv(app.dataFolder), process.platform), 'settings.json'),
      'utf8',
    )
    expect(JSON.parse(saved)).toMatchObject({ theme: 'dark' })
  }).toPass()
})

test('lists and removes confirmation patterns, ignored fields and drafts', async ({ page, open }) => {
  const app = await open()
  await expect(page).toHaveURL(/overview$/)
  await goToSettings(page, 'contexts')
  await page.getByRole('textbox', { name: 'Pattern that requires confirmation' }).fill('*')
  await expect(page.getByRole('region', { name: 'Contexts that require typed confirmation' })).toContainText(
    /1 context:/,
  )
  await page.keyboard.press('Enter')
  const patterns = page.getByRole('list', { name: 'Patterns that require confirmation' })
  await expect(patterns).toContainText('*')
  await page.evaluate(() => {
    location.hash = '#/c/sample/journal' // The sample cluster's History view.
  })
  await runCommand(page, 'apply yaml')
  const manifest = page.locator('[data-view-active]').getByRole('textbox', { name: 'Manifest' })
  await manifest.focus()
  await page.keyboard.insertText('apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a, namespace: shop }\n')
  await expect(page.locator('[data-view-active]').getByText('Draft saved')).toBeVisible()
  await page.keyboard.press('Control+s')
  await expect(page.getByRole('dialog').getByRole('textbox')).toBeVisible()
  await page.keyboard.press('Escape')
  await goToSettings(page, 'contexts')
  await page.getByRole('button', { name: 'Remove * from Contexts that require typed confirmation' }).click()
  await expect(patterns.getByRole('listitem')).toHaveCount(0)
  await goToSettings(page, 'storage')
  const files = page.getByRole('list', { name: 'Files', exact: true })
  await expect(files).toContainText(/Drafts.*B in 1 draft/)
  await page.getByRole('button', { name: 'Delete Drafts' }).press('Enter')
  const dialog = page.getByRole('dialog', { name: 'Delete all drafts?' })
  await expect(dialog).toContainText('Unapplied drafts in all contexts are deleted')
  await expectAccessible(page)
  await dialog.getByRole('button', { name: 'Delete' }).click()
  await expect(files).toContainText(/Drafts.*empty/)
  await expect
    .poll(() => readdir(join(settingsFolder(isolatedEnv(app.dataFolder), process.platform), 'drafts')))
    .toEqual([])
  await page.getByRole('button', { name: 'Import settings…' }).click()
  const compare = { serverFields: true, defaults: true, paths: { pods: ['spec.nodeName'] } }
  await page.getByRole('dialog').getByRole('textbox').fill(JSON.stringify({ compare }))
  await page.getByRole('dialog').getByRole('button', { name: 'Import' }).click()
  await goToSettings(page, 'compare')
  const ignoredFields = page.getByRole('list', { name: 'Ignored fields' })
  await expect(ignoredFields).toContainText('spec.nodeName')
  await page.getByRole('checkbox', { name: 'Hide defaults' }).press('Space')
  await page.getByRole('button', { name: 'Remove spec.nodeName for pods' }).press('Enter')
  await expect(ignoredFields.getByRole('listitem')).toHaveCount(0)
  await expect(page.getByRole('checkbox', { name: 'Hide defaults' })).not.toBeChecked()
})
