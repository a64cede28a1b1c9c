/** The settings folder of the first release (00fd7aa), recorded by test/compat/record.ts. */
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { settingsFolder } from '../../../main/settings/index.ts'
import released from '../../cases/release-1/settings/settings.json' with { type: 'json' }
import { connectClient } from '../../client/index.ts'
import { isolatedEnv } from '../../support/cli.ts'
import { startApp } from '../app.ts'
import { expect, test } from '../fixtures.ts'

async function releasedHome() {
  const home = test.info().outputPath('home')
  const recorded = join(import.meta.dirname, '../../cases/release-1/settings')
  await cp(recorded, settingsFolder(isolatedEnv(home), process.platform), { recursive: true })
  return home
}

test('restores the tabs of the first release', async ({ open, page }) => {
  await open({ dataFolder: await releasedHome() })
  for (const name of [/Policies/, /Deployments/, /web/])
    await expect(page.getByRole('navigation', { name: 'Tabs' }).getByRole('link', { name })).toBeVisible()
  await expect(page).toHaveURL(/deployments\/shop\/web\/yaml$/)
})

test('reads the settings, port forward, drafts and journal of the first release', async () => {
  const app = await startApp({ dataFolder: await releasedHome() })
  const client = await connectClient(app.address)
  const first = () => true
  try {
    expect(await client.open('settings.get', {}).until(first)).toMatchObject(released)
    expect(await client.open('forwards.list', {}).until(first)).toMatchObject({
      forwards: [{ ref: { name: 'web' }, phase: 'stopped', ports: [{ remote: 8080 }] }],
    })
    await client.call('contexts.open', { context: 'sample' })
    await client.open('resources.discovery', { context: 'sample' }).until(({ readAt }) => readAt > 0)
    for (const { id } of await client.open('writes.drafts', {}).until(drafts => drafts.length === 2))
      expect(await client.open('writes.draft', { id }).until(first)).toMatchObject({
        text: expect.stringMatching(/^# Unsent: Grüße\n.*kind: ConfigMap/s),
        choices: { name: 'replace', fieldValidation: 'Warn', namespace: 'shop' },
      })
    const { entries } = await client.call('writes.journal', { search: '', context: '', from: 0, count: 10 })
    expect(entries.map(({ method, outcome }) => `${method} ${outcome}`)).toEqual([
      'DELETE done',
      'POST done',
      'PATCH done',
    ])
    expect(await client.call('writes.undo', { entries: [entries[0]?.id ?? ''] })).toMatchObject({
      isProtected: true,
      canSend: false,
      steps: [{ result: { data: { text: 'hello' } } }],
    })
  } finally {
    client.close()
    await app.stop()
  }
})
