import { expect, test } from 'vitest'
import { type ContextEntry, defaultSettings } from '#shared/ipc/index.ts'
import { applyContextSettings } from './list.ts'

const entry = (id: string, name: string): ContextEntry => ({
  id,
  name,
  label: name,
  source: id,
  origin: 'kubeconfig',
  cluster: '',
  server: '',
  user: '',
  signIn: { type: 'none' },
  namespace: '',
  isCurrent: false,
  isReadOnly: false,
  color: 0,
  mergeNotes: [],
  needsConsent: false,
})
const getColors = (entries: readonly ContextEntry[], settings = defaultSettings) =>
  new Map(applyContextSettings(entries, settings).map(({ id, color }) => [id, color]))

test('gives same-named contexts distinct colors regardless of order', () => {
  const sameNamed = Array.from({ length: 12 }, (_, index) => entry(`file-${index}`, 'team'))
  const colors = getColors(sameNamed)
  expect(new Set(colors.values()).size).toBe(12)
  expect([...colors.values()].every(color => color >= 0 && color < 12)).toBe(true)
  expect(getColors(sameNamed.toReversed())).toEqual(colors)
})

test('keeps user-chosen colors and derives the default color from the name', () => {
  const defaultColor = getColors([entry('a', 'team')]).get('a')
  expect(getColors([entry('a', 'team'), entry('b', 'other')]).get('a')).toBe(defaultColor)
  // `colours` is the key's spelling in the settings file.
  const settings = { ...defaultSettings, colours: { b: 3 } }
  expect(getColors([entry('a', 'team'), entry('b', 'team')], settings)).toEqual(
    new Map([
      ['a', defaultColor],
      ['b', 3],
    ]),
  )
})
