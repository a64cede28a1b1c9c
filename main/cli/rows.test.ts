import { expect, it, onTestFinished } from 'vitest'
import type { ContextEntry } from '../../shared/ipc/index.ts'
import { PlainApi, PlainSession, pods, ScriptedServer } from '../watch/fixture/index.ts'
import { parseOutput } from './output.ts'
import { RowPrinter } from './printed.ts'
import { readRows } from './rows.ts'

async function print(server: ScriptedServer, format: string, name?: string): Promise<string> {
  const api = new PlainApi(new PlainSession(await server.start()))
  onTestFinished(() => server.stop())
  const entry = { id: 'test' } as ContextEntry
  const target = { entry, api, resource: pods, namespace: 'shop', name, labelSelector: '', fieldSelector: '' }
  const options = { output: parseOutput(format), headers: true }
  const rows = await readRows(target, options, new AbortController().signal)
  return new RowPrinter([target], options).format(rows, false)
}

it('prints name and age when the server has no Table support', async () => {
  const server = new ScriptedServer()
  server.hasTables = false
  server.put('shop/web')
  expect(await print(server, 'table')).toMatch(/^NAME {3}AGE\nweb {4}(\d+[dy])+\n$/)
})

it('does not mistake a custom resource for a Table or a list', async () => {
  const server = new ScriptedServer()
  const object = { apiVersion: 'example.com/v1', kind: 'Table', metadata: { name: 'orders' }, items: [] }
  server.script = (_, response) => response.end(JSON.stringify(object)) !== undefined
  expect(JSON.parse(await print(server, 'json', 'orders'))).toEqual(object)
})
