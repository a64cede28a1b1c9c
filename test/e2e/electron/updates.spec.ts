// Tests the real electron-updater against a local feed, with a mock Electron that simulates an AppImage.
import { createHash } from 'node:crypto'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import type { Desktop } from '../../electron/desktop.ts'
import { getNativeCalls, startOnMock } from '../../electron/mock.ts'
import { sendJson, TestServer } from '../../support/session/server.ts'
import {
  clickMenuItem,
  getMessageBoxes,
  quitCleanly,
  stubMessageBoxes,
  withKubeconfig,
} from './desktopTests.ts'

test.skip(process.platform !== 'linux', 'AppImages exist only on Linux')

const releaseContent = '#!/bin/sh\n# version 99\n'

async function installApp(): Promise<{ home: string; appImage: string; start(): Promise<Desktop> }> {
  const { home = '', env } = await withKubeconfig('idle', 'https://127.0.0.1:1')
  const appImage = join(home, 'gatehouse.AppImage')
  await writeFile(appImage, 'old version')
  await mkdir(join(home, 'resources'))
  const packagedEnv = {
    ...env,
    MOCK_ELECTRON_RESOURCES: join(home, 'resources'),
    APPIMAGE: appImage,
    SHELL: '/bin/sh',
  }
  return { home, appImage, start: () => startOnMock({ home, env: packagedEnv }) }
}

test('a build without an update feed offers CLI setup but no update check', async () => {
  const { start, appImage } = await installApp()
  const desktop = await start()
  await stubMessageBoxes(desktop, 0)
  await clickMenuItem(desktop, 'setUpCli')
  await expect.poll(async () => (await getNativeCalls(desktop)).clipboard).toContain(`ln -s ${appImage} `)
  const item = desktop.evaluate(
    ({ Menu }) => Menu.getApplicationMenu()?.getMenuItemById('checkForUpdates'),
    null,
  )
  expect(await item).toBeNull()
  await quitCleanly(desktop)
})

test('checks, downloads and installs only with consent', async () => {
  const feed = await new TestServer().listen()
  const publish = (version: string, content: string): void => {
    const files = [
      { url: 'new.AppImage', sha512: createHash('sha512').update(releaseContent).digest('base64') },
    ]
    feed.handler = ({ url }, response) =>
      url.startsWith('/latest') ? sendJson(response, 200, { version, files }) : Boolean(response.end(content))
  }
  const { home, appImage, start } = await installApp()
  const config = { provider: 'generic', url: `http://127.0.0.1:${feed.port}`, updaterCacheDirName: 'updates' }
  await writeFile(join(home, 'resources/app-update.yml'), JSON.stringify(config))
  const desktop = await start()
  /** If an update is available, button 0 declines it and button 1 downloads it. */
  const checkForUpdates = async (buttonIndex: number, message: RegExp): Promise<void> => {
    await stubMessageBoxes(desktop, buttonIndex)
    await clickMenuItem(desktop, 'checkForUpdates')
    await expect.poll(async () => (await getMessageBoxes(desktop)).at(-1)?.message).toMatch(message)
  }
  await expect(desktop.page.getByRole('row', { name: /idle/ })).toBeVisible()
  expect(feed.connections).toBe(0)

  await checkForUpdates(0, /Update failed/)
  publish('0.0.1', releaseContent)
  await checkForUpdates(0, /is up to date/)
  publish('99.0.0', 'corrupted')
  await checkForUpdates(0, /99.0.0 is available/)
  expect(feed.requests.map(request => request.headers['x-user-staging-id'])).toEqual(['none', 'none', 'none'])
  await checkForUpdates(1, /Update failed/)
  expect((await getMessageBoxes(desktop)).at(-1)?.detail).toContain('checksum mismatch')
  publish('99.0.0', releaseContent)
  await checkForUpdates(1, /will be installed when you quit/)
  await clickMenuItem(desktop, 'checkAtStartup')
  await quitCleanly(desktop)
  expect(await readFile(appImage, 'utf8')).toBe(releaseContent)

  publish('0.0.1', releaseContent)
  feed.requests.length = 0
  const restarted = await start()
  await expect.poll(() => feed.requests).toHaveLength(1)
  await clickMenuItem(restarted, 'checkAtStartup')
  await quitCleanly(restarted)
  await expect(readFile(join(home, 'config/gatehouse/check-for-updates'))).rejects.toThrow('ENOENT')
  await feed.close()
})
