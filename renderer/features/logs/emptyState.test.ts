import { expect, it } from 'vitest'
import { defaultLogDisplay, defaultLogFilter, defaultLogOptions } from '#renderer/routing/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import { type EmptyLogsInput, getEmptyState } from './emptyState.ts'
import type { LogStats } from './feed/LogFeed.ts'

const emptyStats: LogStats = {
  sources: [],
  problems: [],
  total: 0,
  bufferedCount: 0,
  droppedCount: 0,
  bytes: 0,
  linesPerSecond: 0,
  pausedLines: 0,
  jsonKeys: [],
  levelCounts: {},
  matchCount: null,
}
const source = (phase: LogSource['phase'], reason?: AppErrorBody): LogSource => ({
  id: 0,
  namespace: 'shop',
  pod: 'web-1',
  container: 'app',
  kind: 'container',
  phase,
  lineCount: 0,
  ...(reason === undefined ? {} : { reason }),
})
const createInput = (overrides: Partial<EmptyLogsInput>): EmptyLogsInput => ({
  params: {
    target: { type: 'selector', namespace: 'shop', labelSelector: 'app=web' },
    options: defaultLogOptions,
    filter: defaultLogFilter,
    looks: defaultLogDisplay, // The released name of the display options.
  },
  targetLabel: 'Deployment web',
  stats: emptyStats,
  error: null,
  isSnapshot: false,
  ...overrides,
})
const forbiddenError: AppErrorBody = { kind: 'denied', message: 'Cannot get pods/log in namespace shop.' }
const previousLogParams = { ...createInput({}).params, options: { ...defaultLogOptions, previous: true } }

it.each<[string, Partial<EmptyLogsInput>, string, RegExp]>([
  ['the logs are loading', { stats: null }, 'Loading logs', /Deployment web/],
  ['no Pod matches', {}, 'No containers yet', /when a Pod starts/],
  ['the snapshot has no matching Pod', { isSnapshot: true }, 'No containers yet', /snapshot has no Pods/],
  [
    'the snapshot contains no logs',
    // `NotInDump` is the released error reason for data that a snapshot lacks.
    { error: { kind: 'gone', reason: 'NotInDump', message: 'The snapshot has no log files.' } },
    'No logs in this snapshot',
    /no log files/,
  ],
  [
    'access is forbidden',
    { stats: { ...emptyStats, problems: [forbiddenError] } },
    'No permission to read logs',
    /pods\/log/,
  ],
  [
    'access to every container is forbidden',
    { stats: { ...emptyStats, sources: [source('failed', forbiddenError)] } },
    'No permission to read logs',
    /shop/,
  ],
  [
    'the target was deleted',
    { error: { kind: 'gone', message: 'The object was deleted.' } },
    'Not found: Deployment web',
    /was deleted/,
  ],
  [
    'no container has started',
    { stats: { ...emptyStats, sources: [source('waiting')] } },
    'Waiting to start',
    /No container has started/,
  ],
  [
    'the connection is lost',
    { stats: { ...emptyStats, sources: [source('retrying')] } },
    'Connection lost',
    /Reconnecting/,
  ],
  [
    'the containers exited without output',
    { stats: { ...emptyStats, sources: [source('ended')] } },
    'No logs',
    /exited/,
  ],
  [
    'running containers have no output yet',
    { stats: { ...emptyStats, sources: [source('live')] } },
    'No logs yet',
    /appear/,
  ],
  [
    'there is no previous container',
    {
      params: previousLogParams,
      stats: {
        ...emptyStats,
        sources: [source('failed', { kind: 'gone', message: 'The container has not restarted.' })],
      },
    },
    'No previous logs',
    /restarted/,
  ],
  [
    'no line matches the filter',
    { stats: { ...emptyStats, bufferedCount: 1234 } },
    'No matching lines',
    / 1,234 /,
  ],
])('explains the empty state when %s', (_case, overrides, title, detail) => {
  const state = getEmptyState(createInput(overrides))
  expect(state.title).toBe(title)
  expect(state.detail).toMatch(detail)
})
