import { expect, it } from 'vitest'
import { z } from 'zod'
import { settingsSchema } from '#shared/ipc/settings.ts'
import { selectBundleSettings } from './bundleSettings.ts'

it('includes no setting that can contain free text', () => {
  const textKeys = Object.entries(settingsSchema.shape)
    .filter(([, schema]) => /"type":"string"(?!,"enum")/.test(JSON.stringify(z.toJSONSchema(schema))))
    .map(([key]) => key)
  expect(textKeys).toEqual(expect.arrayContaining(['tabs', 'clusterGroups', 'forwards']))
  const settings = Object.fromEntries([...textKeys, 'unknownKey'].map(key => [key, { acme: 'acme' }]))
  const selected = selectBundleSettings({ ...settings, theme: 'dark' })
  expect(JSON.stringify(selected)).not.toContain('acme')
  expect(selected).toMatchObject({ theme: 'dark', counts: { clusterGroups: 1 } })
})
