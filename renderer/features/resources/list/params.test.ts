import { expect, test } from 'vitest'
import { defaultListQuery } from '#renderer/routing/listQuery.ts'
import { toViewParams } from './params.ts'

const resource = (group: string, name: string) => ({ group, version: 'v1', resource: name })

test.each([
  ['pods', resource('', 'pods'), 'Name'],
  ['events', resource('', 'events'), 'Last Seen'],
  ['events in events.k8s.io', resource('events.k8s.io', 'events'), 'Last Seen'],
  ['a custom resource named events', resource('example.com', 'events'), 'Name'],
])('uses the default sort for %s unless one is specified', (_label, listResource, column) => {
  expect(toViewParams('a', listResource, defaultListQuery).sort).toEqual({ column, descending: false })
  const sort = { column: 'Reason', descending: true }
  expect(toViewParams('a', listResource, { ...defaultListQuery, sort }).sort).toEqual(sort)
})
