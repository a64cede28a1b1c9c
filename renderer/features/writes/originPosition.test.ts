import { expect, test } from 'vitest'
import type { BreakOrigin } from '#shared/ipc/index.ts'
import { findOriginPosition } from './originPosition.ts'

const manifest = `apiVersion: v1
kind: Service
metadata: {name: web, namespace: blog}
spec:
  selector:
    app: web
---
apiVersion: v1
kind: ServiceList
items:
  - metadata: {name: web}
    spec:
      ports:
        - port: 80
        - port: 443
`

function makeOrigin(namespace: string, name: string, path: BreakOrigin['path']): BreakOrigin {
  return { object: { kind: 'Service', namespace, name, ref: null }, path, summary: '' }
}

test.each([
  ['a field', makeOrigin('blog', 'web', ['spec', 'selector', 'app']), 6],
  ['the parent of a removed field', makeOrigin('blog', 'web', ['spec', 'selector', 'tier']), 5],
  ['a whole object', makeOrigin('blog', 'web', []), 1],
  ['a List item without a namespace', makeOrigin('shop', 'web', ['spec', 'ports', 1]), 15],
  ['no line for another object', makeOrigin('blog', 'db', ['spec']), undefined],
])('finds %s', (_title, origin, line) => {
  expect(findOriginPosition(manifest, origin, false)?.line).toBe(line)
})

test('finds a field in a merge patch, but not in a JSON patch', () => {
  const origin = makeOrigin('blog', 'web', ['spec', 'selector', 'app'])
  expect(findOriginPosition('spec:\n  selector: {app: db}\n', origin, true)?.line).toBe(2)
  expect(findOriginPosition('- {op: remove, path: /spec/selector/app}\n', origin, true)).toBeNull()
})
