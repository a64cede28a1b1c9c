import { expect, it } from 'vitest'
import type { TraceQuery } from '#shared/ipc/index.ts'
import { describeDryRun } from './dryRunSummary.ts'

const request: TraceQuery = {
  operation: 'CREATE',
  resource: { group: 'apps', version: 'v1', resource: 'deployments' },
  subresource: '',
  namespace: 'shop',
  name: '',
  object: { type: 'text', text: 'metadata: {name: web}' },
  user: null,
  assumeWebhooks: 'unknown',
}

it.each<[Partial<TraceQuery>, string, string]>([
  [{}, 'ada', 'The request to create Deployment web in namespace shop is sent as ada.'],
  [{}, '', 'The request to create Deployment web in namespace shop is sent as the current user.'],
  [
    { operation: 'DELETE', object: { type: 'stored' }, name: 'old', namespace: '' },
    'ada',
    'The request to delete Deployment old is sent as ada.',
  ],
  [
    { user: { username: 'jane', groups: ['dev', 'ops'] }, subresource: 'scale', object: { type: 'stored' } },
    'ada',
    'The request to create Deployment/scale in namespace shop is sent as jane in 2 groups, impersonated by ada.',
  ],
])('describes a dry run with the overrides %j and current user %j', (overrides, currentUser, expected) => {
  const lines = describeDryRun({ ...request, ...overrides }, { kind: 'Deployment', currentUser })
  expect(lines[0]).toBe(expected)
  expect(lines.join(' ')).toMatch(/Matching webhooks are called.*stores nothing/)
})
