import { expect, it } from 'vitest'
import { assertWithinLimit, type RequestLimit } from './requestLimit.ts'
import type { ApiRequest } from './types.ts'

function isAllowed(line: string, limit: RequestLimit | undefined): boolean {
  const [method, path] = line.split(' ')
  try {
    assertWithinLimit({ method, path, query: { dryRun: 'All' }, purpose: 'test' } as ApiRequest, limit)
    return true
  } catch {
    return false
  }
}

it.each([
  ['GET /api/v1', true, true],
  ['GET /api/v1/namespaces/secrets', true, true],
  ['GET /api/v1/namespaces/secrets/pods/secrets', true, true],
  ['GET /apis/example.com/v1/secrets', true, true],
  ['POST /apis/authorization.k8s.io/v1/subjectaccessreviews', true, true],
  ['GET /api/v1/secrets', true, false],
  ['GET /api/v1/namespaces/a/secrets/b', true, false],
  ['GET /api/v1/namespaces/a/%73ecrets', true, false],
  ['POST /api/v1/namespaces/a/pods', false, false],
  ['POST /api/v1/namespaces/a/pods/b/eviction', false, false],
  ['PATCH /api/v1/namespaces/a', false, false],
  ['PUT /api/v1/namespaces/a', false, false],
  ['DELETE /api/v1/namespaces/a', false, false],
])('%s: reads %s, reads except Secrets %s', (line, ...expected) => {
  const limits = [undefined, 'reads', 'readsExceptSecrets'] as const
  expect(limits.map(limit => isAllowed(line, limit))).toEqual([true, ...expected])
})
