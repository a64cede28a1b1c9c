// Tests multiple windows, menu accelerators and the quit confirmation on the Electron mock.

import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test as base, expect, type Page } from '@playwright/test'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import type { Desktop } from '../../electron/desktop.ts'
import { getNativeCalls, startOnMock } from '../../electron/mock.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { focusMainView, goTo, openPods, tabBar } from '../navigation.ts'
import { clickMenuItem, getMessageBoxes, quitCleanly, stubMessageBoxes } from './desktopTests.ts'
import { type ShellCluster, startShellCluster } from './shellCluster.ts'

const test = base.extend<{ cluster: ShellCluster }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructured argument
  cluster: async ({}, use) => {
    const cluster = await startShellCluster()
    await use(cluster)
    await cluster.close()
  },
})

test.skip(process.platform === 'win32', 'the mock can simulate another OS only on POSIX')

/** Button indexes in the native message boxes. */
const cancelButton = 0
const quitButton = 1
const openLinkButton = 2

const terminal = (page: Page) => page.locator('[data-terminal]')
const tabTitles = (page: Page) => tabBar(page).getByRole('link')
const openCorpContext = (page: Page) =>
  page.getByRole('grid', { name: 'Contexts' }).getByRole('row', { name: /^corp/ }).dblclick()

const getWindows = (desktop: Desktop) =>
  desktop.evaluate(
    ({ BrowserWindow }) =>
      BrowserWindow.getAllWindows().map(window => ({
        isVisible: window.isVisible(),
        zoomLevel: window.webContents.zoomLevel,
        ...window.getBounds(),
      })),
    null,
  )

const openUrl = (desktop: Desktop, url: string) =>
  desktop.evaluate(({ app }, link) => app.emit('open-url', { preventDefault: () => undefined }, link), url)

async function openShell(page: Page): Promise<void> {
  await openPods(page)
  await page.getByRole('row', { name: /cart-/ }).first().click()
  await page.keyboard.press('s')
  await expect(terminal(page)).toContainText('$')
}

async function expectQuitConfirmation(desktop: Desktop): Promise<void> {
  await expect
    .poll(() => getMessageBoxes(desktop))
    .toEqual([
      { message: 'Quit Gatehouse?', detail: expect.stringMatching(/Terminal in shop\/cart-\S+ \(corp\)$/) },
    ])
  expect((await getNativeCalls(desktop)).blockingDialogs).toEqual([])
}

test('Linux: opens, uses and restores two windows on a small Wayland screen', async ({ cluster }) => {
  const screen = '[{"x":0,"y":0,"width":1280,"height":712}]'
  const env = {
    ...cluster.env,
    MOCK_ELECTRON_PLATFORM: 'linux',
    MOCK_ELECTRON_WAYLAND: '1',
    MOCK_ELECTRON_DISPLAYS: screen,
  }
  const desktop = await startOnMock({ home: cluster.home, env })
  const firstWindow = desktop.page
  await expect.poll(() => getWindows(desktop)).toMatchObject([{ isVisible: true, width: 1280, height: 672 }])
  await openCorpContext(firstWindow)
  await testZoomShortcuts(desktop)
  await openShell(firstWindow)
  await testTerminalLink(desktop, cluster.link)
  const secondWindow = await desktop.nextWindow(() => firstWindow.keyboard.press('Control+Shift+N'))
  await testCommandRouting(desktop, secondWindow)
  await testSharedTerminal(firstWindow, secondWindow, cluster)

  await test.step('each window saves its own tabs for the same context', async () => {
    const file = join(settingsFolder(isolatedEnv(cluster.home), 'linux'), 'settings.json')
    const readSavedTabs = async () => {
      const { tabs, windows } = JSON.parse(await readFile(file, 'utf8'))
      return [tabs, windows[1]?.tabs].map(value => JSON.stringify(value))
    }
    await expect
      .poll(readSavedTabs)
      .toEqual([expect.stringContaining('/webhooks'), expect.stringContaining('/policies')])
    await stubMessageBoxes(desktop, cancelButton)
    await focusMainView(firstWindow, 'Control')
    await firstWindow.keyboard.press('Control+q')
    await expectQuitConfirmation(desktop)
    await stubMessageBoxes(desktop, quitButton)
    await quitCleanly(desktop)
  })
  await testWindowRestore(await startOnMock({ home: cluster.home, env }))
})

async function testZoomShortcuts(desktop: Desktop): Promise<void> {
  for (const [keys, zoomLevel] of [
    ['Equal', 0.5],
    ['Shift+Equal', 1],
    ['NumpadAdd', 1.5],
    ['NumpadSubtract', 1],
    ['0', 0],
  ] as const) {
    await desktop.page.keyboard.press(`Control+${keys}`)
    await expect.poll(() => getWindows(desktop)).toMatchObject([{ zoomLevel }])
  }
}

async function testTerminalLink(desktop: Desktop, link: string): Promise<void> {
  await desktop.evaluate(({ shell }) => {
    const opened: string[] = []
    Object.assign(shell, { opened, openExternal: async (url: string) => opened.push(url) })
  }, null)
  for (const [button, opened] of [
    [cancelButton, []],
    [openLinkButton, [link]],
  ] as const) {
    await stubMessageBoxes(desktop, button)
    const position = { x: 40, y: 8 }
    const screen = terminal(desktop.page).locator('.xterm-screen')
    await screen.hover({ position })
    await expect(terminal(desktop.page).locator('.xterm-cursor-pointer')).toBeAttached()
    await screen.click({ position, modifiers: ['Control'] })
    await expect
      .poll(() => getMessageBoxes(desktop))
      .toEqual([
        { message: `Open ${new URL(link).host} in your browser?`, detail: expect.stringContaining(link) },
      ])
    expect(await desktop.evaluate(({ shell }) => Reflect.get(shell, 'opened'), null)).toEqual(opened)
  }
}

async function testCommandRouting(desktop: Desktop, secondWindow: Page): Promise<void> {
  const firstWindow = desktop.page
  await expect(secondWindow.getByRole('grid', { name: 'Contexts' })).toBeVisible()
  await expect
    .poll(() => getWindows(desktop))
    .toMatchObject([{ x: 0 }, { isVisible: true, x: 32, height: 640 }])
  await clickMenuItem(desktop, 'settings')
  await expect(secondWindow).toHaveURL(/#\/settings/)
  await expect(firstWindow).toHaveURL(/v1\/pods/)
  await openUrl(desktop, 'gatehouse://c/corp/webhooks')
  await expect(firstWindow).toHaveURL(/webhooks/)
  await expect(secondWindow).toHaveURL(/#\/settings/)
  await secondWindow.keyboard.press('Control+1')
  await goTo(secondWindow, 'policies')
  await expect(tabTitles(secondWindow)).toHaveText(['Policies'])
  await expect(tabTitles(firstWindow)).toHaveText(['Webhooks'])
}

async function testSharedTerminal(
  firstWindow: Page,
  secondWindow: Page,
  { widths: terminalWidths }: ShellCluster,
): Promise<void> {
  const firstWidth = terminalWidths.at(-1) ?? 0
  await secondWindow.keyboard.press('Control+j')
  await expect(terminal(secondWindow)).toContainText('$')
  await expect.poll(() => terminalWidths.at(-1)).toBeLessThan(firstWidth)
  await terminal(firstWindow).click()
  await firstWindow.keyboard.type('x')
  await expect.poll(() => terminalWidths.at(-1)).toBe(firstWidth)
}

async function testWindowRestore(desktop: Desktop): Promise<void> {
  const pages = () =>
    desktop.page
      .context()
      .pages()
      .filter(page => page.url().includes('index.html'))
  await expect.poll(() => pages().length).toBe(2)
  const titles: (string | null)[] = []
  for (const page of pages()) {
    await openCorpContext(page)
    await expect(tabTitles(page)).toHaveCount(1)
    titles.push(await tabTitles(page).textContent())
  }
  expect(titles.sort()).toEqual(['Policies', 'Webhooks'])

  await test.step('prompts for confirmation before the last window closes', async () => {
    await openShell(desktop.page)
    await stubMessageBoxes(desktop, cancelButton)
    await desktop.evaluate(({ BrowserWindow }) => {
      for (const window of BrowserWindow.getAllWindows()) window.close()
    }, null)
    await expectQuitConfirmation(desktop)
    await expect.poll(() => getWindows(desktop)).toHaveLength(1)
    await stubMessageBoxes(desktop, quitButton)
    await quitCleanly(desktop)
  })
}

test('macOS: handles terminal shortcuts and keeps running without a window', async ({ cluster }) => {
  const env = { ...cluster.env, MOCK_ELECTRON_PLATFORM: 'darwin', SHELL: '/bin/sh' }
  const desktop = await startOnMock({ home: cluster.home, env })
  const closeWindow = async (page: Page): Promise<void> => {
    await expect(page.getByRole('navigation', { name: 'Contexts' })).toBeVisible()
    // The page may close before the keys are released.
    await page.keyboard.press('Meta+Shift+W').catch(() => undefined)
    await expect.poll(() => getWindows(desktop)).toEqual([])
  }
  let { page } = desktop
  await openCorpContext(page)
  await openShell(page)

  await test.step('⌘⇧C in a terminal does not navigate away', async () => {
    await page.keyboard.press('Meta+Shift+C')
    await page.keyboard.press('Meta+Equal')
    await expect.poll(() => getWindows(desktop)).toMatchObject([{ zoomLevel: 0.5 }])
    await clickMenuItem(desktop, 'shortcuts')
    const dialog = page.getByRole('dialog', { name: 'Keyboard shortcuts' })
    await expect(dialog).toContainText('Mod C or Mod V')
    await expect(page).toHaveURL(/v1\/pods/)
    await dialog.getByRole('button', { name: 'Close' }).last().click()
  })

  await test.step('activating the app opens a window', async () => {
    await closeWindow(page)
    page = await desktop.nextWindow(() => desktop.evaluate(({ app }) => app.emit('activate'), null))
    await expect(page.getByRole('grid', { name: 'Contexts' })).toBeVisible()
  })

  await test.step('a link, a menu command and the quit confirmation each open a window', async () => {
    await closeWindow(page)
    page = await desktop.nextWindow(() => openUrl(desktop, 'gatehouse://c/corp/webhooks'))
    await expect(page).toHaveURL(/webhooks/)
    await closeWindow(page)
    page = await desktop.nextWindow(() => clickMenuItem(desktop, 'settings'))
    await expect(page).toHaveURL(/#\/settings/)
    await closeWindow(page)
    await stubMessageBoxes(desktop, cancelButton)
    await desktop.evaluate(({ app }) => app.quit(), null)
    await expectQuitConfirmation(desktop)
  })
  await stubMessageBoxes(desktop, quitButton)
  await quitCleanly(desktop)
})
