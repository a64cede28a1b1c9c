import { expect, test } from 'vitest'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { YamlCopyProgress } from '#shared/ipc/index.ts'
import type { KubeObject, ObjectRef } from '#shared/kube/index.ts'
import { copyYaml, type YamlOptions } from './yaml.ts'

const pods = { group: '', version: 'v1', resource: 'pods' }
const podRef = (name: string): ObjectRef => ({ resource: pods, namespace: 'shop', name })

function createOptions(
  getObject: (context: string, name: string) => Promise<KubeObject>,
  overrides: Partial<YamlOptions> = {},
): YamlOptions {
  const getClient = (context: string) =>
    ({ get: ({ name }: ObjectRef) => getObject(context, name) }) as unknown as ApiClient
  return {
    contexts: { get: getClient },
    contextName: name => name,
    ...overrides,
  }
}

const createPod = (name: string, overrides: object = {}): KubeObject =>
  ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, managedFields: [{ manager: 'x' }] },
    ...overrides,
  }) as never

async function collectUpdates(objects: readonly (readonly [string, string])[], options: YamlOptions) {
  const updates: YamlCopyProgress[] = []
  const params = { objects: objects.map(([context, name]) => ({ context, ref: podRef(name) })) }
  await new Promise<void>(resolve => {
    const stream = copyYaml(params, options, () => {
      const update = stream.nextValue()
      if (update === undefined) return
      updates.push(update)
      if (update.text !== null) resolve()
    })
  })
  return updates
}

test('keeps the requested order and omits managedFields', async () => {
  const options = createOptions(async (_context, name) => {
    if (name === 'a') await new Promise(resolve => setTimeout(resolve, 20))
    return createPod(name)
  })
  const lastUpdate = (
    await collectUpdates(
      [
        ['dev', 'a'],
        ['dev', 'b'],
      ],
      options,
    )
  ).at(-1)
  expect(lastUpdate?.text).toBe(
    'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n---\napiVersion: v1\nkind: Pod\nmetadata:\n  name: b\n',
  )
})

test('reports a missing object and copies the others', async () => {
  const options = createOptions((_context, name) =>
    name === 'gone'
      ? Promise.reject(new AppError({ kind: 'gone', message: 'pods "gone" not found' }))
      : Promise.resolve(createPod(name)),
  )
  const updates = await collectUpdates(
    [
      ['dev', 'gone'],
      ['dev', 'b'],
    ],
    options,
  )
  expect(updates.at(-1)).toMatchObject({
    done: 2,
    total: 2,
    failures: [{ ref: { name: 'gone' }, error: { kind: 'gone' } }],
  })
  expect(updates.at(-1)?.text).toContain('name: b')
})

test('reports progress after each object', async () => {
  const updates = await collectUpdates(
    [
      ['dev', 'a'],
      ['dev', 'b'],
      ['dev', 'c'],
    ],
    createOptions((_context, name) => Promise.resolve(createPod(name))),
  )
  expect(updates.map(({ done }) => done)).toEqual([1, 2, 3])
})

test('labels each document with its context on a single line', async () => {
  const options = createOptions((_context, name) => Promise.resolve(createPod(name)), {
    contextName: name => `${name}\nkind: Evil`,
  })
  const lastUpdate = (
    await collectUpdates(
      [
        ['dev', 'a'],
        ['prod', 'a'],
      ],
      options,
    )
  ).at(-1)
  expect(lastUpdate?.text?.match(/^# context: .*$/gm)).toEqual([
    '# context: dev kind: Evil',
    '# context: prod kind: Evil',
  ])
  expect(lastUpdate?.text).not.toMatch(/^kind: Evil/m)
})

test('reports objects that exceed the length limit', async () => {
  const options = createOptions((_context, name) => Promise.resolve(createPod(name)), { maxLength: 60 })
  const lastUpdate = (
    await collectUpdates(
      [
        ['dev', 'a'],
        ['dev', 'b'],
      ],
      options,
    )
  ).at(-1)
  expect(lastUpdate?.failures).toHaveLength(1)
  expect(lastUpdate?.text).toContain('name: a')
})

test('redacts objects before copying', async () => {
  const options = createOptions((_context, name) =>
    Promise.resolve(createPod(name, { kind: 'Secret', data: { key: 'c2VjcmV0' } })),
  )
  const lastUpdate = (await collectUpdates([['dev', 'a']], options)).at(-1)
  expect(lastUpdate?.text).not.toContain('c2VjcmV0')
})

test('stops fetching on close', async () => {
  let requestCount = 0
  const options = createOptions(() => {
    requestCount++
    return new Promise(() => undefined)
  })
  const objects = Array.from({ length: 50 }, (_, index) => ({ context: 'dev', ref: podRef(`p${index}`) }))
  copyYaml({ objects }, options, () => undefined).close()
  await new Promise(resolve => setTimeout(resolve, 10))
  expect(requestCount).toBeLessThan(10)
})
