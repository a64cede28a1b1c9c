import { expect, it } from 'vitest'
import { type Fields, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { minimalCrd } from '#test/support/minimalCrd.ts'
import { compareCrdFiles, readCrdFiles } from './crdFiles.ts'

const crd = (fields: string, versions?: string[]): KubeObject =>
  minimalCrd('a.example', [...fields], versions)
const withMetadata = (object: KubeObject, fields: object): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, ...fields },
})
const labeled = (fields: string, version: string, key = 'app.kubernetes.io/version'): KubeObject =>
  withMetadata(crd(fields), { annotations: { [key]: version } })
const withCa = (caBundle: string): KubeObject => {
  const conversion = { strategy: 'Webhook', webhook: { clientConfig: { caBundle } } }
  return { ...crd('a'), spec: { ...fieldsOf(crd('a').spec), conversion } }
}
const release = (file: unknown, version = '2.0.0', name = 'crds/a.yaml'): Fields => ({
  info: { last_deployed: '2026-01-01T00:00:00Z' },
  chart: { metadata: { version }, files: [{ name, data: btoa(JSON.stringify(file)) }] },
})
const laterEdit = {
  managedFields: [{ time: '2026-02-01T00:00:00Z', fieldsV1: { 'f:spec': { 'f:versions': {} } } }],
}
const generator = 'controller-gen.kubebuilder.io/version'

it.each([
  ['has an injected caBundle', 'same', withCa('YQ=='), withCa('Cg==')],
  ['lacks a field', 'older', crd('a'), crd('ab')],
  ['lost a field after the release', 'different', withMetadata(crd('a'), laterEdit), crd('ab')],
  ['has an extra field', 'newer', crd('ab'), crd('a')],
  ['has other fields', 'different', crd('a'), crd('b')],
  ['lacks a newer version', 'older', crd('a'), crd('a', ['v1', 'v2'])],
  ['lacks an older version', 'different', crd('a'), crd('a', ['v1beta1', 'v1'])],
  ['has a higher version label', 'newer', labeled('a', 'v1.10.0'), labeled('ab', 'v1.9.0')],
  ['has a prerelease label', 'older', labeled('ab', '1.0.0-rc.1'), labeled('a', '1.0.0')],
  ['has an older generator', 'newer', labeled('ab', 'v0.1.0', generator), labeled('a', 'v0.2.0', generator)],
])('an installed CRD that %s is %s', (_, installed, live, file) => {
  expect(compareCrdFiles(release(file), [], [live])).toMatchObject([{ installed }])
})

it.each([
  ['1.0.0', 'older'],
  ['2.0.0', 'older'],
  ['10.0.0', 'newer'],
])('a CRD from an earlier revision with chart %s is %s than chart 2.0.0', (version, installed) => {
  expect(compareCrdFiles(release(crd('b')), [release(crd('a'), version)], [crd('a')])).toMatchObject([
    { installed },
  ])
})

it('ignores files outside crds/, and rejects invalid ones inside', () => {
  expect(readCrdFiles(release(crd('a'), '', 'docs/a.yaml')).size).toBe(0)
  expect(() => readCrdFiles(release('text'))).toThrow('invalid manifest')
})
