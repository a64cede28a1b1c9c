import { expect, it } from 'vitest'
import { createCatalog, inNamespaces } from '#test/support/admission/catalog.ts'
import { binding, namespace, policy } from '#test/support/admission/cluster.ts'
import { getFingerprints } from './fingerprints.ts'
import { buildPolicyListings } from './policyListings.ts'

function fingerprintWith(env: string) {
  const bindings = ['prod', 'test'].map(name => binding(name, 'p', inNamespaces({ env: name })))
  const catalog = createCatalog([namespace('shop', { env }), policy('p'), ...bindings])
  return getFingerprints(buildPolicyListings(catalog), catalog.namespaces)
}

it('changes if a namespace moves to another binding with the same action', () => {
  expect(fingerprintWith('prod')).toEqual(fingerprintWith('prod'))
  expect(fingerprintWith('prod')).not.toEqual(fingerprintWith('test'))
})
