import { mkdtemp, readFile, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import type { Desktop, DesktopOptions, StartDesktop } from '../../electron/desktop.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { readSavedSettings } from '../app.ts'
import { openPods, pinTab } from '../navigation.ts'
import { pipeline } from '../pipeline.ts'

const screenshotDir = join(import.meta.dirname, '../../../test-results/electron')

interface MessageBox {
  readonly message: string
  readonly detail?: string
}

/** Makes every message box return button index `response`, and records its options. */
export function stubMessageBoxes(desktop: Desktop, response: number): Promise<void> {
  return desktop.evaluate(({ dialog }, button) => {
    const messageBoxes: unknown[] = []
    Reflect.set(globalThis, 'messageBoxes', messageBoxes)
    dialog.showMessageBox = async (...args: unknown[]) => {
      messageBoxes.push(args.at(-1))
      return { response: button, checkboxChecked: false }
    }
  }, response)
}

export function getMessageBoxes(desktop: Desktop): Promise<readonly MessageBox[]> {
  return desktop.evaluate(
    () =>
      (Reflect.get(globalThis, 'messageBoxes') as MessageBox[]).map(({ message, detail = '' }) => ({
        message,
        detail,
      })),
    null,
  )
}

/** Clicks an application menu item once it is enabled. */
export async function clickMenuItem(desktop: Desktop, id: string): Promise<void> {
  await expect.poll(() => isEnabled(desktop, id)).toBe(true)
  await desktop.evaluate(({ Menu }, item) => {
    Menu.getApplicationMenu()?.getMenuItemById(item)?.click()
  }, id)
}

function isEnabled(desktop: Desktop, id: string): Promise<boolean> {
  return desktop.evaluate(
    ({ Menu }, item) => Menu.getApplicationMenu()?.getMenuItemById(item)?.enabled ?? false,
    id,
  )
}

const podRows = (page: Page) => page.getByRole('grid', { name: 'Pods' }).getByRole('row')

async function expectSampleShown(page: Page): Promise<void> {
  await openPods(page)
  await expect(podRows(page).nth(3)).toBeVisible()
}

export async function quitCleanly(desktop: Desktop, expectedErrors: readonly RegExp[] = []): Promise<void> {
  const { leaks, errors } = await desktop.quit()
  expect(leaks).toEqual([])
  expect(errors.filter(error => !expectedErrors.some(pattern => pattern.test(error)))).toEqual([])
}

export async function withKubeconfig(context: string, server: string): Promise<DesktopOptions> {
  const folder = await mkdtemp(join(tmpdir(), 'gatehouse-desktop-'))
  const file = join(folder, 'kubeconfig.json')
  await writeFile(file, kubeconfig(context, server))
  return { home: folder, env: { KUBECONFIG: file } }
}

function kubeconfig(context: string, server: string): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': context,
    clusters: [{ name: context, cluster: { server } }],
    users: [{ name: context, user: { token: 'test-token' } }],
    contexts: [{ name: context, context: { cluster: context, user: context } }],
  })
}

/** Starts a server that counts connections and closes them immediately. */
async function startRejectingServer(): Promise<{
  server: string
  connections: () => number
  close: () => void
}> {
  let connections = 0
  const listener = createServer(socket => {
    connections += 1
    socket.on('error', () => socket.destroy())
    socket.destroy()
  })
  await new Promise<void>(resolve => listener.listen(0, '127.0.0.1', () => resolve()))
  const address = listener.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  return {
    server: `https://127.0.0.1:${port}`,
    connections: () => connections,
    close: () => listener.close(),
  }
}

const openUrl = (desktop: Desktop, url: string): Promise<void> =>
  desktop.evaluate(({ app }, link) => {
    app.emit('open-url', { preventDefault: () => undefined }, link)
  }, url)

/** Defines the tests that run on both real Electron and the mock. */
export function defineDesktopTests(start: StartDesktop): void {
  test('shows the sample cluster, handles menu commands and quits cleanly', () => testMenuCommands(start))
  test('asks for confirmation before an external link opens a context', () => testExternalLinks(start))
  test('a second instance passes its files to the first and exits', () => testSecondInstance(start))
  test('restores the window bounds', () => testWindowRestore(start))
  test('blocks navigation, new windows, network access and permissions', () => testIsolation(start))
  test('reports a renderer crash and restores the tabs', () => testCrashRecovery(start))
}

async function testMenuCommands(start: StartDesktop): Promise<void> {
  const desktop = await start()
  const { page } = desktop
  await expectSampleShown(page)
  expect(
    await page.evaluate(() => [typeof Reflect.get(window, 'require'), typeof Reflect.get(window, 'process')]),
  ).toEqual(['undefined', 'undefined'])
  expect(await page.evaluate(() => Object.isFrozen(Reflect.get(window, 'gatehouse')))).toBe(true)
  const title = () =>
    desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.getTitle(), null)
  await expect.poll(title).toBe('Sample cluster — Gatehouse')

  await clickMenuItem(desktop, 'palette')
  await expect(page.getByRole('dialog', { name: 'Command palette' })).toBeVisible()
  await page.keyboard.type('deploy')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('grid', { name: 'Deployments' }).getByRole('row').nth(3)).toBeVisible()
  await pinTab(page)
  await page.getByRole('row', { name: /web/ }).first().click()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('tab', { name: 'YAML' })).toBeVisible()
  for (const theme of ['dark', 'light'] as const) {
    await clickMenuItem(desktop, theme === 'dark' ? 'themeDark' : 'themeLight')
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme)
    await expect.poll(() => desktop.evaluate(({ nativeTheme }) => nativeTheme.themeSource, null)).toBe(theme)
    await page.screenshot({ path: join(screenshotDir, `object-${theme}.png`) })
  }
  for (const [command, url] of [
    ['previousTab', /v1\/deployments$/],
    ['nextTab', /deployments\/.*\/summary$/],
    ['closeTab', /v1\/deployments$/],
    ['back', /v1\/deployments$/],
    ['forward', /v1\/deployments$/],
  ] as const) {
    await clickMenuItem(desktop, command)
    await expect(page).toHaveURL(url)
  }
  await clickMenuItem(desktop, 'settings')
  await expect(page.getByRole('heading', { name: 'Settings' })).toBeVisible()
  await expect.poll(() => isEnabled(desktop, 'closeTab')).toBe(false)
  await expect.poll(title).toBe('Gatehouse')
  await clickMenuItem(desktop, 'shortcuts')
  await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible()
  await clickMenuItem(desktop, 'contexts')
  await expect(page.getByRole('grid', { name: 'Contexts' })).toBeVisible()
  await expect(page.getByRole('dialog')).toHaveCount(0)

  const kubeconfigPath = join(desktop.home, 'other.kubeconfig')
  await writeFile(kubeconfigPath, kubeconfig('other-cluster', 'https://127.0.0.1:1'))
  await desktop.evaluate(({ dialog }, path) => {
    dialog.showMessageBox = async () => ({ response: 0, checkboxChecked: false })
    dialog.showOpenDialog = async () => ({ canceled: false, filePaths: [path] })
  }, kubeconfigPath)
  await clickMenuItem(desktop, 'openKubeconfig')
  await expect(page.getByRole('row', { name: /other-cluster/ })).toBeVisible()
  await quitCleanly(desktop)
}

async function testExternalLinks(start: StartDesktop): Promise<void> {
  const apiServer = await startRejectingServer()
  const options = await withKubeconfig('payments', apiServer.server)
  const link = 'gatehouse://c/payments/l/apps/v1/deployments?ns=shop'
  const desktop = await start({ ...options, args: [link] })
  const { page } = desktop
  const dialog = page.getByRole('dialog', { name: 'Open context from link?' })
  await expect(dialog).toContainText('payments')
  await expect(dialog).toContainText(apiServer.server)
  await expect(dialog).toContainText('deployments in shop')
  await page.screenshot({ path: join(screenshotDir, 'link.png') })
  await dialog.getByRole('button', { name: 'Cancel' }).click()
  await expect(dialog).toHaveCount(0)
  expect(apiServer.connections()).toBe(0)

  await openUrl(desktop, 'gatehouse://c/missing-context/policies')
  await expect(page.getByRole('dialog', { name: 'Cannot open link' })).toContainText('missing-context')
  await page.getByRole('button', { name: 'Close' }).click()

  await stubMessageBoxes(desktop, 0)
  await openUrl(desktop, 'gatehouse://evil/<script>')
  await expect
    .poll(async () => (await getMessageBoxes(desktop)).map(({ message }) => message))
    .toEqual(['Cannot open the file or link'])

  await openUrl(desktop, link)
  await dialog.getByRole('button', { name: 'Open payments' }).click()
  await expect.poll(() => apiServer.connections()).toBeGreaterThan(0)
  await expect(page.getByRole('main')).toContainText('Cannot connect to payments')
  // The context is now open, so the next link needs no confirmation.
  await openUrl(desktop, 'gatehouse://c/payments/webhooks')
  await expect.poll(() => page.url()).toContain('/webhooks')
  await expect(dialog).toHaveCount(0)

  await test.step('reconnects immediately on resume, and throttles repeated resume events', async () => {
    // The backoff grows with each retry, so the next connection is caused by the resume event.
    const initialConnections = apiServer.connections()
    await expect.poll(() => apiServer.connections()).toBeGreaterThan(initialConnections)
    // On Linux, Electron ignores a `shutdown` listener that was added first.
    const events = await desktop.evaluate(({ powerMonitor }) => powerMonitor.eventNames().map(String), null)
    expect(events.filter(name => ['resume', 'shutdown'].includes(name))).toEqual(['resume', 'shutdown'])
    const connectionsBeforeResume = apiServer.connections()
    await desktop.evaluate(({ powerMonitor }) => {
      for (let index = 0; index < 20; index++) powerMonitor.emit('resume')
      powerMonitor.emit('unlock-screen')
    }, null)
    await expect.poll(() => apiServer.connections()).toBeGreaterThan(connectionsBeforeResume)
    expect(apiServer.connections() - connectionsBeforeResume).toBeLessThan(12)
  })
  await quitCleanly(desktop)
  apiServer.close()
}

async function testSecondInstance(start: StartDesktop): Promise<void> {
  const desktop = await start()
  const { page } = desktop
  await expectSampleShown(page)
  const file = join(desktop.home, 'cluster-b')
  await writeFile(file, kubeconfig('staging', 'https://127.0.0.1:1'))
  await desktop.startSecondInstance(['cluster-b'])
  const dialog = page.getByRole('dialog', { name: 'Add this kubeconfig?' })
  await expect(dialog).toContainText('cluster-b')
  await page.screenshot({ path: join(screenshotDir, 'add-kubeconfig.png') })
  await dialog.getByRole('button', { name: 'Cancel' }).click()
  await expect(dialog).toHaveCount(0)
  await desktop.startSecondInstance([file])
  await dialog.getByRole('button', { name: 'Add', exact: true }).click()
  await expect(page.getByRole('row', { name: /staging/ })).toBeVisible()

  const snapshotFile = join(desktop.home, 'snapshot.yaml')
  await writeFile(
    snapshotFile,
    'apiVersion: v1\nkind: Pod\nmetadata:\n  name: snapshot-pod\n  namespace: shop\n',
  )
  await desktop.startSecondInstance(['snapshot.yaml'])
  await expect(page.getByRole('heading', { name: 'snapshot.yaml', exact: true })).toBeVisible()
  await page
    .getByRole('navigation', { name: 'Cluster' })
    .getByRole('link', { name: 'Pods', exact: true })
    .click()
  await expect(page.getByRole('row', { name: /snapshot-pod/ })).toBeVisible()

  await stubMessageBoxes(desktop, 0)
  await desktop.startSecondInstance(['missing.yaml'])
  await expect
    .poll(async () => (await getMessageBoxes(desktop)).map(({ detail }) => detail))
    .toEqual([expect.stringContaining('file not found')])
  await quitCleanly(desktop)
}

async function testWindowRestore(start: StartDesktop): Promise<void> {
  const first = await start()
  await expectSampleShown(first.page)
  // A CI machine's screen can be as small as 1024×768.
  const area = await first.evaluate(({ screen }) => screen.getPrimaryDisplay().workArea, null)
  const bounds = { x: area.x + 60, y: area.y + 40, width: area.width - 120, height: area.height - 80 }
  await first.evaluate(
    ({ BrowserWindow }, windowState) => BrowserWindow.getAllWindows()[0]?.setBounds(windowState),
    bounds,
  )
  // Allow for the window frame.
  await expect
    .poll(() => first.page.evaluate(width => Math.abs(width - innerWidth), bounds.width))
    .toBeLessThan(50)
  // Maximizing has no effect on an X server without a window manager.
  const isMaximized = await first.evaluate(({ BrowserWindow }) => {
    const [window] = BrowserWindow.getAllWindows()
    window?.maximize()
    return window?.isMaximized()
  }, null)
  await quitCleanly(first)
  const second = await start({ home: first.home })
  await expectSampleShown(second.page)
  const windowState = () =>
    second.evaluate(({ BrowserWindow }) => {
      const [window] = BrowserWindow.getAllWindows()
      return { bounds: window?.getNormalBounds(), isMaximized: window?.isMaximized() }
    }, null)
  await expect.poll(windowState).toEqual({ bounds, isMaximized })
  const newWindow = await second.nextWindow(() => clickMenuItem(second, 'newWindow'))
  await expectSampleShown(newWindow)
  await quitCleanly(second)
}

async function testIsolation(start: StartDesktop): Promise<void> {
  const desktop = await start()
  const { page } = desktop
  await expectSampleShown(page)
  const before = page.url()
  const externalServer = await startRejectingServer()
  const results = await page.evaluate(async externalUrl => {
    const attempt = async (run: () => unknown) => {
      try {
        return String(await run())
      } catch (error) {
        return error instanceof Error ? error.name : 'refused'
      }
    }
    // This counts as a user gesture, like a click on a Copy button.
    const clipboardWrite = await attempt(() => navigator.clipboard.writeText('text').then(() => 'copied'))
    const permission = (name: string) =>
      attempt(async () => (await navigator.permissions.query({ name: name as PermissionName })).state)
    const link = document.createElement('a')
    link.href = externalUrl
    document.body.append(link)
    link.click()
    location.href = externalUrl
    const frame = document.createElement('iframe')
    frame.src = externalUrl
    document.body.append(frame)
    const download = document.createElement('a')
    download.href = URL.createObjectURL(new Blob(['x']))
    download.download = 'x.txt'
    download.click()
    return {
      clipboardWrite,
      opened: await attempt(() => window.open(externalUrl)),
      fetched: await attempt(() => fetch(externalUrl)),
      // Deferred, because eval is allowed while `page.evaluate` is running.
      evaluated: await new Promise(resolve => {
        setTimeout(() => resolve(attempt(() => new Function('return 2')())), 0)
      }),
      geolocation: await permission('geolocation'),
      notifications: await permission('notifications'),
      camera: await permission('camera'),
      clipboardRead: await attempt(() => navigator.clipboard.readText()),
    }
  }, `${externalServer.server}/`)
  expect(results).toEqual({
    opened: 'null',
    fetched: 'TypeError',
    evaluated: 'EvalError',
    geolocation: 'denied',
    notifications: 'denied',
    camera: 'denied',
    clipboardWrite: 'copied',
    clipboardRead: 'NotAllowedError',
  })
  expect(page.url()).toBe(before)
  // This takes several round trips to the main process, which a navigation would not survive.
  await expectResponsive(page)
  expect(await desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().length, null)).toBe(1)
  externalServer.close()
  // Only the blocked attempts may be logged.
  await quitCleanly(desktop, [
    /Content Security Policy|Refused to|https:\/\/127\.0\.0\.1|ERR_BLOCKED|ERR_ABORTED/,
  ])
}

/** Asserts that the page's existing subscriptions still work. */
async function expectResponsive(page: Page): Promise<void> {
  await expect(podRows(page).nth(3)).toBeVisible()
  const filter = page.getByRole('textbox', { name: 'Filter Pods' })
  // Filtering uses the existing stream to the main process.
  await filter.fill('no-such-pod')
  await expect(podRows(page).nth(1)).toBeHidden()
  await filter.fill('')
  await expect(podRows(page).nth(3)).toBeVisible()
}

async function testCrashRecovery(start: StartDesktop): Promise<void> {
  const desktop = await start()
  await expectSampleShown(desktop.page)
  await desktop.page.getByRole('link', { name: 'Webhooks' }).click()
  await expect(pipeline(desktop.page)).toBeVisible()
  await expect.poll(() => readSavedSettings({ dataFolder: desktop.home })).toContain('/webhooks')
  await stubMessageBoxes(desktop, 0)
  await desktop.evaluate(({ BrowserWindow }) => {
    BrowserWindow.getAllWindows()[0]?.webContents.forcefullyCrashRenderer()
  }, null)
  await expect
    .poll(async () => (await getMessageBoxes(desktop)).map(({ message }) => message))
    .toEqual(['The Gatehouse window crashed'])
  // Playwright cannot use a crashed page, so inspect the reloaded one through the main process.
  const pipelineLabel = () =>
    desktop.evaluate(
      ({ BrowserWindow }) =>
        BrowserWindow.getAllWindows()[0]?.webContents.executeJavaScript(
          'document.querySelector("[aria-label$=pipeline]")?.getAttribute("aria-label")',
        ),
      null,
    )
  await expect.poll(pipelineLabel).toBe('Admission pipeline')
  await desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.emit('unresponsive'), null)
  await expect
    .poll(async () => (await getMessageBoxes(desktop)).at(-1)?.message)
    .toBe('Gatehouse is not responding')

  await desktop.evaluate(() => {
    setTimeout(() => {
      throw new Error('test error in main')
    }, 0)
  }, null)
  await expect
    .poll(async () => (await getMessageBoxes(desktop)).at(-1))
    .toMatchObject({
      message: 'Internal error',
      detail: expect.stringContaining('test error in main'),
    })
  await quitCleanly(desktop)
  const folder = settingsFolder(isolatedEnv(desktop.home), process.platform)
  const log = join(folder, 'gatehouse.log')
  expect(await readFile(log, 'utf8')).toContain('test error in main')
}
