import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Clock, systemClock } from '#shared/async/index.ts'
import { Handover } from './handover.ts'
import type { NewRequest } from './requests.ts'

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'handover-'))
  await writeFile(join(folder, 'config'), 'kind: Config\napiVersion: v1\n')
  await writeFile(join(folder, 'a.yaml'), 'kind: Pod\napiVersion: v1\n')
  await writeFile(join(folder, 'b.yaml'), 'kind: Node\napiVersion: v1\n')
  await mkdir(join(folder, 'dump'))
})
afterAll(() => rm(folder, { recursive: true }))

const take = async (...steps: readonly { links?: readonly string[]; paths?: readonly string[] }[]) => {
  const asked: NewRequest[] = []
  const refused: string[] = []
  let gathering = 0
  const after: Clock['after'] = (milliseconds, run) => {
    gathering++
    return systemClock.after(milliseconds, () => {
      gathering--
      run()
    })
  }
  const handover = new Handover({
    clock: { ...systemClock, after },
    ask: request => void asked.push(request),
    refuse: reason => void refused.push(reason),
  })
  for (const { links = [], paths = [] } of steps) {
    handover.take({ links, paths: paths.map(path => join(folder, path)) })
  }
  // Wait for the batch to flush.
  await expect.poll(() => gathering === 0 && asked.length + refused.length > 0).toBe(true)
  return { asked, refused }
}

it('batches files into one request per file type', async () => {
  const { asked, refused } = await take(
    { paths: ['a.yaml'] },
    { paths: ['config'] },
    { paths: ['b.yaml', 'dump'] },
  )
  expect(refused).toEqual([])
  expect(asked).toEqual([
    { type: 'files', as: 'kubeconfig', paths: [join(folder, 'config')] },
    { type: 'files', as: 'objects', paths: ['a.yaml', 'b.yaml', 'dump'].map(name => join(folder, name)) },
  ])
})

it('deduplicates paths', async () => {
  const { asked } = await take({ paths: ['a.yaml', 'a.yaml'] })
  expect(asked).toMatchObject([{ paths: [join(folder, 'a.yaml')] }])
})

it('reports a missing file and opens the rest', async () => {
  const { asked, refused } = await take({ paths: ['none.yaml', 'a.yaml'] })
  expect(asked).toHaveLength(1)
  expect(refused).toEqual([`Cannot open “${join(folder, 'none.yaml')}”: file not found.`])
})

it.each([
  ['links', { links: Array.from({ length: 50 }, (_, index) => `gatehouse://evil/${index}`) }],
  ['files', { paths: Array.from({ length: 50 }, (_, index) => `none-${index}`) }],
])('reports 50 invalid %s in one error', async (_what, handed) => {
  const { refused } = await take(handed)
  expect(refused).toHaveLength(1)
  expect(refused[0]?.split('\n')).toHaveLength(6)
  expect(refused[0]).toContain('45 more files or links could not be opened.')
})

it('converts a valid link to a route and reports an invalid link', async () => {
  const { asked, refused } = await take({ links: ['gatehouse://c/prod', 'gatehouse://evil'] })
  expect(asked).toEqual([{ type: 'link', address: '#/c/prod' }])
  expect(refused).toEqual(['“gatehouse://evil” is not a valid Gatehouse link.'])
})
