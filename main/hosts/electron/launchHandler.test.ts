import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Clock, systemClock } from '#shared/async/index.ts'
import { LaunchHandler } from './launchHandler.ts'
import type { HostRequestInput } from './requests.ts'

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'gatehouse-launch-'))
  await writeFile(join(folder, 'config'), 'kind: Config\napiVersion: v1\n')
  await writeFile(join(folder, 'a.yaml'), 'kind: Pod\napiVersion: v1\n')
  await writeFile(join(folder, 'b.yaml'), 'kind: Node\napiVersion: v1\n')
  await mkdir(join(folder, 'snapshot'))
})
afterAll(() => rm(folder, { recursive: true }))

const launch = async (...openCalls: readonly { links?: readonly string[]; paths?: readonly string[] }[]) => {
  const requests: HostRequestInput[] = []
  const errors: string[] = []
  let pendingTimers = 0
  const after: Clock['after'] = (delayMs, run) => {
    pendingTimers++
    return systemClock.after(delayMs, () => {
      pendingTimers--
      run()
    })
  }
  const handler = new LaunchHandler({
    clock: { ...systemClock, after },
    onRequest: request => void requests.push(request),
    onError: reason => void errors.push(reason),
  })
  for (const { links = [], paths = [] } of openCalls) {
    handler.open({ links, paths: paths.map(path => join(folder, path)) })
  }
  // Wait for the batch to flush.
  await expect.poll(() => pendingTimers === 0 && requests.length + errors.length > 0).toBe(true)
  return { requests, errors }
}

it('batches files into one request per file type', async () => {
  const { requests, errors } = await launch(
    { paths: ['a.yaml'] },
    { paths: ['config'] },
    { paths: ['b.yaml', 'snapshot'] },
  )
  expect(errors).toEqual([])
  expect(requests).toEqual([
    { type: 'files', contentType: 'kubeconfig', paths: [join(folder, 'config')] },
    {
      type: 'files',
      contentType: 'objects',
      paths: ['a.yaml', 'b.yaml', 'snapshot'].map(name => join(folder, name)),
    },
  ])
})

it('deduplicates paths', async () => {
  const { requests } = await launch({ paths: ['a.yaml', 'a.yaml'] })
  expect(requests).toMatchObject([{ paths: [join(folder, 'a.yaml')] }])
})

it('reports a missing file and opens the rest', async () => {
  const { requests, errors } = await launch({ paths: ['missing.yaml', 'a.yaml'] })
  expect(requests).toHaveLength(1)
  expect(errors).toEqual([`Cannot open “${join(folder, 'missing.yaml')}”: file not found.`])
})

it.each([
  ['links', { links: Array.from({ length: 50 }, (_, index) => `gatehouse://evil/${index}`) }],
  ['files', { paths: Array.from({ length: 50 }, (_, index) => `missing-${index}`) }],
])('reports 50 invalid %s in one error', async (_name, targets) => {
  const { errors } = await launch(targets)
  expect(errors).toHaveLength(1)
  expect(errors[0]?.split('\n')).toHaveLength(6)
  expect(errors[0]).toContain('45 more files or links could not be opened.')
})

it('converts a valid link to a route and reports an invalid link', async () => {
  const { requests, errors } = await launch({
    links: ['gatehouse://c/prod', 'gatehouse://evil'],
  })
  expect(requests).toEqual([{ type: 'link', route: '#/c/prod' }])
  expect(errors).toEqual(['“gatehouse://evil” is not a valid Gatehouse link.'])
})
