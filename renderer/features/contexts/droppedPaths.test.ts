import { expect, it, test } from 'vitest'
import { getDroppedPaths } from './droppedPaths.ts'

const createDataTransfer = (uris: string, files: readonly string[] = []) => ({
  files: files.map(name => ({ name }) as File),
  getData: (type: string) => (type === 'text/uri-list' ? uris : ''),
})
const getEmptyPath = () => ''

it.each([
  ['file:///home/me/a%20b.yaml', ['/home/me/a b.yaml']],
  ['file:///C:/snapshots/x.zip', ['C:/snapshots/x.zip']],
  ['# comment\r\nfile:///a\r\nfile:///b\r\nfile:///a', ['/a', '/b']],
  ['file://server/share/x', []],
  ['https://example.com/x.yaml', []],
  ['file:///%E0%A4%A', []],
  ['', []],
])('parses %j as %j', (uris, paths) =>
  expect(getDroppedPaths(createDataTransfer(uris), getEmptyPath)).toEqual(paths),
)

test('returns file paths on the desktop but not in a browser', () => {
  expect(getDroppedPaths(createDataTransfer('', ['x.yaml']), file => `/snapshots/${file.name}`)).toEqual([
    '/snapshots/x.yaml',
  ])
  expect(getDroppedPaths(createDataTransfer('', ['x.yaml']), getEmptyPath)).toEqual([])
})
