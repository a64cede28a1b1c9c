import { expect, it } from 'vitest'
import type { OpenContexts } from '#main/cluster/api/index.ts'
import { KindComparisonRun } from './kind.ts'

it('stops listing once the size limit is exceeded', async () => {
  const data = 'x'.repeat(1_000_000)
  let pageCount = 0
  const list = async () => ({
    items: [{ metadata: { name: `o${pageCount++}` }, data }],
    continue: pageCount < 300 ? String(pageCount) : '',
  })
  const contexts = { get: () => ({ list, find: () => null }) } as unknown as OpenContexts
  const resource = { group: '', version: 'v1', resource: 'configmaps' }
  const ignore = { serverFields: true, defaults: true, paths: [] }
  const comparison = new KindComparisonRun(
    contexts,
    { before: 'a', after: 'b', resource, namespaces: [], ignore },
    () => undefined,
  )
  await comparison.start()
  expect(comparison.nextValue()).toMatchObject({ phase: 'failed', error: { reason: 'TooMany' } })
  // Each page is 1 MB, so listing must stop well before the last of the 300 pages.
  expect(pageCount).toBeLessThan(140)
})
