import { describe, expect, it } from 'vitest'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'
import {
  buildContextRows,
  getAuthLabel,
  getContextStatus,
  truncatePath,
  withRemovedOpenContexts,
} from './rows.ts'

const entry = (name: string, overrides: Partial<ContextEntry> = {}): ContextEntry => ({
  id: `/home/me/config#${name}`,
  name,
  label: name,
  source: '/home/me/config',
  origin: 'kubeconfig',
  cluster: name,
  server: `https://${name}.example.com`,
  user: 'me',
  signIn: { type: 'exec', command: 'aws' },
  namespace: '',
  isCurrent: false,
  isReadOnly: false,
  color: 0,
  mergeNotes: [],
  needsConsent: false,
  ...overrides,
})
const byName = { column: 'Name', descending: false }

describe('context rows', () => {
  it('keeps an open context that is no longer in its kubeconfig', () => {
    const gone = entry('gone')
    const session = (phase: SessionState['phase']): SessionState => ({
      context: gone.id,
      phase,
      since: 0,
      entryChange: { type: 'gone', entry: gone, since: 0 },
    })
    const names = (entries: readonly ContextEntry[], phase: SessionState['phase']) =>
      withRemovedOpenContexts(entries, [session(phase)]).map(({ name }) => name)
    expect(names([entry('other')], 'ready')).toEqual(['other', 'gone'])
    expect(names([entry('other')], 'closed')).toEqual(['other'])
    expect(names([entry('gone')], 'ready')).toEqual(['gone'])
    expect(getContextStatus(gone, session('ready'))?.text).toBe('open · removed from kubeconfig')
  })

  it('matches all filter terms across columns', () => {
    const rows = buildContextRows([entry('prod-1'), entry('dev-1')], [], 'AWS prod', byName).rows
    expect(rows.map(row => row?.name)).toEqual(['prod-1'])
  })

  it('sorts names in natural order', () => {
    const { rows } = buildContextRows([entry('prod-10'), entry('prod-9')], [], '', byName)
    expect(rows.map(row => row?.name)).toEqual(['prod-9', 'prod-10'])
  })

  it('lists the sample cluster last in both sort directions', () => {
    const entries = [entry('a-sample', { origin: 'sample' }), entry('prod'), entry('dev')]
    const names = (descending: boolean) =>
      buildContextRows(entries, [], '', { column: 'Name', descending }).rows.map(row => row?.name)
    expect(names(false)).toEqual(['dev', 'prod', 'a-sample'])
    expect(names(true)).toEqual(['prod', 'dev', 'a-sample'])
  })

  it('sorts by last opened time', () => {
    const entries = [entry('a'), entry('b', { lastOpened: 5 }), entry('c', { lastOpened: 9 })]
    const { rows } = buildContextRows(entries, [], '', { column: 'Last opened', descending: true })
    expect(rows.map(row => row?.name)).toEqual(['c', 'b', 'a'])
  })
})

it('filters by status label', () => {
  const entries = [
    entry('a', { isReadOnly: true }),
    entry('b', { isCurrent: true }),
    entry('c', { origin: 'snapshot' }),
  ]
  const search = (filter: string) => buildContextRows(entries, [], filter, byName).rows.map(row => row?.name)
  expect(search('read-only')).toEqual(['a', 'c'])
  expect(search('current')).toEqual(['b'])
  expect(search('snapshot')).toEqual(['c'])
})

it('filters 500 contexts from 20 files', () => {
  const entries = Array.from({ length: 500 }, (_, index) =>
    entry(`cluster-${index}`, { id: `/file-${index % 20}#cluster-${index}`, source: `/file-${index % 20}` }),
  )
  const sessions = entries.slice(0, 20).map(({ id }) => ({ context: id, phase: 'ready', since: 0 }) as const)
  const { matchCount } = buildContextRows(entries, sessions, 'cluster-1 file-1', byName)
  const expected = entries.filter(({ name, source }) => /-1/.test(name) && /file-1/.test(source))
  expect(matchCount).toBe(expected.length)
})

it('reports a changed or removed kubeconfig entry for an open context', () => {
  const session: SessionState = { context: '', phase: 'ready', since: 0 }
  const gone = { type: 'gone', entry: entry('x'), since: 1 } as const
  expect(getContextStatus(entry('x'), { ...session, entryChange: gone })?.text).toBe(
    'open · removed from kubeconfig',
  )
  expect(
    getContextStatus(entry('x'), {
      ...session,
      entryChange: { type: 'changed', parts: ['server'], since: 1 },
    })?.text,
  ).toBe('open · kubeconfig changed')
})

it('prefers the error of an invalid entry over the connection status', () => {
  const problem = { kind: 'badConfig', message: 'the cluster "x" is not in the file' } as const
  const session: SessionState = { context: '', phase: 'ready', since: 0 }
  expect(getContextStatus(entry('x', { problem }), session)?.text).toBe(problem.message)
  expect(getContextStatus(entry('x'), { ...session, serverVersion: 'v1.36.3' })?.text).toBe('open · v1.36.3')
})

it('labels an exec plugin with its command', () => {
  expect(getAuthLabel(entry('x'))).toBe('exec: aws')
})

it('truncates a long path from the start', () => {
  expect(truncatePath('/home/alice/projects/clusters/prod/teams/shop/config')).toBe(
    '…/prod/teams/shop/config',
  )
  expect(truncatePath('/home/me/config')).toBe('/home/me/config')
})
