import { expect, it } from 'vitest'
import type { ClusterProblem, ClusterProblems } from '#shared/ipc/index.ts'
import { countProblems, describeCount } from './countText.ts'

const clean: ClusterProblems = {
  problems: [],
  total: 0,
  riskCount: 0,
  isPaused: false,
  complete: true,
  staleSince: null,
  unreadable: [],
}
const failing = { problems: [{ state: 'degraded' } as ClusterProblem], total: 3 }
const unreadable = [{ kind: 'Pod', error: { kind: 'denied', message: 'Forbidden' } }] as const

it.each<[string, Partial<ClusterProblems> | null, string, string | undefined]>([
  ['no report', null, 'Checking…', undefined],
  ['a loading report', { complete: false }, 'Checking…', undefined],
  ['a clean report', {}, '0', 'good'],
  ['an unreadable kind', { unreadable }, 'Unknown', 'unknown'],
  ['a stale report', { staleSince: 1 }, 'Unknown', 'unknown'],
  ['a paused report', { isPaused: true }, 'Unknown', 'unknown'],
  ['problems', failing, '3', 'bad'],
  ['problems while loading', { ...failing, complete: false }, 'At least 3', 'bad'],
  ['problems and an unreadable kind', { ...failing, unreadable }, 'At least 3', 'bad'],
])('describes %s', (_, report, text, tone) => {
  expect(describeCount(countProblems(report && { ...clean, ...report }))).toMatchObject({ text, tone })
})
