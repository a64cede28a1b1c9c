import { expect, it } from 'vitest'
import { defaultAdmissionQuery } from '#renderer/routing/index.ts'
import { resolveRequest } from './resolveRequest.ts'
import { formatManifestError } from './TracePlaceholder.tsx'

const resolved = resolveRequest(
  { ...defaultAdmissionQuery, object: { type: 'text', text: 'apiVersion: x.io/v1\nkind: Widget\n' } },
  { discovery: { resources: [] } as never, defaultNamespace: 'shop' },
)
const invalidView = (message: string, line = 2, column = 1) =>
  ({ state: 'invalid', error: { kind: 'invalid', message }, line, column }) as const

it('reports a syntax error before an unknown kind', () => {
  expect(formatManifestError(resolved, invalidView('This is not valid YAML: a [ is not closed.'))).toBe(
    'This is not valid YAML: a [ is not closed. Line 2, column 1.',
  )
})

it('reports a kind that is not served', () => {
  const view = {
    ...invalidView('The object is x.io/v1 Widget, but the request is for v1 Pod.', 1),
    field: 'kind',
  }
  expect(formatManifestError(resolved, view)).toBe('The API server does not serve Widget in x.io/v1.')
})
