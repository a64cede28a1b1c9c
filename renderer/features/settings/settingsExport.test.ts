import { expect, it, test } from 'vitest'
import { defaultSettings } from '#shared/ipc/index.ts'
import { exportSettings, parseImport, settingCategories } from './settingsExport.ts'

test('exports preferences but not local state', () => {
  const text = exportSettings({ ...defaultSettings, theme: 'dark', consents: ['a'], lastOpened: { a: 1 } })
  expect(parseImport(text)).toMatchObject({ theme: 'dark', editor: defaultSettings.editor })
  expect(text).not.toMatch(/consents|lastOpened|tabs/)
})

it.each([
  ['', /Invalid JSON/],
  ['[]', /must be a JSON object/],
  ['null', /must be a JSON object/],
  ['{"consents": ["x"]}', /consents/],
])('rejects %j with a reason', (text, reason) => expect(parseImport(text)).toMatch(reason))

const consentSettings = { consents: ['shop'], prometheus: { shop: 'monitoring/http:prometheus:9090' } }

test('the consentSettings fixture lists every consent setting', () => {
  const consentEntries = Object.entries(settingCategories).filter(([, category]) => category === 'consent')
  expect(consentEntries.map(([key]) => key)).toEqual(Object.keys(consentSettings))
})

it.each(Object.entries(consentSettings))('does not export or import the consent setting %s', (key, value) => {
  expect(exportSettings({ ...defaultSettings, ...consentSettings })).not.toMatch(`"${key}"`)
  expect(parseImport(JSON.stringify({ [key]: value }))).toMatch(key)
})

it.each(['dock', 'forwards', 'snapshots', 'rail', 'usedNamespaces'] as const)(
  'does not export or import the local setting %s',
  key => {
    expect(exportSettings(defaultSettings)).not.toMatch(`"${key}"`)
    expect(parseImport(JSON.stringify({ [key]: defaultSettings[key] }))).toMatch(key)
  },
)
