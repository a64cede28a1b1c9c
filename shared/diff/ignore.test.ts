import { expect, it } from 'vitest'
import { formatPath } from '#shared/kube/index.ts'
import { listChanges } from './changes.ts'
import { compare } from './compare.ts'
import { parseIgnorePath, withoutIgnored } from './ignore.ts'

const pod = {
  metadata: { name: 'web', annotations: { 'a/b': '1', c: '2' } },
  spec: {
    containers: [
      { name: 'web', image: 'a' },
      { name: 'sidecar', image: 'b' },
    ],
    ports: [1, 2],
  },
}

it.each([
  ['metadata.annotations["a/b"]', { ...pod, metadata: { name: 'web', annotations: { c: '2' } } }],
  [
    'spec.containers[name=web].image',
    { ...pod, spec: { ...pod.spec, containers: [{ name: 'web' }, { name: 'sidecar', image: 'b' }] } },
  ],
  [
    'spec.containers[*].image',
    { ...pod, spec: { ...pod.spec, containers: [{ name: 'web' }, { name: 'sidecar' }] } },
  ],
  [
    'spec.containers[name="sidecar"]',
    { ...pod, spec: { ...pod.spec, containers: [{ name: 'web', image: 'a' }] } },
  ],
  ['spec.*', { metadata: pod.metadata }],
  ['spec.ports[0]', { ...pod, spec: { ...pod.spec, ports: [2] } }],
  ['spec.ports[=2]', { ...pod, spec: { ...pod.spec, ports: [1] } }],
])('removes %s', (path, expected) => {
  expect(withoutIgnored(pod, [path])).toEqual(expected)
})

it.each(['', '   ', 'a..b', 'a[', 'a[b', '["x]', 'a b', `a${'.b'.repeat(600)}`])(
  'rejects invalid path %j',
  text => {
    expect(parseIgnorePath(text)).toBeNull()
    expect(withoutIgnored(pod, [text])).toBe(pod)
  },
)

it('leaves the value unchanged if the path does not match', () => {
  for (const path of [
    'spec.missing',
    'metadata.name.x',
    'spec.ports[name=x]',
    '__proto__',
    'metadata[*][*][*]',
  ])
    expect(withoutIgnored(pod, [path]), path).toEqual(pod)
})

it('accepts every path that a diff reports', () => {
  const createObject = (targetPort: number) => ({
    ports: [
      { port: 80, targetPort },
      { port: 80, protocol: 'UDP', targetPort },
    ],
    env: [{ name: 'a, "b"]', value: targetPort }],
    'a/b': targetPort,
  })
  const paths = listChanges(compare(createObject(1), createObject(2))).map(({ path }) => formatPath(path))
  expect(paths).toContain('ports[port=80,protocol=TCP].targetPort')
  expect(withoutIgnored(createObject(1), paths)).toEqual(withoutIgnored(createObject(2), paths))
})
