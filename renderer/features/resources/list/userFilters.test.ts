import { expect, it } from 'vitest'
import { rememberUserFilters, withoutLinkedFilters } from './userFilters.ts'

const listUrl = '#/c/dev/l/apps/v1/deployments?ns=shop'

it('removes filters that came from a link and keeps typed ones', () => {
  const linkedUrl = `${listUrl}&q=is%3Adegraded&label=app&row=3`
  rememberUserFilters(linkedUrl, { isWide: false })
  expect(withoutLinkedFilters(linkedUrl)).toBe(listUrl)
  rememberUserFilters(`${listUrl}&q=web`, { filter: 'web' })
  expect(withoutLinkedFilters(`${listUrl}&q=web`)).toBe(`${listUrl}&q=web`)
  expect(withoutLinkedFilters(linkedUrl)).toBe(listUrl)
  expect(withoutLinkedFilters(`${listUrl}&row=3`)).toBe(`${listUrl}&row=3`)
})
