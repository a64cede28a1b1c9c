// Native menus, dialogs and the app lifecycle, to the extent that the mock supports them.

import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { getNativeCalls, mockArgs, mockEnv, startOnMock } from '../../electron/mock.ts'
import { smokeTest } from '../../electron/smoke.ts'
import { openPods } from '../navigation.ts'
import {
  clickMenuItem,
  getMessageBoxes,
  quitCleanly,
  stubMessageBoxes,
  withKubeconfig,
} from './desktopTests.ts'

test('passes the smoke test for packaged apps with --no-sandbox', async () => {
  test.skip(process.platform === 'win32', 'the mock cannot be closed through DevTools')
  await smokeTest(process.execPath, [...mockArgs, '--no-sandbox'], mockEnv)
})

test('quits when no context is open', async () => {
  const desktop = await startOnMock(await withKubeconfig('idle', 'https://127.0.0.1:1'))
  await expect(desktop.page.getByRole('row', { name: /idle/ })).toBeVisible()
  await quitCleanly(desktop)
})

test('configures the native menus and dialogs', async () => {
  const desktop = await startOnMock()
  const { page, home } = desktop
  const softPoll = expect.configure({ soft: true }).poll

  await test.step('the Theme menu marks the current theme', async () => {
    await clickMenuItem(desktop, 'themeLight')
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'light')
    const isChecked = () =>
      desktop.evaluate(({ Menu }) => Menu.getApplicationMenu()?.getMenuItemById('themeLight')?.checked, null)
    await softPoll(isChecked).toBe(true)
  })

  await test.step('About shows the version', async () => {
    const applicationVersion = await desktop.evaluate(({ app }) => app.getVersion(), null)
    expect
      .soft((await getNativeCalls(desktop)).about)
      .toMatchObject({ applicationName: 'Gatehouse', applicationVersion })
  })

  await test.step('text fields have a context menu', async () => {
    await openPods(page)
    await page.getByRole('textbox', { name: 'Filter Pods' }).click({ button: 'right' })
    await softPoll(async () => (await getNativeCalls(desktop)).popups).toEqual([['paste', 'selectAll']])
  })

  await test.step('copied links use the gatehouse:// scheme', async () => {
    const copiedTexts = await page.evaluateHandle(() => {
      const texts: string[] = []
      navigator.clipboard.writeText = async text => void texts.push(text)
      return texts
    })
    await page.getByRole('row', { name: /web/ }).first().dblclick()
    await page.getByRole('button', { name: 'Copy', exact: true }).click()
    await page.getByRole('menuitem', { name: 'Link' }).click()
    await clickMenuItem(desktop, 'contexts')
    await page
      .getByRole('grid', { name: 'Contexts' })
      .getByRole('row', { name: /Sample cluster/ })
      .click({ button: 'right' })
    await page.getByRole('menuitem', { name: 'Copy link' }).click()
    await softPoll(() => copiedTexts.jsonValue()).toEqual([
      expect.stringMatching(/^gatehouse:\/\/c\/.*pods/),
      expect.stringMatching(/^gatehouse:\/\/c\//),
    ])
  })

  await test.step('message boxes have a parent window', async () => {
    await stubMessageBoxes(desktop, 0)
    await desktop.evaluate(({ app }) => {
      app.emit('open-url', { preventDefault: () => undefined }, 'gatehouse://invalid/<link>')
      void Promise.reject(new Error('test error'))
    }, null)
    await softPoll(() => getMessageBoxes(desktop)).toHaveLength(2)
    // The mock records a message box without a parent window as blocking.
    expect.soft((await getNativeCalls(desktop)).blockingDialogs).toEqual([])
  })

  await test.step('the file dialog starts in .kube, then in the last folder', async () => {
    await mkdir(join(home, '.kube'))
    const file = join(home, 'picked.yaml')
    await writeFile(file, 'kind: Config\napiVersion: v1\n')
    await desktop.evaluate(({ dialog }, path) => {
      dialog.showOpenDialog = async () => ({ canceled: false, filePaths: [path] })
    }, file)
    for (const folder of [join(home, '.kube'), home]) {
      await clickMenuItem(desktop, 'openKubeconfig')
      await softPoll(async () => (await getNativeCalls(desktop)).openDialogFolder).toBe(folder)
    }
  })
  await quitCleanly(desktop)
})
