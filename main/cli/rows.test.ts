import { expect, it, onTestFinished } from 'vitest'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { pods, ScriptedServer, TestApi, TestSession } from '#test/support/watch/index.ts'
import { parseOutput } from './output.ts'
import { RowPrinter } from './rowPrinter.ts'
import { readRows } from './rows.ts'

/** Sends the body, and returns true to mark the request as handled. */
function respond(response: { end(body: string): unknown }, body: string): boolean {
  response.end(body)
  return true
}

async function printPods(server: ScriptedServer, format: string, name?: string): Promise<string> {
  const api = new TestApi(new TestSession(await server.start()))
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
  expect(await printPods(server, 'table')).toMatch(/^NAME {3}AGE\nweb {4}(\d+[dy])+\n$/)
})

it('does not mistake a custom resource for a Table or a list', async () => {
  const server = new ScriptedServer()
  const object = { apiVersion: 'example.com/v1', kind: 'Table', metadata: { name: 'orders' }, items: [] }
  server.intercept = (_, response) => respond(response, JSON.stringify(object))
  expect(JSON.parse(await printPods(server, 'json', 'orders'))).toEqual(object)
})

const tableWithoutObjects = (column: string): string =>
  JSON.stringify({
    kind: 'Table',
    columnDefinitions: [{ name: column }, { name: 'Status' }],
    rows: [{ cells: ['web', 'Running'] }, { cells: ['db', 'Pending'], object: null }],
  })

it.each([
  ['table', 'NAME   STATUS\nweb    Running\ndb     Pending\n'],
  ['name', 'pod/web\npod/db\n'],
])('prints Table rows that have no object (-o %s)', async (format, expected) => {
  const server = new ScriptedServer()
  server.intercept = (_, response) => respond(response, tableWithoutObjects('Name'))
  expect(await printPods(server, format)).toBe(expected)
})

it.each([
  ['table', tableWithoutObjects('Other')],
  ['yaml', tableWithoutObjects('Name')],
  ['json', '{"items": [{"metadata": {"name": "a"}}, {}]}'],
])('fails instead of omitting items that have no name (-o %s)', async (format, body) => {
  const server = new ScriptedServer()
  server.intercept = (_, response) => respond(response, body)
  await expect(printPods(server, format)).rejects.toThrow('invalid response')
})

const page = (name: string, token: string, leadingFields = {}): string =>
  JSON.stringify({ ...leadingFields, metadata: { continue: token }, items: [{ metadata: { name } }] })

it.each([
  ['requests each page once', {}, ['', 'b', 'c']],
  [
    'ignores a token outside the list metadata',
    { other: { continue: 'wrong' } },
    expect.arrayContaining(['b']),
  ],
])('%s', async (_, leadingFields, expected) => {
  const server = new ScriptedServer()
  const tokens: string[] = []
  const pages: Record<string, string> = {
    '': page('a', 'b', leadingFields),
    b: page('b', 'c'),
    c: page('c', ''),
  }
  server.intercept = (_request, response) => {
    const token = new URL(response.req.url ?? '', 'http://test').searchParams.get('continue') ?? ''
    tokens.push(token)
    return respond(response, pages[token] ?? page('wrong', ''))
  }
  expect(await printPods(server, 'name')).toBe('pod/a\npod/b\npod/c\n')
  expect(tokens).toEqual(expected)
})

it('fails if a prefetched page fails', async () => {
  const server = new ScriptedServer()
  server.intercept = (_, response) => {
    if (response.req.url?.includes('continue=')) response.statusCode = 410
    return respond(response, page('a', 'b'))
  }
  await expect(printPods(server, 'name')).rejects.toMatchObject({ body: { status: 410 } })
})
