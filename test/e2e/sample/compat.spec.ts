/** Opens the settings that test/compat/record.ts recorded from every release. */
import { cp, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { settingsFolder } from '#main/platform/settings/folder.ts'
import { connectClient } from '../../client/index.ts'
import { releases } from '../../compat/releases.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { startApp } from '../app.ts'
import { expect, test } from '../fixtures.ts'

async function createHome(recordedDir: string) {
  const home = test.info().outputPath('home')
  await cp(recordedDir, settingsFolder(isolatedEnv(home), process.platform), { recursive: true })
  return home
}

for (const release of releases) {
  const recordedDir = join(import.meta.dirname, '../../cases', release, 'settings')

  test(`restores the tabs of ${release}`, async ({ open, page }) => {
    await open({ dataFolder: await createHome(recordedDir) })
    await page
      .getByRole('navigation', { name: 'Contexts' })
      .getByRole('button', { name: /^Sample cluster/ })
      .click()
    for (const name of [/Policies/, /Deployments/, /web/])
      await expect(page.getByRole('navigation', { name: 'Tabs' }).getByRole('link', { name })).toBeVisible()
    await expect(page).toHaveURL(/deployments\/shop\/web\/yaml$/)
  })

  test(`reads the settings, port forward, drafts and history of ${release}`, async () => {
    const savedSettings = JSON.parse(await readFile(join(recordedDir, 'settings.json'), 'utf8'))
    const app = await startApp({ dataFolder: await createHome(recordedDir) })
    const client = await connectClient(app.url)
    const anyState = () => true
    try {
      expect(await client.open('settings.get', {}).until(anyState)).toMatchObject(savedSettings)
      expect(await client.open('forwards.list', {}).until(anyState)).toMatchObject({
        forwards: [{ ref: { name: 'web' }, phase: 'stopped', ports: [{ remote: 8080 }] }],
      })
      await client.call('contexts.open', { context: 'sample' })
      await client.open('resources.discovery', { context: 'sample' }).until(({ readAt }) => readAt > 0)
      for (const { id } of await client.open('writes.drafts', {}).until(drafts => drafts.length === 2))
        expect(await client.open('writes.draft', { id }).until(anyState)).toMatchObject({
          text: expect.stringMatching(/^# Unsent: Grüße\n.*kind: ConfigMap/s),
          choices: { name: 'replace', fieldValidation: 'Warn', namespace: 'shop' },
        })
      const { entries } = await client.call('writes.history', { search: '', context: '', from: 0, count: 10 })
      expect(entries.map(({ method, outcome }) => `${method} ${outcome}`)).toEqual([
        'DELETE done',
        'POST done',
        'PATCH done',
      ])
      expect(await client.call('writes.undo', { entries: [entries[0]?.id ?? ''] })).toMatchObject({
        isReadOnly: true,
        canSend: false,
        steps: [{ result: { data: { text: 'hello' } } }],
      })
      expect(await client.open('settings.storageWarnings', {}).until(anyState)).toEqual([])
    } finally {
      client.close()
      await app.stop()
    }
  })
}
