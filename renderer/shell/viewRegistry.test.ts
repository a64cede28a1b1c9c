import { expect, it, vi } from 'vitest'
import { formatAddress, getTabIdentity, parseAddress, routes } from '#renderer/routing/index.ts'
import { getActionItems } from './actions.ts'
import { lazyView } from './lazyView.tsx'
import { getDefaultUrl, getNavViews, viewOf } from './viewRegistry.ts'
import './views.tsx'

it('has a view for every route except the redirect', () => {
  expect(Object.keys(routes).filter(view => viewOf({ view }) === undefined)).toEqual(['start'])
})

it('links every sidebar entry to its own view', () => {
  for (const view of getNavViews()) expect(parseAddress(getDefaultUrl(view, 'dev'))?.view).toBe(view.id)
})

it('derives the tab, sidebar entry and palette entry from one registration', () => {
  const link = '#/c/dev/map?namespace=shop'
  const address = parseAddress(link) ?? { view: 'contexts' }
  expect(address).toEqual({ view: 'map', context: 'dev', namespace: 'shop', group: '' })
  expect(formatAddress(address)).toBe(link)
  expect(getTabIdentity(address)).toBe('dev map')
  expect(viewOf(address)?.tabTitle?.(address, { kinds: [], drafts: [] })).toEqual({ detail: 'shop' })
  expect(getNavViews()).toContain(viewOf(address))
  expect(getActionItems('dev', () => undefined)).toContainEqual(
    expect.objectContaining({ group: 'Views', title: 'Map' }),
  )
})

it('does not load a lazy view before it is rendered', () => {
  const load = vi.fn(async () => () => null)
  lazyView(load)
  expect(load).not.toHaveBeenCalled()
})
