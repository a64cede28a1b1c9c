import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { configMap, configMapYaml, setUpTempFolder } from '#test/support/snapshotReader.ts'

const folder = setUpTempFolder()
const readYaml = async (text: string) => folder.read([await folder.write('a.yaml', text)])
const listYaml = (...names: string[]): string =>
  stringify({ apiVersion: 'v1', items: names.map(name => configMap(name)), kind: 'List', metadata: {} })

it.each([
  ['two Lists', listYaml('a') + listYaml('b')],
  ['an empty List in between', listYaml('a') + listYaml() + listYaml('b')],
  ['an empty List first', listYaml() + listYaml('a', 'b')],
  ['an object after a List', listYaml('a') + configMapYaml('b')],
  ['two objects', configMapYaml('a') + configMapYaml('b')],
  ['a List after an object', configMapYaml('a') + listYaml('b')],
  ['CRLF line endings', (listYaml('a') + listYaml('b')).replaceAll('\n', '\r\n')],
  [
    'Lists that start with kind',
    [listYaml('a'), listYaml('b')].map(text => `kind: List\n${text.replace('kind: List\n', '')}`).join(''),
  ],
])('reads concatenated kubectl output without --- separators: %s', async (_label, text) => {
  expect(await readYaml(text)).toMatchObject({
    problems: [],
    objectKeys: ['/configmaps a/a', '/configmaps a/b', '/namespaces /a'],
  })
})

it.each([
  ['an object', configMapYaml('a')],
  ['a List', listYaml('a')],
])('does not assign the first field of an appended StorageClass to %s', async (_label, first) => {
  const storageClass = `allowedTopologies:\n- {}\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: b}\n`
  expect((await readYaml(first + storageClass)).problems).toEqual([
    expect.stringMatching(/Duplicate key "apiVersion".*separate the objects with ---/),
  ])
})

it('reports a truncated List before an appended one', async () => {
  const { problems, objectCount } = await readYaml(listYaml('a').replace(/kind: List.*/s, '') + listYaml('b'))
  expect(problems).toEqual([expect.stringMatching(/^a.yaml:1 .*may be truncated/)])
  expect(objectCount).toBe(2)
})

it('reports the correct line number for an error that follows the items of a List', async () => {
  expect((await readYaml(`${listYaml('a')}metadata: {}\n`)).problems).toEqual([
    expect.stringContaining('a.yaml:12 Duplicate key "metadata" on lines 11 and 12.'),
  ])
  const json = `{"items": [\n${JSON.stringify(configMap('a'))}\n],\n"kind": "List" "x"\n}`
  expect((await folder.read([await folder.write('a.json', json)])).problems).toEqual([
    expect.stringMatching(/^a.json:4 /),
  ])
})
