import { expect, it } from 'vitest'
import { withoutObject } from './withoutObject.ts'

const gap = {
  kind: 'denied' as const,
  message:
    'User "viewer" cannot list resource "mutatingwebhookconfigurations" in API group "admissionregistration.k8s.io" at the cluster scope',
}

it.each([
  ['a delete names the stored object', [], true, /existing object as oldObject/],
  ['nothing changes an object where all was read', [], false, /No step can change objects of this kind/],
  [
    'what may not be read may change it',
    [gap],
    false,
    /Some mutating policies or webhooks could not be loaded/,
  ],
] as const)('%s', (_, gaps, isDelete, words) => {
  expect(withoutObject({ steps: [], gaps }, isDelete)).toMatch(words)
})
