import { expect, it } from 'vitest'
import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { maskTrace } from './mask.ts'

const base64 = (text: string): string => Buffer.from(text).toString('base64')
const secret = (value: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 's' },
  data: { key: base64(value) },
})
const trace = (overrides: Partial<Trace>): Trace => ({
  verdict: 'denied',
  status: null,
  steps: [],
  warnings: [],
  auditAnnotations: {},
  objects: [],
  assumptions: [],
  gaps: [],
  dependencies: [],
  ...overrides,
})

it('masks a Secret and any text containing its encoded or decoded values', () => {
  const object = secret('open "sesame"') as unknown as Trace['objects'][number]
  const result = maskTrace(
    trace({
      objects: [object],
      status: { code: 422, reason: 'Invalid', message: `got open "sesame" (${base64('open "sesame"')})` },
      warnings: ['open \\"sesame\\"'],
    }),
    [],
  )
  expect(result.objects).toEqual([
    { ...(object as object), data: { key: expect.stringMatching(/^\(13 bytes, fingerprint \w{6}\)$/) } },
  ])
  expect(JSON.stringify(result)).not.toMatch(/sesame|b3Blbi/)
})

it('masks the values of parameter Secrets and preserves other text', () => {
  const result = maskTrace(trace({ warnings: ['token abcd-1234', 'name s'] }), [secret('abcd-1234')])
  expect(result.warnings).toEqual(['token (hidden: Secret value)', 'name s'])
})

it('masks longer values first and ignores very short ones', () => {
  expect(
    maskSecretsIn(['long-value-1', 'a b'], [secret('value'), secret('long-value-1'), secret('a')]),
  ).toEqual(['(hidden: Secret value)', 'a b'])
})

it('masks tokens in objects and in messages', () => {
  const tokenRequest = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    status: { token: 'eyJhb.c1' },
  }
  const tokenReview = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenReview',
    spec: { token: 'eyJhb.c2' },
  }
  const result = maskTrace(
    trace({ objects: [tokenRequest, tokenReview], warnings: ['got eyJhb.c1, eyJhb.c2'] }),
    [],
  )
  expect(JSON.stringify(result)).not.toContain('eyJhb')
  expect(result.objects).toMatchObject([{ kind: 'TokenRequest' }, { kind: 'TokenReview' }])
})

it('masks last-applied values and CSV-escaped values', () => {
  const applied = JSON.stringify({ kind: 'Secret', stringData: { key: 'former-value' } })
  const annotatedSecret = {
    ...secret('open "Sesame"'),
    metadata: { name: 's', annotations: { 'kubectl.kubernetes.io/last-applied-configuration': applied } },
  }
  const texts = ['was former-value', '"open ""Sesame"""']
  expect(maskSecretsIn(texts, [annotatedSecret]).join()).not.toMatch(/former-value|Sesame/)
})

it('returns the same trace if there are no Secrets', () => {
  const original = trace({ objects: [{ kind: 'ConfigMap' }] })
  expect(maskTrace(original, [])).toBe(original)
})
