import { describe, expect, it } from 'vitest'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { Known, KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  namespaceNamed,
  policy,
  requestOf,
  rule,
  webhooks,
  worldOf,
} from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const shop = namespaceNamed('shop')
const open = webhooks('Mutating', 'open', {})
const denying = policy('limits', { validations: [{ expression: 'object.data.a == "2"', message: 'no' }] })
const named = ({ steps }: Trace, name: string): TraceStep | undefined =>
  steps.find(step => step.name === name || step.webhook === name)

const trace = (objects: readonly KubeObject[], known: Readonly<Record<string, Known>> = {}): Trace =>
  traceRequest(requestOf(), worldOf({ objects: [shop, ...objects], known }))

describe('uncertain denials', () => {
  const later = webhooks('Validating', 'later', {})

  it('still traces later steps', () => {
    const told = trace([open, denying, binding('limits'), later])
    expect(named(told, 'limits')).toMatchObject({ outcome: 'denied', certainty: 'unknown' })
    expect(named(told, 'later')).toMatchObject({ outcome: 'called' })
    expect(told.steps.some(step => step.isNotReached === true)).toBe(false)
    expect(told).toMatchObject({ verdict: 'unknown', status: null })
  })

  it('reports a later certain denial without a status', () => {
    const takesNoDryRun = webhooks('Validating', 'later', { sideEffects: 'Some' })
    const told = traceRequest(
      requestOf({ dryRun: true }),
      worldOf({ objects: [shop, open, denying, binding('limits'), takesNoDryRun] }),
    )
    expect(named(told, 'later')).toMatchObject({ outcome: 'denied', certainty: 'predicted' })
    expect(told).toMatchObject({ verdict: 'denied', status: null })
  })

  it('stops the request if the denial is certain', () => {
    const told = trace([denying, binding('limits'), later])
    expect(named(told, 'later')).toMatchObject({ isNotReached: true })
    expect(told).toMatchObject({ verdict: 'denied', status: { code: 422 } })
  })
})

describe('mismatches after an unknown mutation', () => {
  const selector = { matchLabels: { added: 'yes' } }

  it.each<[string, readonly KubeObject[]]>([
    ['the object selector of a webhook', [webhooks('Validating', 'later', { objectSelector: selector })]],
    [
      'a match condition of a webhook',
      [webhooks('Validating', 'later', { matchConditions: [{ name: 'c', expression: 'has(object.spec)' }] })],
    ],
    [
      'the object selector of a policy',
      [
        policy('later', {
          matchConstraints: {
            resourceRules: [rule()],
            objectSelector: selector,
          },
        }),
        binding('later'),
      ],
    ],
    [
      'the object selector of a binding',
      [policy('later'), binding('later', { matchResources: { objectSelector: selector } })],
    ],
  ])('is uncertain for %s', (_name, objects) => {
    expect(named(trace(objects), 'later')?.certainty).toBe('predicted')
    const step = named(trace([open, ...objects]), 'later')
    expect(step?.certainty).toBe('unknown')
    expect(step?.outcome).toMatch(/notMatched|skipped/)
    expect(step?.reason).toMatch(
      / The result could differ because webhook h0\.open\.example\.com in open may have/,
    )
  })

  it('is certain if it does not depend on the object', () => {
    const elsewhere = webhooks('Validating', 'later', { namespaceSelector: selector })
    expect(named(trace([open, elsewhere]), 'later')).toMatchObject({
      outcome: 'notMatched',
      certainty: 'predicted',
    })
  })
})

describe('a policy with no known binding', () => {
  const error = { kind: 'denied' as const, message: 'bindings may not be listed' }

  it.each<[string, Known, TraceStep['outcome'], RegExp]>([
    ['known', { state: 'known', items: [], staleSince: null }, 'notMatched', /has no binding/],
    ['loading', { state: 'loading' }, 'unknown', /still loading/],
    ['unreadable', { state: 'unreadable', error }, 'unknown', /bindings may not be listed/],
    [
      'partially loaded',
      { state: 'known', items: [], staleSince: null, partial: error },
      'unknown',
      /some bindings could not be loaded/,
    ],
  ])('handles bindings that are %s', (_name, bindings, outcome, reason) => {
    const step = named(trace([denying], { ValidatingAdmissionPolicyBinding: bindings }), 'limits')
    expect(step).toMatchObject({ outcome, certainty: outcome === 'unknown' ? 'unknown' : 'predicted' })
    expect(step?.reason).toMatch(reason)
  })

  it('does not match if its constraints exclude the request', () => {
    const other = policy('limits', { matchConstraints: { resourceRules: [rule({ resources: ['pods'] })] } })
    const told = trace([other], { ValidatingAdmissionPolicyBinding: { state: 'loading' } })
    expect(named(told, 'limits')).toMatchObject({ outcome: 'notMatched', certainty: 'predicted' })
  })
})

it('ends the validation message with a period before the Warn explanation', () => {
  const told = trace([denying, binding('limits', { validationActions: ['Warn'] })])
  expect(named(told, 'limits')?.reason).toBe(
    'no. The request is still allowed because the binding’s validationActions (Warn) do not include Deny.',
  )
})
