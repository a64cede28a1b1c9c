import { describe, expect, it } from 'vitest'
import type { Trace, TraceStep } from '#shared/apiserver/request/types.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import {
  binding,
  createClusterState,
  createRequest,
  namespaceNamed,
  policy,
  rule,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const shopNamespace = namespaceNamed('shop')
const unknownMutator = webhooks('Mutating', 'injector', {})
const denyingPolicy = policy('limits', {
  validations: [{ expression: 'object.data.a == "2"', message: 'data.a must be 2' }],
})
const findStep = ({ steps }: Trace, name: string): TraceStep | undefined =>
  steps.find(step => step.name === name || step.webhook === name)

const trace = (
  objects: readonly KubeObject[],
  lists: Readonly<Record<string, ObjectListState>> = {},
): Trace => traceRequest(createRequest(), createClusterState({ objects: [shopNamespace, ...objects], lists }))

describe('uncertain denials', () => {
  const laterWebhook = webhooks('Validating', 'later', {})

  it('still traces later steps', () => {
    const result = trace([unknownMutator, denyingPolicy, binding('limits'), laterWebhook])
    expect(findStep(result, 'limits')).toMatchObject({ outcome: 'denied', certainty: 'unknown' })
    expect(findStep(result, 'later')).toMatchObject({ outcome: 'called' })
    expect(result.steps.some(step => step.isNotReached === true)).toBe(false)
    expect(result).toMatchObject({ verdict: 'unknown', status: null })
  })

  it('reports a later certain denial without a status', () => {
    const withSideEffects = webhooks('Validating', 'later', { sideEffects: 'Some' })
    const result = traceRequest(
      createRequest({ dryRun: true }),
      createClusterState({
        objects: [shopNamespace, unknownMutator, denyingPolicy, binding('limits'), withSideEffects],
      }),
    )
    expect(findStep(result, 'later')).toMatchObject({ outcome: 'denied', certainty: 'predicted' })
    expect(result).toMatchObject({ verdict: 'denied', status: null })
  })

  it('stops the request if the denial is certain', () => {
    const result = trace([denyingPolicy, binding('limits'), laterWebhook])
    expect(findStep(result, 'later')).toMatchObject({ isNotReached: true })
    expect(result).toMatchObject({ verdict: 'denied', status: { code: 422 } })
  })
})

describe('a non-matching step after an unknown mutation', () => {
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
  ])('is uncertain if it depends on %s', (_name, objects) => {
    expect(findStep(trace(objects), 'later')?.certainty).toBe('predicted')
    const step = findStep(trace([unknownMutator, ...objects]), 'later')
    expect(step?.certainty).toBe('unknown')
    expect(step?.outcome).toMatch(/notMatched|skipped/)
    expect(step?.reason).toMatch(
      / The result could differ because webhook h0\.injector\.example\.com in injector may have/,
    )
  })

  it('is certain if it does not depend on the object', () => {
    const otherNamespaceWebhook = webhooks('Validating', 'later', { namespaceSelector: selector })
    expect(findStep(trace([unknownMutator, otherNamespaceWebhook]), 'later')).toMatchObject({
      outcome: 'notMatched',
      certainty: 'predicted',
    })
  })
})

describe('a policy with no known binding', () => {
  const error = { kind: 'denied' as const, message: 'listing bindings is forbidden' }

  it.each<[string, ObjectListState, TraceStep['outcome'], RegExp]>([
    ['known', { state: 'known', items: [], staleSince: null }, 'notMatched', /has no binding/],
    ['loading', { state: 'loading' }, 'unknown', /still loading/],
    ['unreadable', { state: 'unreadable', error }, 'unknown', /listing bindings is forbidden/],
    [
      'partially loaded',
      { state: 'known', items: [], staleSince: null, partialError: error },
      'unknown',
      /some bindings could not be loaded/,
    ],
  ])('handles bindings that are %s', (_name, bindings, outcome, reason) => {
    const step = findStep(trace([denyingPolicy], { ValidatingAdmissionPolicyBinding: bindings }), 'limits')
    expect(step).toMatchObject({ outcome, certainty: outcome === 'unknown' ? 'unknown' : 'predicted' })
    expect(step?.reason).toMatch(reason)
  })

  it('does not match if its constraints exclude the request', () => {
    const podPolicy = policy('limits', {
      matchConstraints: { resourceRules: [rule({ resources: ['pods'] })] },
    })
    const result = trace([podPolicy], { ValidatingAdmissionPolicyBinding: { state: 'loading' } })
    expect(findStep(result, 'limits')).toMatchObject({ outcome: 'notMatched', certainty: 'predicted' })
  })
})

it('ends the validation message with a period before the Warn explanation', () => {
  const result = trace([denyingPolicy, binding('limits', { validationActions: ['Warn'] })])
  expect(findStep(result, 'limits')?.reason).toBe(
    'data.a must be 2. The request is still allowed because the binding’s validationActions (Warn) do not include Deny.',
  )
})
