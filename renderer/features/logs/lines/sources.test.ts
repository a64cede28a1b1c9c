import { expect, it } from 'vitest'
import type { LogSource } from '#shared/ipc/index.ts'
import { buildSourceTags } from './sources.ts'

const source = (id: number, pod: string, container = 'app', namespace = 'shop'): LogSource => ({
  id,
  namespace,
  pod,
  container,
  kind: 'container',
  phase: 'live',
  lineCount: 0,
})
const labels = (...sources: readonly LogSource[]) =>
  [...buildSourceTags(sources).values()].map(({ label }) => label)

it.each([
  ['by container within a single Pod', [source(0, 'web-1'), source(1, 'web-1', 'proxy')], ['app', 'proxy']],
  [
    'by Pod if the container names are the same',
    [source(0, 'web-1'), source(1, 'web-2')],
    ['web-1', 'web-2'],
  ],
  [
    'by Pod and container if both differ',
    [source(0, 'web-1'), source(1, 'web-2', 'proxy')],
    ['web-1/app', 'web-2/proxy'],
  ],
  [
    'with the namespace if the namespaces differ',
    [source(0, 'web'), source(1, 'web', 'app', 'test')],
    ['shop/web', 'test/web'],
  ],
  [
    'with the end of a long name',
    [source(0, 'a-rather-long-deployment-7d9f6c5b8-kmf6q'), source(1, 'b')],
    ['…loyment-7d9f6c5b8-kmf6q', 'b'],
  ],
])('labels sources %s', (_rule, sources, expected) => {
  expect(labels(...sources)).toEqual(expected)
})

it('assigns distinct colors to eight sources and keeps them when another is added', () => {
  const sources = Array.from({ length: 8 }, (_, id) => source(id, `web-${id}`))
  const before = buildSourceTags(sources)
  expect(new Set([...before.values()].map(({ color }) => color)).size).toBe(8)
  const after = buildSourceTags([...sources, source(8, 'web-8')])
  for (const [id, { color }] of before) expect(after.get(id)?.color).toBe(color)
})
