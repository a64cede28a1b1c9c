import { expect, it } from 'vitest'
import type { ClusterSession } from '#main/cluster/session/index.ts'
import { listObjects } from './client.ts'
import { listObjectPages } from './pages.ts'

const page = (name: string, next: string) => ({
  items: [{ metadata: { name } }],
  metadata: { continue: next },
})

async function listNames(responses: Record<string, unknown>) {
  const request = async ({ query }: { query: { continue?: string } }) => {
    const response = responses[query.continue ?? 'first']
    if (response instanceof Error) throw response
    return Response.json(response)
  }
  const session = { request } as unknown as ClusterSession
  const names: string[] = []
  for await (const { items } of listObjectPages(
    { list: (resource, options = {}) => listObjects(session, resource, options) },
    { group: '', version: 'v1', resource: 'pods' },
    {},
  ))
    names.push(...items.map(item => item.metadata.name))
  return names
}

it('continues past an empty page', async () => {
  const empty = { kind: 'PodList', items: null, metadata: { continue: 'c' } }
  expect(await listNames({ first: page('a', 'b'), b: empty, c: page('c', '') })).toEqual(['a', 'c'])
})

it.each([
  ['fails', new Error('expired'), 'expired'],
  ['is not a list', { kind: 'Status' }, 'not a valid list'],
  ['repeats its token', page('c', 'c'), 'repeats a continue token'],
  ['repeats an earlier token', page('c', 'b'), 'repeats a continue token'],
])('throws if a later page %s', async (_, last, message) => {
  await expect(listNames({ first: page('a', 'b'), b: page('b', 'c'), c: last })).rejects.toThrow(message)
})
