import { expect, test } from 'vitest'
import type { ClusterCertificate, WebhookInventory } from '#shared/ipc/index.ts'
import { getExpiryTone, getWebhookCaCertificates } from './certificates.ts'

const dayMs = 86_400_000
const certificate = (days: number, overrides: Partial<ClusterCertificate> = {}): ClusterCertificate => ({
  location: 'server',
  ref: null,
  name: `expires-in-${days}-days`,
  subject: 'CN=a',
  issuer: 'CN=b',
  notBefore: 0,
  notAfter: days * dayMs,
  ...overrides,
})

test.each([
  [-1, 'bad'],
  [3, 'bad'],
  [20, 'warning'],
  [60, 'good'],
] as const)('rates a certificate that expires in %i days as %s', (days, tone) => {
  expect(getExpiryTone(certificate(days), 0)).toBe(tone)
})

test('rates a certificate that is not yet valid as bad', () => {
  expect(getExpiryTone(certificate(60, { notBefore: dayMs }), 0)).toBe('bad')
})

const ref = { resource: { group: 'a', version: 'v1', resource: 'webhooks' }, namespace: '', name: 'conf' }
const webhooks = {
  sources: [],
  webhooks: [1, 2].map(id => ({
    id: `${id}`,
    ref,
    webhook: { name: `hook-${id}` },
    bundle: { certificates: [{ fingerprint: 'f', subject: 's', issuer: 'i', notBefore: 0, notAfter: 5 }] },
  })),
} as unknown as WebhookInventory

test('lists a CA bundle shared by several webhooks once', () => {
  expect(getWebhookCaCertificates(webhooks)).toMatchObject([{ location: 'ca', name: 'conf', notAfter: 5 }])
  expect(getWebhookCaCertificates(null)).toEqual([])
})
