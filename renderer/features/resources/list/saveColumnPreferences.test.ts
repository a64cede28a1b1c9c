import { expect, it, vi } from 'vitest'
import { saveColumnPreferences } from './useColumnPreferences.ts'

const changeSettings = vi.hoisted(() => vi.fn(async () => null))
vi.mock('#renderer/platform/live/index.ts', () => ({
  changeSettings,
  currentSettings: () => ({ lists: {} }),
}))

it('builds on an earlier change that has not been saved yet', () => {
  saveColumnPreferences('pods', { widths: { Status: 300 } })
  saveColumnPreferences('pods', { hidden: ['Restarts'] })
  expect(changeSettings).toHaveBeenLastCalledWith({
    lists: { pods: { isWide: false, hidden: ['Restarts'], widths: { Status: 300 } } },
  })
})
