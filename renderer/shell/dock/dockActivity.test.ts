import { expect, it } from 'vitest'
import type { Forward, Terminal, Transfer } from '#shared/ipc/index.ts'
import { type DockStreams, findTabsWithActivity } from './dockActivity.ts'

const terminal = (id: string, phase: Terminal['phase']) => ({ id, phase }) as Terminal
const forward = (id: string, phase: Forward['phase']) => ({ id, phase }) as Forward
const transfer = (id: string, phase: Transfer['phase']) => ({ id, phase }) as Transfer
const empty: DockStreams = { terminals: [], forwards: [], transfers: [] }

it('ignores the initial state', () => {
  const current: DockStreams = {
    terminals: [terminal('a', 'ended')],
    forwards: [forward('b', 'failed')],
    transfers: [transfer('c', 'done')],
  }
  expect(findTabsWithActivity({ terminals: null, forwards: null, transfers: null }, current)).toEqual([])
  expect(findTabsWithActivity(current, current)).toEqual([])
})

it('reports the tabs whose work ended or failed', () => {
  const previous = { ...empty, terminals: [terminal('a', 'open'), terminal('b', 'open')] }
  const current = { ...empty, terminals: [terminal('a', 'lost'), terminal('b', 'open')] }
  expect(findTabsWithActivity(previous, current)).toEqual(['terminal a'])
  expect(findTabsWithActivity(empty, { ...empty, forwards: [forward('x', 'failed')] })).toEqual(['forwards'])
  expect(findTabsWithActivity(empty, { ...empty, forwards: [forward('x', 'open')] })).toEqual([])
  const withFailedTransfer = { ...empty, transfers: [transfer('x', 'failed'), transfer('y', 'running')] }
  expect(
    findTabsWithActivity({ ...empty, transfers: [transfer('x', 'running')] }, withFailedTransfer),
  ).toEqual(['transfers'])
})
