import { expect, test } from 'vitest'
import type { ClusterState, Trace } from '#shared/apiserver/request/types.ts'
import type { KubeObject, ObjectListState } from '#shared/kube/index.ts'
import { createEngineTestCluster, createObject, forbidden } from '#test/support/admission/engines.ts'
import { binding, createRequest, policy, rule, webhooks } from '#test/support/admission/traceCluster.ts'
import { traceRequest } from './traceRequest.ts'

const validatingPolicy = (name: string, expression: string, spec: object = {}): KubeObject =>
  createObject('policies.kyverno.io/v1', 'ValidatingPolicy', name, {
    spec: {
      matchConstraints: { resourceRules: [rule()] },
      validations: [{ expression, message: 'Invalid value.' }],
      ...spec,
    },
  })

const kyvernoWebhook = (
  path: string,
  clientConfig: object = { url: `https://kyverno.example.com${path}` },
): KubeObject => webhooks('Validating', 'kyverno-resource-validating-webhook-cfg', { clientConfig })

const trace = (
  objects: readonly KubeObject[],
  lists: Readonly<Record<string, ObjectListState>> = {},
): Trace => traceRequest(createRequest(), createEngineTestCluster(objects, lists))

const webhookStep = ({ steps }: Trace) => steps.find(step => step.webhook !== undefined)

test('reports the policy and field that caused a denial', () => {
  const result = trace([
    kyvernoWebhook('/vpol/a/b'),
    validatingPolicy('a', "object.data.a == '2'"),
    validatingPolicy('b', 'true'),
  ])
  expect(result.verdict).toBe('denied')
  expect(result.status?.message).toMatch(/denied the request: Policy a failed: Invalid value\.$/)
  expect(webhookStep(result)?.children).toMatchObject([
    {
      outcome: 'denied',
      origin: { engine: 'kyverno', name: 'a', field: 'spec.validations[0].expression' },
      evidence: [{ paths: [['data', 'a']] }],
    },
    { outcome: 'passed' },
  ])
})

test('keeps the response unknown unless every policy is loaded and evaluated', () => {
  const passingPolicy = validatingPolicy('a', 'true')
  expect(trace([kyvernoWebhook('/vpol/a'), passingPolicy]).verdict).toBe('allowed')
  expect(trace([kyvernoWebhook('/vpol/a/missing'), passingPolicy]).verdict).toBe('unknown')
  expect(trace([kyvernoWebhook('/validate/fail'), passingPolicy]).verdict).toBe('unknown')
  expect(trace([kyvernoWebhook('/vpol/a'), passingPolicy], { ValidatingPolicy: forbidden }).verdict).toBe(
    'unknown',
  )
  const httpTrace = trace([
    kyvernoWebhook('/vpol/a'),
    validatingPolicy('a', "http.Get('https://example.com').ok"),
  ])
  expect(httpTrace.verdict).toBe('unknown')
  expect(webhookStep(httpTrace)?.children?.[0]?.reason).toContain('dry run')
})

test('does not count an unevaluated warning rule as checked', () => {
  const httpPolicy = validatingPolicy('a', "http.Get('https://example.com').ok", {
    validationActions: ['Warn'],
  })
  const result = trace([kyvernoWebhook('/vpol/a'), httpPolicy])
  expect(result.verdict).toBe('allowed')
  expect(webhookStep(result)?.reason).toContain('did not evaluate 1 rule')
})

test('prefers a prediction to an assumed response', () => {
  const cluster = createEngineTestCluster([kyvernoWebhook('/vpol/a'), validatingPolicy('a', 'false')])
  const withAssumedResponse: ClusterState = {
    ...cluster,
    webhookResponse: () => ({ type: 'responded', allowed: true }),
  }
  expect(traceRequest(createRequest(), withAssumedResponse).verdict).toBe('denied')
})

test('fails the call if the webhook Service does not exist', () => {
  const service = { namespace: 'kyverno', name: 'kyverno-svc', path: '/vpol/a' }
  const result = trace([kyvernoWebhook('', { service }), validatingPolicy('a', 'true')])
  expect(result.status).toMatchObject({ code: 500, message: expect.stringContaining('not found') })
  expect(webhookStep(result)?.children).toBeUndefined()
})

test('links a generated native policy to its source', () => {
  const generated = [policy('vpol-a', { validations: [{ expression: 'false' }] }), binding('vpol-a')]
  const { steps } = trace([...generated, validatingPolicy('a', 'false')])
  expect(steps.filter(({ origin }) => origin !== undefined)).toMatchObject([
    { name: 'vpol-a', outcome: 'denied', origin: { name: 'a', field: 'spec.validations[0].expression' } },
  ])
})

test('reads no engine objects unless an engine is involved in the request', () => {
  const cluster = createEngineTestCluster([
    webhooks('Validating', 'other', {}),
    validatingPolicy('a', 'false'),
  ])
  const kinds: string[] = []
  traceRequest(createRequest(), {
    ...cluster,
    objects: query => {
      kinds.push(query.kind)
      return cluster.objects(query)
    },
  })
  expect(kinds).not.toContain('ValidatingPolicy')
})

test('lists matching rules for a snapshot without webhook paths or templates', () => {
  const webhookWithoutPath = (configuration: string, name: string): KubeObject =>
    webhooks('Validating', configuration, { name, clientConfig: { url: 'https://engine.example.com' } })
  const result = trace([
    webhookWithoutPath('gatekeeper', 'validation.gatekeeper.sh'),
    webhookWithoutPath('kyverno-resource-validating-webhook-cfg', 'validate.kyverno.svc-fail'),
    createObject('constraints.gatekeeper.sh/v1beta1', 'NeedsTeam', 'needs-team-too'),
    createObject('kyverno.io/v1', 'ClusterPolicy', 'needs-team', {
      spec: {
        rules: [
          { name: 'team', match: { resources: { kinds: ['ConfigMap'] } }, validate: { manifests: {} } },
        ],
      },
    }),
  ])
  expect(result.verdict).toBe('unknown')
  expect(result.steps.flatMap(({ children = [] }) => children)).toMatchObject([
    { outcome: 'unknown', binding: 'needs-team-too' },
    { outcome: 'unknown', name: 'needs-team' },
  ])
})
