import { expect, it } from 'vitest'
import type { Sources } from '#main/cluster/live/index.ts'
import { findDenials, isMalfunction } from '#shared/admission/trace/denials.ts'
import { findWebhookCause } from './policiesAndWebhooks.ts'

const items = [{ metadata: { name: 'acme' }, webhooks: [{ name: 'a.acme.io' }] }]
const sources = { readKind: () => ({ state: 'known', items, staleSince: null }) } as unknown as Sources

it.each([
  ['x509: certificate signed by unknown authority', 'caBundle'],
  ['context deadline exceeded', 'timeoutSeconds'],
])('mentions the relevant field for "%s"', (error, field) => {
  const [denial] = findDenials(`failed calling webhook "a.acme.io": Post "https://a": ${error}`)
  expect(findWebhookCause(denial!, sources).targets[0]?.detail).toContain(field)
})

it.each([
  ['failed to configure binding: no params found', true],
  ["expression 'a' resulted in error: no such key: b", true],
  ['failed expression: false', false],
])('isMalfunction for the policy message "%s" returns %s', (message, expected) => {
  expect(
    findDenials(`ValidatingAdmissionPolicy 'p' with binding 'b' denied request: ${message}`).map(
      isMalfunction,
    ),
  ).toEqual([expected])
})
