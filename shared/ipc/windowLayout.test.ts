import { expect, it } from 'vitest'
import { defaultSettings } from './defaultSettings.ts'
import { createLayoutPatch, layoutOf } from './windowLayout.ts'

const tabsWith = (route: string) => ({ prod: { addresses: [route], active: 0 } })
const dock = { isOpen: true, height: 300, logs: [] }

it('applies a legacy single-window layout only to window 0', () => {
  const oldSettings = { ...defaultSettings, tabs: tabsWith('#/c/prod/policies'), dock }
  expect(layoutOf(oldSettings, 0)).toEqual({ tabs: oldSettings.tabs, dock })
  expect(layoutOf(oldSettings, 1)).toEqual({ tabs: {}, dock: defaultSettings.dock })
})

it('stores tabs separately for windows that show the same context', () => {
  let settings = defaultSettings
  for (const windowIndex of [2, 0, 1])
    settings = {
      ...settings,
      ...createLayoutPatch(settings, windowIndex, { tabs: tabsWith(`#${windowIndex}`) }),
    }
  settings = { ...settings, ...createLayoutPatch(settings, 1, { dock }) }
  expect([0, 1, 2].map(windowIndex => layoutOf(settings, windowIndex))).toEqual([
    { tabs: tabsWith('#0'), dock: defaultSettings.dock },
    { tabs: tabsWith('#1'), dock },
    { tabs: tabsWith('#2'), dock: defaultSettings.dock },
  ])
})
