import { describe, expect, test } from 'vitest'
import type { ReceivedItem } from '#main/cluster/watch/index.ts'
import type { Cell } from '#shared/ipc/index.ts'
import { CellReader, getCellText } from './cells.ts'

const now = Date.parse('2026-06-01T12:00:00Z')
const minutes = (count: number) => count * 60_000
const column = (name: string, type = 'string') => ({ name, type, description: '', priority: 0 })
const pods = { group: '', version: 'v1', resource: 'pods' }

function createItem(cells: readonly unknown[], created = 0): ReceivedItem {
  return {
    namespace: 'shop',
    name: 'web',
    uid: 'u',
    version: '1',
    created,
    deleting: false,
    cells,
    object: null,
  }
}

const readCells = (
  resource: typeof pods,
  names: readonly string[],
  cells: readonly unknown[],
  created = 0,
): readonly Cell[] =>
  new CellReader(
    resource,
    names.map(name => column(name)),
  ).read(createItem(cells, created), now, undefined)

describe('age conversion', () => {
  test('uses the exact creation time for Age', () => {
    expect(readCells(pods, ['Age'], ['5d3h'], now - 12_345)).toEqual([now - 12_345])
  })

  test('parses the printed age if the creation time is unknown', () => {
    expect(readCells(pods, ['Age'], ['5m'])).toEqual([now - minutes(5)])
  })

  test('extracts the age from a Restarts cell', () => {
    expect(readCells(pods, ['Restarts'], ['3 (5m ago)'])).toEqual([
      { prefix: '3 (', since: now - minutes(5), suffix: ' ago)' },
    ])
  })

  test.each([
    ['Age', '<unknown>'],
    ['Age', '<invalid>'],
    ['Status', '5m'],
    ['Node', 'ago'],
  ])('keeps the %s cell %j as text', (name, text) => {
    expect(readCells(pods, [name], [text])).toEqual([text])
  })

  test("converts an Event's Last Seen column", () => {
    const events = { group: '', version: 'v1', resource: 'events' }
    expect(readCells(events, ['Last Seen', 'Reason'], ['90s', '90s'])).toEqual([now - 90_000, '90s'])
  })

  test("converts a Job's Duration to a start time only while the Job is running", () => {
    const jobs = { group: 'batch', version: 'v1', resource: 'jobs' }
    expect(readCells(jobs, ['Status', 'Duration'], ['Running', '2m'])).toEqual([
      'Running',
      { prefix: '', since: now - minutes(2), suffix: '' },
    ])
    expect(readCells(jobs, ['Status', 'Duration'], ['Complete', '2m'])).toEqual(['Complete', '2m'])
  })

  test('converts date columns, except Created At', () => {
    const reader = new CellReader(pods, [column('Due', 'date'), column('Created At', 'date')])
    const cells = ['3h', '2026-06-01T11:00:00Z']
    expect(reader.read(createItem(cells), now, undefined)).toEqual([now - minutes(180), cells[1]])
    expect(reader.columns.map(({ type }) => type)).toEqual(['date', 'string'])
  })
})

test('reuses the previous cells if they display the same', () => {
  const reader = new CellReader(pods, [column('Restarts'), column('Status')])
  const first = reader.read(createItem(['3 (5m ago)', 'Running']), now, undefined)
  expect(reader.read(createItem(['3 (5m ago)', 'Running']), now + 900, first)).toBe(first)
  expect(reader.read(createItem(['4 (1s ago)', 'Running']), now + 900, first)).not.toBe(first)
})

test('serializes object and array cells as JSON', () => {
  expect(readCells(pods, ['A', 'B', 'C', 'D', 'E'], [{ x: 1 }, [1, 2], null, true])).toEqual([
    '{"x":1}',
    '[1,2]',
    null,
    true,
    null,
  ])
})

test.each([
  [{ prefix: '3 (', since: 0, suffix: ' ago)' }, '3'],
  [0, '0'],
  [7, '7'],
  [null, ''],
] as const)('converts the cell %j to the search text %j', (cell, text) => {
  expect(getCellText(cell)).toBe(text)
})
