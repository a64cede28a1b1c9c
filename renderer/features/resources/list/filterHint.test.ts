import { expect, it } from 'vitest'
import type { Column } from '#shared/ipc/index.ts'
import { getFilterHint } from './filterHint.ts'

const columns: readonly Column[] = ['Name', 'Status', 'Restarts', 'Nominated Node'].map(name => ({
  name,
  description: '',
  type: 'string',
  priority: 0,
}))

it.each([
  '',
  'web',
  'status=Running',
  'STATUS!=Running|Failed',
  'nominatednode=a',
  'namespace=shop context=dev',
  'http://x',
  'a>b',
  '"status > x"',
])('%j needs no hint', filter => {
  expect(getFilterHint(filter, columns)).toBeNull()
})

it('reports an unknown column and lists the available ones', () => {
  expect(getFilterHint('web unknown=3', columns)).toBe(
    'No column is named “unknown”, so the filter searches for the text “unknown=3”. Columns: Name, Status, Restarts, nominatednode.',
  )
})

it.each([
  ['status==Running', 'The filter does not support “==”. Use status=Running.'],
  ['status!==Running', 'The filter does not support “!==”. Use status!=Running.'],
  ['restarts>3', 'The filter does not support “>”. Use = or !=, for example restarts=3.'],
  ['name=~web.*', 'The filter does not support “=~”. Use = or !=, for example name=web.*.'],
])('reports the unsupported operator in %s', (filter, hint) => {
  expect(getFilterHint(filter, columns)).toBe(hint)
})

it('gives no hint before the columns have loaded', () => {
  expect(getFilterHint('unknown=3', [])).toBeNull()
})
