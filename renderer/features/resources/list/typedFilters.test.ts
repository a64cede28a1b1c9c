import { expect, it } from 'vitest'
import { rememberUserFilters, withoutLinkedFilters } from './typedFilters.ts'

const list = '#/c/dev/l/apps/v1/deployments?ns=shop'

it('removes filters that came from a link and keeps typed ones', () => {
  const linked = `${list}&q=is%3Adegraded&label=app&row=3`
  rememberUserFilters(linked, { isWide: false })
  expect(withoutLinkedFilters(linked)).toBe(list)
  rememberUserFilters(`${list}&q=web`, { filter: 'web' })
  expect(withoutLinkedFilters(`${list}&q=web`)).toBe(`${list}&q=web`)
  expect(withoutLinkedFilters(linked)).toBe(list)
  expect(withoutLinkedFilters(`${list}&row=3`)).toBe(`${list}&row=3`)
})
