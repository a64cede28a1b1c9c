import type { KubeObject } from '#shared/kube/index.ts'
import { minimalCrd } from '../support/minimalCrd.ts'
import { TestCa } from '../support/session/certificates.ts'
import type { SeedObject } from './objects.ts'

const group = 'admissionregistration.k8s.io'
const targets = [
  ['', 'pods'],
  ['', 'services'],
  ['', 'configmaps'],
  ['apps', 'deployments'],
  ['batch', 'jobs'],
]

function seedObject(kind: string, resource: string, name: string, fields: object): SeedObject {
  const metadata = { name, uid: `${kind}-${name}`, creationTimestamp: '2026-01-01T00:00:00Z' }
  return {
    resource: { group, resource },
    object: { apiVersion: `${group}/v1`, kind, metadata, ...fields } as KubeObject,
  }
}

function rulesFor(index: number): readonly object[] {
  const [apiGroup, resource] = targets[index % targets.length] ?? []
  return [
    { apiGroups: [apiGroup], apiVersions: ['v1'], resources: [resource], operations: ['CREATE', 'UPDATE'] },
  ]
}

/** 200 webhooks in 40 configurations, and 300 different policies with bindings. */
export function admissionObjects(missingBackends = 2): readonly SeedObject[] {
  const caBundle = Buffer.from(new TestCa('bench').pair.cert).toString('base64')
  const configurations = Array.from({ length: 40 }, (_, n) => {
    const kind = `${n % 2 === 0 ? 'Validating' : 'Mutating'}WebhookConfiguration`
    const target =
      n < missingBackends
        ? { service: { namespace: 'hooks', name: `hook-${n}` } }
        : { url: `https://hook-${n}.example.test` }
    const webhooks = targets.map((_target, index) => ({
      name: `w${index}.hook-${n}.example.test`,
      clientConfig: { ...target, caBundle },
      rules: rulesFor(index),
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    }))
    return seedObject(kind, `${kind.toLowerCase()}s`, `hook-${n}`, { webhooks })
  })
  const policies = Array.from({ length: 300 }, (_, n) => {
    const name = `policy-${n}`
    const validations = [
      {
        expression: `!has(object.metadata.labels) || object.metadata.labels.all(key, key != 'banned-${n}')`,
      },
    ]
    return [
      seedObject('ValidatingAdmissionPolicy', 'validatingadmissionpolicies', name, {
        spec: { matchConstraints: { resourceRules: rulesFor(n) }, validations },
      }),
      seedObject('ValidatingAdmissionPolicyBinding', 'validatingadmissionpolicybindings', name, {
        spec: { policyName: name, validationActions: ['Deny'] },
      }),
    ]
  })
  return [...configurations, ...policies.flat()]
}

export function largeCrds(count: number): readonly SeedObject[] {
  const fields = Array.from({ length: 200 }, (_, index) => `field${index}`)
  return Array.from({ length: count }, (_, index) => {
    const text = JSON.stringify(minimalCrd(`group${index}.example.com`, fields, ['v1']))
    return {
      resource: { group: 'apiextensions.k8s.io', resource: 'customresourcedefinitions' },
      object: JSON.parse(
        text.replaceAll('"string"', `"string","description":"${'A line of text. '.repeat(12)}"`),
      ),
    }
  })
}
