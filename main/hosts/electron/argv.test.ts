import { expect, it } from 'vitest'
import { parseLaunchArgs, parseLaunchTargets } from './argv.ts'

it('separates links from paths and resolves relative paths', () => {
  const args = [
    'pods.yaml',
    '/tmp/config',
    'gatehouse://c/prod',
    '../manifests',
    'file:///tmp/with%20space.yaml',
  ]
  expect(parseLaunchArgs(args, '/home/ada/project')).toEqual({
    links: ['gatehouse://c/prod'],
    paths: ['/home/ada/project/pods.yaml', '/tmp/config', '/home/ada/manifests', '/tmp/with space.yaml'],
  })
})

it.each([
  '--inspect=0.0.0.0:9229',
  '--original-process-start-time=1',
  '-psn_0_123',
  '',
  'https://example.org/a.yaml',
  'file://other-host/share',
])('ignores the argument %j', arg => {
  expect(parseLaunchArgs([arg], '/home/ada')).toEqual({ links: [], paths: [] })
})

it('accepts at most 50 paths', () => {
  expect(
    parseLaunchArgs(
      Array.from({ length: 900 }, (_, index) => `f${index}`),
      '/',
    ).paths,
  ).toHaveLength(50)
})

it.each([null, 'x', [], {}, { links: ['a'] }, { links: 'a', paths: [] }, { links: [1], paths: [] }])(
  'rejects malformed data from a second instance: %j',
  value => expect(parseLaunchTargets(value)).toBeNull(),
)

it('accepts only absolute paths from a second instance', () => {
  expect(parseLaunchTargets({ links: ['gatehouse://'], paths: ['/a', 'b'], extra: 1 })).toEqual({
    links: ['gatehouse://'],
    paths: ['/a'],
  })
})
