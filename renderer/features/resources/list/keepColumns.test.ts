import { expect, it, vi } from 'vitest'
import { keepColumns } from './useColumnChoice.ts'

const changeSettings = vi.hoisted(() => vi.fn(async () => null))
vi.mock('#renderer/platform/live/index.ts', () => ({
  changeSettings,
  currentSettings: () => ({ lists: {} }),
}))

it('builds on an earlier change that has not been saved yet', () => {
  keepColumns('pods', { widths: { Status: 300 } })
  keepColumns('pods', { hidden: ['Restarts'] })
  expect(changeSettings).toHaveBeenLastCalledWith({
    lists: { pods: { isWide: false, hidden: ['Restarts'], widths: { Status: 300 } } },
  })
})
