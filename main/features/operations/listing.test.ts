import { expect, it } from 'vitest'
import { listKind } from './listing.ts'
import type { OperationContext } from './targets.ts'

it('counts objects beyond the limit when the server omits remainingItemCount', async () => {
  const pods = Array.from({ length: 1700 }, (_, index) => ({ metadata: { name: `p${index}` } }))
  const request = async ({ query }: { query: { limit: number; continue?: string } }) => {
    const from = Number(query.continue ?? 0)
    const to = from + query.limit
    return Response.json({
      items: pods.slice(from, to),
      metadata: { continue: to < pods.length ? String(to) : '' },
    })
  }
  const ctx = {
    api: { session: { request } },
    info: { group: '', version: 'v1', resource: 'pods' },
  } as unknown as OperationContext
  const { items, total } = await listKind(ctx, ctx.info, { labelSelector: 'a', limit: 1000 })
  expect([items.length, total]).toEqual([1000, 1700])
})
