import { expect, it } from 'vitest'
import { listKind } from './listing.ts'
import type { Setup } from './targets.ts'

it('counts objects beyond the limit when the server omits remainingItemCount', async () => {
  const all = Array.from({ length: 1700 }, (_, index) => ({ metadata: { name: `p${index}` } }))
  const request = async ({ query }: { query: { limit: number; continue?: string } }) => {
    const from = Number(query.continue ?? 0)
    const to = from + query.limit
    return Response.json({
      items: all.slice(from, to),
      metadata: { continue: to < all.length ? String(to) : '' },
    })
  }
  const setup = {
    api: { session: { request } },
    info: { group: '', version: 'v1', resource: 'pods' },
  } as unknown as Setup
  const { found, total } = await listKind(setup, setup.info, { labelSelector: 'a', most: 1000 })
  expect([found.length, total]).toEqual([1000, 1700])
})
