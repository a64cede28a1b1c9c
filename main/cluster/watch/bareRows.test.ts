import { expect, onTestFinished, test } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import { pods, ScriptedServer, sendFailure, TestApi, TestSession } from '#test/support/watch/index.ts'
import { createWatches, type WatchStore } from './index.ts'

/** Lists Pods from a server that cannot watch and whose Table rows have no `object`. */
async function listPods(namespace: string) {
  const server = new ScriptedServer()
  const table = { kind: 'Table', columnDefinitions: [{ name: 'Name' }], rows: [{ cells: ['web'] }] }
  server.intercept = ({ query }, response) => {
    if (query.has('watch')) sendFailure(response, 405, 'MethodNotAllowed')
    else response.end(JSON.stringify(table))
    return true
  }
  const api = new TestApi(new TestSession(await server.start()))
  const names = new Set<string>()
  const noop = (): void => undefined
  const store: WatchStore = {
    setColumns: noop,
    begin: noop,
    remove: noop,
    commit: noop,
    clear: noop,
    put: item => void names.add(`${item.namespace}/${item.name}`),
  }
  const target = { resource: pods, namespace, labelSelector: '', fieldSelector: '' }
  const watches = createWatches({ clock: systemClock, random: () => 0, log: noop })
  const watch = watches.share(api, target, { format: 'table', create: () => store })
  onTestFinished(async () => {
    watch.release()
    api.close()
    await server.stop()
  })
  return { watch, names }
}

test('uses the requested namespace for rows that have no object', async () => {
  const { watch, names } = await listPods('shop')
  await expect.poll(() => watch.isSynced).toBe(true)
  expect([...names]).toEqual(['shop/web'])
})

test('reports an error instead of an empty list if the namespace of the rows is unknown', async () => {
  const { watch } = await listPods('')
  await expect.poll(() => JSON.stringify(watch.phase.get())).toContain('items without metadata')
  expect(watch.isSynced).toBe(false)
})
