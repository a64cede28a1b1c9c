import { expect, test } from 'vitest'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { buildHealthTable, isWebhookConfiguration } from './webhookHealth.ts'

const configurationRef = (resource: string, name: string) => ({
  resource: { group: 'admissionregistration.k8s.io', version: 'v1', resource },
  namespace: '',
  name,
})
const webhookEntry = (resource: string, name: string, problems: readonly string[] = []) =>
  ({
    id: resource,
    ref: configurationRef(resource, name),
    webhook: { name: `hook.${name}` },
    certificate: { tone: 'good', label: '20 y' },
    endpoint: { tone: 'warning', label: 'no Service' },
    problems: problems.map(title => ({
      id: 'no-target',
      severity: 'high',
      label: title,
      title,
      detail: '',
    })),
  }) as unknown as WebhookEntry

test("shows the health of only the configuration's own webhooks", () => {
  const entries = [
    webhookEntry('validatingwebhookconfigurations', 'guard', ['Webhook blocks its own Pods']),
    webhookEntry('mutatingwebhookconfigurations', 'guard'),
    webhookEntry('validatingwebhookconfigurations', 'other'),
  ]
  const statuses = new Map([
    ['validatingwebhookconfigurations', { status: 'failing', reason: 'EOF' } as never],
  ])
  expect(
    buildHealthTable(entries, configurationRef('validatingwebhookconfigurations', 'guard'), statuses).rows,
  ).toEqual([
    [
      [{ type: 'code', text: 'hook.guard' }],
      [{ type: 'chip', text: 'Failing', tone: 'bad' }],
      [{ type: 'text', text: 'EOF' }],
      [{ type: 'chip', text: 'Webhook blocks its own Pods', tone: 'bad' }],
    ],
  ])
  expect(
    buildHealthTable(entries, configurationRef('mutatingwebhookconfigurations', 'guard'), statuses)
      .rows[0]?.[1],
  ).toEqual([{ type: 'chip', text: 'Checking…', tone: 'unknown' }])
})

test.each([
  ['admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', true],
  ['admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy', false],
  ['example.com/v1', 'MutatingWebhookConfiguration', false],
])('isWebhookConfiguration(%s %s) returns %s', (apiVersion, kind, expected) => {
  expect(isWebhookConfiguration({ apiVersion, kind, metadata: { name: 'a' } })).toBe(expected)
})
