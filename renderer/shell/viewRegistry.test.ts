import { MapIcon } from 'lucide-react'
import { expect, it, vi } from 'vitest'
import {
  addressOf,
  contextRoute,
  formatAddress,
  getTabIdentity,
  parseAddress,
  routes,
} from '#renderer/routing/index.ts'
import { actionItems } from './actions.ts'
import { lazyView } from './lazyView.tsx'
import { defaultAddress, navViews, registerView, viewOf } from './viewRegistry.ts'
import './views.tsx'

it('has a view for every route except the redirect', () => {
  expect(Object.keys(routes).filter(view => viewOf({ view }) === undefined)).toEqual(['start'])
})

it('links every sidebar entry to its own view', () => {
  for (const view of navViews()) expect(parseAddress(defaultAddress(view, 'dev'))?.view).toBe(view.route.view)
})

it('derives the route, tab, sidebar entry and palette entry from one registration', () => {
  const link = addressOf.view('dev', 'example', { focus: 'shop' })
  expect(parseAddress(link)).toBeNull()
  const load = vi.fn(async () => () => null)
  registerView(
    contextRoute('example', {
      parse: query => ({ focus: query.get('focus') ?? '' }),
      format: ({ focus }) => `?${new URLSearchParams({ focus })}`,
    }),
    {
      title: 'Example',
      nav: { group: 'top', title: 'Example', icon: MapIcon },
      tabTitle: ({ focus }) => ({ detail: focus }),
      component: lazyView(load),
    },
  )
  const address = parseAddress(link) ?? { view: 'contexts' }
  expect(address).toEqual({ view: 'example', context: 'dev', focus: 'shop' })
  expect(formatAddress(address)).toBe('#/c/dev/example?focus=shop')
  expect(getTabIdentity(address)).toBe('dev example')
  expect(viewOf(address)?.tabTitle?.(address, { kinds: [], drafts: [] })).toEqual({ detail: 'shop' })
  expect(navViews()).toContain(viewOf(address))
  expect(actionItems('dev', () => undefined)).toContainEqual(
    expect.objectContaining({ group: 'Views', title: 'Example' }),
  )
  expect(load).not.toHaveBeenCalled()
})
