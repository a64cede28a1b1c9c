// Tests the real electron-updater against a local feed, with the mock simulating an AppImage.
import { createHash } from 'node:crypto'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import type { Desktop } from '../../electron/desktop.ts'
import { recorded, startOnStandIn } from '../../electron/standIn.ts'
import { json, TestServer } from '../../support/session/server.ts'
import { answerDialogs, choose, quitClean, saidBy, withKubeconfig } from './journeys.ts'

test.skip(process.platform !== 'linux', 'AppImages exist only on Linux')

const release = '#!/bin/sh\n# version 99\n'

async function installApp(): Promise<{ home: string; appImage: string; start(): Promise<Desktop> }> {
  const { home = '', env } = await withKubeconfig('idle', 'https://127.0.0.1:1')
  const appImage = join(home, 'gatehouse.AppImage')
  await writeFile(appImage, 'old version')
  await mkdir(join(home, 'resources'))
  const packaged = {
    ...env,
    STAND_IN_RESOURCES: join(home, 'resources'),
    APPIMAGE: appImage,
    SHELL: '/bin/sh',
  }
  return { home, appImage, start: () => startOnStandIn({ home, env: packaged }) }
}

test('a build without a feed offers the CLI but no update check', async () => {
  const { start, appImage } = await installApp()
  const desktop = await start()
  await answerDialogs(desktop, 0)
  await choose(desktop, 'setUpCli')
  await expect.poll(async () => (await recorded(desktop)).clipboard).toContain(`ln -s '${appImage}'`)
  const item = desktop.evaluate(
    ({ Menu }) => Menu.getApplicationMenu()?.getMenuItemById('checkForUpdates'),
    null,
  )
  expect(await item).toBeNull()
  await quitClean(desktop)
})

test('checks, downloads and installs only with consent', async () => {
  const feed = await new TestServer().listen()
  const publish = (version: string, content: string): void => {
    const files = [{ url: 'new.AppImage', sha512: createHash('sha512').update(release).digest('base64') }]
    feed.answer = ({ url }, response) =>
      url.startsWith('/latest') ? json(response, 200, { version, files }) : Boolean(response.end(content))
  }
  const { home, appImage, start } = await installApp()
  const config = { provider: 'generic', url: `http://127.0.0.1:${feed.port}`, updaterCacheDirName: 'updates' }
  await writeFile(join(home, 'resources/app-update.yml'), JSON.stringify(config))
  const desktop = await start()
  const check = async (button: number, message: RegExp): Promise<void> => {
    await answerDialogs(desktop, button)
    await choose(desktop, 'checkForUpdates')
    await expect.poll(async () => (await saidBy(desktop)).at(-1)?.message).toMatch(message)
  }
  await expect(desktop.page.getByRole('row', { name: /idle/ })).toBeVisible()
  expect(feed.connections).toBe(0)

  await check(0, /Update failed/)
  publish('0.0.1', release)
  await check(0, /is up to date/)
  publish('99.0.0', 'corrupted')
  await check(0, /99.0.0 is available/)
  expect(feed.seen.map(request => request.headers['x-user-staging-id'])).toEqual(['none', 'none', 'none'])
  await check(1, /Update failed/)
  expect((await saidBy(desktop)).at(-1)?.detail).toContain('checksum mismatch')
  publish('99.0.0', release)
  await check(1, /will be installed when you quit/)
  await choose(desktop, 'checkAtStartup')
  await quitClean(desktop)
  expect(await readFile(appImage, 'utf8')).toBe(release)

  publish('0.0.1', release)
  feed.seen.length = 0
  const restarted = await start()
  await expect.poll(() => feed.seen).toHaveLength(1)
  await choose(restarted, 'checkAtStartup')
  await quitClean(restarted)
  await expect(readFile(join(home, 'config/gatehouse/check-for-updates'))).rejects.toThrow('ENOENT')
  await feed.close()
})
