import { expect, it } from 'vitest'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import type { Fields } from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'
import { findMaskedData } from './display.ts'

function findError(object: Fields): string | undefined {
  const request = { ref: null, kind: object.kind, body: JSON.stringify(object) }
  return findMaskedData(request as PlannedRequest)?.message
}

function createPolicy(kind: string, value: string): Fields {
  return { kind: 'ClusterPolicy', spec: { rules: [{ generate: { kind, data: { data: { key: value } } } }] } }
}

it.each([
  '(7 bytes, fingerprint 0a1b2c)',
  '(hidden: Secret value)',
  '(hidden)',
  '(hidden, changed)',
  '(not saved)',
])('rejects the mask %s as Secret data', mask => {
  expect(findError({ kind: 'Secret', stringData: { key: mask } })).toContain('stringData.key')
  expect(findError(createPolicy('Secret', mask))).toContain('spec.rules[0].generate.data.data.key')
})

it('rejects the ConfigMap data that the timeline left out of a policy', () => {
  expect(findError(createPolicy('ConfigMap', '(not saved)'))).toContain('masked')
})

it('rejects a masked last-applied annotation, which kubectl could not parse', () => {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': '{}' }
  expect(findError(maskSecrets({ kind: 'Secret', metadata: { annotations } }))).toContain('last-applied')
})

it('accepts the same words as ordinary text', () => {
  expect(findError({ kind: 'ConfigMap', data: { label: '(hidden)' } })).toBeUndefined()
  expect(findError({ kind: 'Secret', stringData: { config: '# Port (hidden)' } })).toBeUndefined()
})
