import { expect, it } from 'vitest'
import { type DockItem, dockKey, getActiveKeyAfterClose, withItem, withTerminals } from './dockItems.ts'

const logs: DockItem = {
  kind: 'logs',
  context: 'c',
  target: { type: 'selector', namespace: 'shop', labelSelector: 'app=web' },
  title: 'web',
}
const forwards: DockItem = { kind: 'forwards' }
const terminal = (id: string): DockItem => ({ kind: 'terminal', terminal: id })

it('reuses the tab when the same item is opened again', () => {
  const items = withItem(withItem(withItem([], logs), forwards), { ...logs, title: 'renamed' })
  expect(items).toEqual([{ ...logs, title: 'renamed' }, forwards])
  expect(withItem(items, { ...logs, context: 'd' })).toHaveLength(3)
})

it('syncs terminal tabs without reordering the others', () => {
  const items = withTerminals([terminal('a'), logs, terminal('b')], ['b', 'c'])
  expect(items).toEqual([logs, terminal('b'), terminal('c')])
  expect(withTerminals(items, ['b', 'c'])).toBe(items)
})

it('activates a neighbor only when the active tab closes', () => {
  const items = [logs, forwards, terminal('a')]
  const [first, second, third] = items.map(dockKey) as [string, string, string]
  expect(getActiveKeyAfterClose(items, second, second)).toBe(third)
  expect(getActiveKeyAfterClose(items, third, third)).toBe(second)
  expect(getActiveKeyAfterClose(items, first, third)).toBe(third)
  expect(getActiveKeyAfterClose([logs], first, first)).toBe('')
})
