import { expect, it, test } from 'vitest'
import { defaultSettings } from '#shared/ipc/index.ts'
import { exportedText, natures, parseImport } from './transferText.ts'

test('exports preferences but not local state', () => {
  const text = exportedText({ ...defaultSettings, theme: 'dark', consents: ['a'], lastOpened: { a: 1 } })
  expect(parseImport(text)).toMatchObject({ theme: 'dark', editor: defaultSettings.editor })
  expect(text).not.toMatch(/consents|lastOpened|tabs/)
})

it.each([
  ['', /Invalid JSON/],
  ['[]', /must be a JSON object/],
  ['null', /must be a JSON object/],
  ['{"consents": ["x"]}', /consents/],
])('rejects %j with a reason', (text, reason) => expect(parseImport(text)).toMatch(reason))

const given = { consents: ['shop'], prometheus: { shop: 'monitoring/http:prometheus:9090' } }

test('covers every consent setting', () => {
  const agreements = Object.entries(natures).filter(([, nature]) => nature === 'agreement')
  expect(agreements.map(([key]) => key)).toEqual(Object.keys(given))
})

it.each(Object.entries(given))('does not export or import the consent setting %s', (key, value) => {
  expect(exportedText({ ...defaultSettings, ...given })).not.toMatch(`"${key}"`)
  expect(parseImport(JSON.stringify({ [key]: value }))).toMatch(key)
})

it.each(['dock', 'forwards', 'snapshots', 'rail', 'usedNamespaces'] as const)(
  'does not export or import the local setting %s',
  key => {
    expect(exportedText(defaultSettings)).not.toMatch(`"${key}"`)
    expect(parseImport(JSON.stringify({ [key]: defaultSettings[key] }))).toMatch(key)
  },
)
