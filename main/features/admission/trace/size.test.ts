import { expect, it } from 'vitest'
import type { Trace, TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import { applySizeLimits } from './size.ts'

const step = (phase: TraceStep['phase'], outcome: TraceStep['outcome'] = 'passed'): TraceStep => ({
  phase,
  kind: '',
  name: '',
  round: 0,
  outcome,
  certainty: 'predicted',
  reason: '',
})
const createTrace = (authorization: TraceStep['outcome'] = 'passed'): Trace => ({
  verdict: 'allowed',
  status: null,
  steps: [step('authorization', authorization), step('mutatingWebhook'), step('validatingPolicy')],
  warnings: ['w'],
  auditAnnotations: { a: 'b' },
  objects: [],
  assumptions: [],
  gaps: [],
  dependencies: [],
})
const configMapRequest = (bytes: number, operation: TraceRequest['operation'] = 'CREATE') =>
  ({
    operation,
    object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { a: 'x'.repeat(bytes) } },
  }) as unknown as TraceRequest

it('denies an oversized request right after authorization', () => {
  const result = applySizeLimits(createTrace(), configMapRequest(3_200_000))
  expect(result).toMatchObject({
    verdict: 'denied',
    status: {
      code: 413,
      reason: 'RequestEntityTooLarge',
      message: 'Request entity too large: limit is 3145728',
    },
    warnings: [],
    auditAnnotations: {},
  })
  expect(result.steps.map(({ phase, outcome, isNotReached }) => [phase, outcome, isNotReached])).toEqual([
    ['authorization', 'passed', undefined],
    ['schema', 'denied', undefined],
    ['mutatingWebhook', 'passed', true],
    ['validatingPolicy', 'passed', true],
  ])
})

it.each(['denied', 'unknown'] as const)(
  'reports the size as an assumption when authorization is %s',
  outcome => {
    const result = applySizeLimits(createTrace(outcome), configMapRequest(3_200_000))
    expect([result.verdict, result.steps.length]).toEqual(['allowed', 3])
    expect(result.assumptions[0]).toContain('3,145,728')
  },
)

it.each([
  ['a small object', 1000, 0],
  ['over the ConfigMap limit', 1_100_000, 1],
  ['over the etcd limit', 1_600_000, 2],
])('adds an assumption for each exceeded limit: %s', (_name, bytes, assumptionCount) => {
  const result = applySizeLimits(createTrace(), configMapRequest(bytes))
  expect([result.verdict, result.assumptions.length]).toEqual(['allowed', assumptionCount])
})

it('ignores the object size for DELETE', () => {
  expect(applySizeLimits(createTrace(), configMapRequest(4_000_000, 'DELETE'))).toEqual(createTrace())
})
