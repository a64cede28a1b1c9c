import { mkdir, mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { startOnMock } from '../../electron/mock.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { defineDesktopTests } from './desktopTests.ts'

test.describe('Electron mock', () => {
  defineDesktopTests(startOnMock)

  test('restores an off-screen window, rejects unmocked APIs and exposes only the preload API', async () => {
    const home = await mkdtemp(join(tmpdir(), 'gatehouse-desktop-'))
    const folder = settingsFolder(isolatedEnv(home), process.platform)
    await mkdir(folder, { recursive: true })
    const savedBounds = { x: -2000, y: 30, width: 1300, height: 800 }
    await writeFile(join(folder, 'window.json'), JSON.stringify({ bounds: savedBounds }))
    const display = '[{"x":0,"y":0,"width":1600,"height":1000}]'
    const desktop = await startOnMock({
      home,
      env: { MOCK_ELECTRON_DISPLAYS: display, MOCK_ELECTRON_THEME: 'dark' },
    })
    const windowState = await desktop.evaluate(({ BrowserWindow }) => {
      const [window] = BrowserWindow.getAllWindows()
      return { bounds: window?.getBounds(), background: window?.getBackgroundColor() }
    }, null)
    expect(windowState).toEqual({
      bounds: { x: 150, y: 80, width: 1300, height: 800 },
      background: '#0e1115',
    })
    await test.step('throws on APIs that the mock does not implement', async () => {
      await expect(desktop.evaluate(({ app }) => String(app.getGPUInfo), null)).rejects.toThrow(
        /has no app\.getGPUInfo/,
      )
      await expect(
        desktop.evaluate(({ app }) => void app.on('gpu-info-update', () => undefined), null),
      ).rejects.toThrow(/never emits “gpu-info-update” of app/)
      await expect(
        desktop.evaluate(
          ({ Menu }) => void Menu.buildFromTemplate([{ role: 'unknownRole' as 'quit' }]),
          null,
        ),
      ).rejects.toThrow(/no role “unknownRole”/)
      await expect(
        desktop.evaluate(({ dialog }) => dialog.showMessageBox({ message: 'not stubbed' }), null),
      ).rejects.toThrow(/did not stub/)
      await expect(
        desktop.evaluate(
          () => void new (process.getBuiltinModule('node:worker_threads').Worker)('', { eval: true }),
          null,
        ),
      ).rejects.toThrow(/could exhaust the 4 GB/)
    })
    await test.step('the page can access only the API exposed by the preload script', async () => {
      const globals = await desktop.page.evaluate(() => {
        const exposed: unknown = Reflect.get(window, 'gatehouse')
        return {
          keys: Object.keys(exposed as object).sort(),
          isReplaced: Reflect.set(window, 'gatehouse', null) || Reflect.get(window, 'gatehouse') !== exposed,
          binding: typeof Reflect.get(window, 'mockSend'),
        }
      })
      expect(globals).toEqual({
        keys: ['pathOf', 'receive', 'send'],
        isReplaced: false,
        binding: 'undefined',
      })
    })
    expect(await desktop.quit()).toEqual({ leaks: [], errors: [] })
  })
})
