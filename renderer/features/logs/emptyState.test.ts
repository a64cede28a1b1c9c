import { expect, it } from 'vitest'
import { plainLogFilter, plainLogLooks, plainLogOptions } from '#renderer/routing/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { LogSource } from '#shared/ipc/index.ts'
import { type EmptyLogs, emptyState } from './emptyState.ts'
import type { LogFacts } from './feed/LogFeed.ts'

const facts: LogFacts = {
  sources: [],
  problems: [],
  total: 0,
  held: 0,
  dropped: 0,
  bytes: 0,
  rate: 0,
  behind: 0,
  keys: [],
  levels: {},
  hits: null,
}
const source = (phase: LogSource['phase'], reason?: AppErrorBody): LogSource => ({
  id: 0,
  namespace: 'shop',
  pod: 'web-1',
  container: 'app',
  kind: 'container',
  phase,
  lines: 0,
  ...(reason === undefined ? {} : { reason }),
})
const logs = (change: Partial<EmptyLogs>): EmptyLogs => ({
  place: {
    target: { type: 'selector', namespace: 'shop', labelSelector: 'app=web' },
    options: plainLogOptions,
    filter: plainLogFilter,
    looks: plainLogLooks,
  },
  words: 'Deployment web',
  facts,
  error: null,
  isDump: false,
  ...change,
})
const denied: AppErrorBody = { kind: 'denied', message: 'You may not get pods/log in namespace shop.' }
const previous = { ...logs({}).place, options: { ...plainLogOptions, previous: true } }

it.each<[string, Partial<EmptyLogs>, string, RegExp]>([
  ['the logs are loading', { facts: null }, 'Loading logs', /Deployment web/],
  ['no Pod matches', {}, 'No containers yet', /when a Pod starts/],
  ['the snapshot has no matching Pod', { isDump: true }, 'No containers yet', /snapshot has no Pods/],
  [
    'the snapshot contains no logs',
    { error: { kind: 'gone', reason: 'NotInDump', message: 'It holds none.' } },
    'No logs in this snapshot',
    /none/,
  ],
  [
    'access is forbidden',
    { facts: { ...facts, problems: [denied] } },
    'No permission to read logs',
    /pods\/log/,
  ],
  [
    'access to every container is forbidden',
    { facts: { ...facts, sources: [source('failed', denied)] } },
    'No permission to read logs',
    /shop/,
  ],
  [
    'the target was deleted',
    { error: { kind: 'gone', message: 'Gone.' } },
    'Not found: Deployment web',
    /Gone/,
  ],
  [
    'no container has started',
    { facts: { ...facts, sources: [source('waiting')] } },
    'Waiting to start',
    /not|No/,
  ],
  ['the connection is lost', { facts: { ...facts, sources: [source('retrying')] } }, 'Connection lost', /./],
  [
    'the containers exited without output',
    { facts: { ...facts, sources: [source('ended')] } },
    'No logs',
    /exited/,
  ],
  [
    'running containers have no output yet',
    { facts: { ...facts, sources: [source('live')] } },
    'No logs yet',
    /appear/,
  ],
  [
    'there is no previous container',
    {
      place: previous,
      facts: { ...facts, sources: [source('failed', { kind: 'gone', message: 'It was not restarted.' })] },
    },
    'No previous logs',
    /restarted/,
  ],
  ['no line matches the filter', { facts: { ...facts, held: 1234 } }, 'No matching lines', / 1,234 /],
])('explains the empty state when %s', (_case, change, title, detail) => {
  const state = emptyState(logs(change))
  expect(state.title).toBe(title)
  expect(state.detail).toMatch(detail)
})
