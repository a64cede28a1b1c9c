import { expect, it } from 'vitest'
import type { TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import { formatTrace, type TracedRequest, tracesToJson } from './traceOutput.ts'

const request: TraceRequest = {
  operation: 'CREATE',
  verb: 'create',
  resource: { group: 'apps', version: 'v1', resource: 'deployments' },
  kind: { group: 'apps', version: 'v1', kind: 'Deployment' },
  subresource: '',
  namespace: 'shop',
  name: 'cart',
  object: null,
  oldObject: null,
  options: null,
  user: { username: 'me', groups: ['g'] },
  dryRun: false,
  isObjectKnown: true,
}
const step = (overrides: Partial<TraceStep>): TraceStep => ({
  phase: 'validatingPolicy',
  kind: 'ValidatingAdmissionPolicy',
  name: 'replica-limit',
  binding: 'limit-binding',
  round: 0,
  outcome: 'denied',
  certainty: 'predicted',
  reason: 'too many\nreplicas',
  ...overrides,
})
const status = { code: 422, reason: 'Invalid', message: 'request denied' }
const tracedRequest = (steps: readonly TraceStep[]): TracedRequest => ({
  request,
  check: null,
  predicted: 'denied',
  trace: {
    verdict: 'denied',
    status,
    steps,
    warnings: ['deprecated API'],
    auditAnnotations: { key: 'value' },
    objects: [null, { kind: 'Deployment' }],
    assumptions: ['RBAC allows the request'],
    gaps: [{ kind: 'denied', message: 'cannot list namespaces' }],
    dependencies: [],
  },
})

it('prints the documented JSON fields, and a list for several requests', () => {
  const result = tracedRequest([step({ field: 'spec.validations[0]', status })])
  expect(tracesToJson([result])).toEqual({
    version: 1,
    request: {
      operation: 'CREATE',
      resource: request.resource,
      kind: request.kind,
      subresource: '',
      namespace: 'shop',
      name: 'cart',
      user: { username: 'me', groups: ['g'] },
    },
    verdict: 'denied',
    status,
    steps: [
      {
        phase: 'validatingPolicy',
        kind: 'ValidatingAdmissionPolicy',
        name: 'replica-limit',
        binding: 'limit-binding',
        round: 0,
        outcome: 'denied',
        certainty: 'predicted',
        reason: 'too many\nreplicas',
        field: 'spec.validations[0]',
        status,
      },
    ],
    warnings: ['deprecated API'],
    auditAnnotations: { key: 'value' },
    object: { kind: 'Deployment' },
    assumptions: ['RBAC allows the request'],
    gaps: ['cannot list namespaces'],
  })
  expect(tracesToJson([result, result])).toMatchObject({
    version: 1,
    traces: [{ version: 1 }, { version: 1 }],
  })
})

it('prints the verdict first, and counts unmatched and unreached steps', () => {
  const text = formatTrace(
    tracedRequest([
      step({}),
      step({ name: 'other', outcome: 'notMatched' }),
      step({ name: 'later', outcome: 'skipped', isNotReached: true }),
    ]),
    false,
  )
  expect(text.split('\n').slice(0, 3)).toEqual([
    'CREATE Deployment (apps/v1 deployments) cart in namespace shop as me',
    '  Denied with 422 Invalid.',
    '  request denied',
  ])
  expect(text).toContain(
    '✗  denies              replica-limit, binding limit-binding\n       too many\n       replicas',
  )
  expect(text).toContain('1 does not match')
  expect(text).toContain('1 is not reached')
  expect(text).not.toContain('later')
  for (const part of ['Warnings', 'key: value', 'cannot list namespaces', 'RBAC allows the request'])
    expect(text).toContain(part)
})

it('lists unmatched steps with --all', () => {
  expect(formatTrace(tracedRequest([step({ name: 'other', outcome: 'notMatched' })]), true)).toContain(
    '·  does not match      other',
  )
})

it('reports the mutating webhook that could prevent a denial', () => {
  const unknownResult = tracedRequest([
    step({
      phase: 'mutatingWebhook',
      name: 'c',
      webhook: 'inject.example.com',
      outcome: 'called',
      certainty: 'unknown',
    }),
    step({
      certainty: 'unknown',
      field: 'f',
      expressions: [
        {
          field: 'f',
          source: '',
          result: { type: 'value', text: 'false' },
          explanation: 'a.b (7) <= 5',
          comparison: { left: '7', operator: '<=', right: '5' },
        },
      ],
    }),
  ])
  const text = formatTrace(
    { ...unknownResult, trace: { ...unknownResult.trace, verdict: 'unknown', status: null } },
    false,
  )
  expect(text).toContain(
    'Unknown: replica-limit will deny the request (7 > 5) unless inject.example.com mutates the object first.',
  )
  expect(text).toContain('?  may deny')
})

it('prints the authorization reason unchanged in text and JSON', () => {
  const reason = 'me can create deployments.apps in namespace shop. Allowed by an access review.'
  const authorizationStep = step({
    phase: 'authorization',
    outcome: 'passed',
    access: { user: 'me' },
    reason,
  })
  expect(formatTrace(tracedRequest([authorizationStep]), false)).toContain(reason)
  expect(tracesToJson([tracedRequest([authorizationStep])])).toMatchObject({ steps: [{ reason }] })
})

it.each([
  ['matches the prediction', 'denied', [], 'The dry run matches the prediction.'],
  ['resolves an unknown verdict', 'unknown', [], 'the dry run agrees with every step that was predicted'],
  [
    'differs from the prediction',
    'denied',
    ['message differs'],
    'Differences from the prediction\n    message differs',
  ],
] as const)('reports a dry run that %s', (_name, predicted, differences, expected) => {
  const result = tracedRequest([step({})])
  const dryRunResponse = {
    allowed: false,
    code: 422,
    reason: 'Invalid',
    message: 'request denied',
    warnings: [],
    durationMs: 1,
  }
  const text = formatTrace(
    { ...result, predicted, check: { ...dryRunResponse, differences, trace: result.trace } },
    false,
  )
  expect(text).toContain(expected)
  expect(text.includes('The dry run matches the prediction')).toBe(
    predicted === 'denied' && differences.length === 0,
  )
})
