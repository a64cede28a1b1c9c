import { expect, it } from 'vitest'
import { createTestEnvironment, evaluateOn } from '#test/support/cel.ts'
import { explain } from './explain.ts'

const object = {
  replicas: 7,
  name: 'web',
  containers: [
    { name: 'web', image: 'registry/web:1' },
    { name: 'sidecar', image: 'other/sidecar:2', ports: [80, 443] },
  ],
}

const explainSource = (source: string) => {
  const compiled = createTestEnvironment().compile(source)
  if (compiled.expr === undefined) throw new Error(compiled.message)
  return explain(source, compiled.expr, evaluateOn(compiled, object, { trace: true }).trace)
}

it.each([
  ['object.replicas <= 5', 'object.replicas (7) <= 5'],
  ["object.name == 'web' && object.replicas <= 5", "object.name == 'web' && object.replicas (7) <= 5"],
  ["object.replicas > 9 || object.name == 'web'", `object.replicas > 9 || object.name ("web") == 'web'`],
  [
    "object.containers.all(c, c.image.startsWith('registry/'))",
    `object.containers.all(c, c.image ("other/sidecar:2").startsWith('registry/'))`,
  ],
  ['object.containers.size() > 5', 'object.containers.size() (2) > 5'],
  ['object.missing.deep == 1', 'object.missing (no such key: missing).deep == 1'],
  ['object.?missing.orValue(3) > 5', 'object.?missing (nothing).orValue(3) > 5'],
  [
    'object.replicas > 9 ? object.name : object.missing',
    'object.replicas (7) > 9 ? object.name : object.missing (no such key: missing)',
  ],
  ['!(object.replicas in [1, 2])', '!(object.replicas (7) in [1, 2])'],
])('shows the values that determine the result of %s', (source, text) => {
  expect(explainSource(source).text).toBe(text)
})

it('shows the values at which nested macros stopped', () => {
  const { parts } = explainSource('object.containers.all(c, !has(c.ports) || c.ports.all(p, p < 100))')
  expect(parts.map(({ value }) => value)).toContain(443n)
})
