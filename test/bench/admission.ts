import { buildPolicyInventory } from '#shared/admission/inventory/policyInventory.ts'
import { buildWebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { reportSpread } from './figures.ts'

const apiVersion = 'admissionregistration.k8s.io/v1'
const generate = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index))
const loadedList = (items: readonly KubeObject[]) => ({ state: 'known', items, staleSince: null }) as const
const namespaces = loadedList(
  generate(200, index => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: `n${index}`, labels: { team: `t${index % 20}`, tier: `${index % 3}` } },
  })),
)
const kinds = generate(150, index => ({
  group: index < 50 ? '' : `g${index % 10}.example.com`,
  version: 'v1',
  resource: `things${index}`,
  kind: `Thing${index}`,
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: index % 4 !== 0,
  verbs: [],
  preferred: true,
  subresources: [{ name: 'status', kind: '', verbs: [] }],
}))
const servedApis = { resources: kinds, failedGroups: new Set<string>() }
const selector = (index: number) => ({
  matchExpressions: [{ key: 'team', operator: 'NotIn', values: [`t${index % 20}`] }],
})
const rule = (index: number) => ({
  operations: ['CREATE', 'UPDATE'],
  apiGroups: [index % 5 === 0 ? '*' : ''],
  apiVersions: ['*'],
  resources: index % 5 === 0 ? ['*'] : [`things${index % 50}`, `things${(index + 1) % 50}`],
})
const configuration = (kind: string, name: string, count: number): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name },
  webhooks: generate(count, index => ({
    name: `w${index}.example.com`,
    rules: [rule(index)],
    namespaceSelector: selector(index),
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    clientConfig: { caBundle: 'x', service: { namespace: `n${index % 20}`, name: 'hook' } },
  })),
})

/** Measures inventories of 200 webhooks, and 50 policies with 100 bindings, over 200 namespaces. */
export function benchAdmission(): Promise<void> {
  const snapshot = {
    configurations: {
      mutating: loadedList(
        generate(10, index => configuration('MutatingWebhookConfiguration', `m${index}`, 10)),
      ),
      validating: loadedList(
        generate(10, index => configuration('ValidatingWebhookConfiguration', `v${index}`, 10)),
      ),
    },
    namespaces,
    servedApis,
    services: () => loadedList([]),
    slices: () => loadedList([]),
    decodeCaBundle: () => ({ certificates: [], invalidCount: 0, failure: 'notPem' }) as const,
    now: 0,
  }
  const policies = {
    policies: {
      validating: loadedList(
        generate(50, index => ({
          apiVersion,
          kind: 'ValidatingAdmissionPolicy',
          metadata: { name: `p${index}` },
          spec: { matchConstraints: { namespaceSelector: selector(index), resourceRules: [rule(index)] } },
        })),
      ),
      mutating: loadedList([]),
    },
    bindings: {
      validating: loadedList(
        generate(100, index => ({
          apiVersion,
          kind: 'ValidatingAdmissionPolicyBinding',
          metadata: { name: `b${index}` },
          spec: { policyName: `p${index % 50}`, matchResources: { namespaceSelector: selector(index + 1) } },
        })),
      ),
      mutating: loadedList([]),
    },
    namespaces,
    servedApis,
    parameters: () => loadedList([]),
  }
  reportSpread(
    'admission.webhooks',
    measure(() => buildWebhookInventory(snapshot)),
    '20',
  )
  reportSpread(
    'admission.policies',
    measure(() => buildPolicyInventory(policies)),
    '20',
  )
  return Promise.resolve()
}

function measure(run: () => unknown): readonly number[] {
  return generate(25, () => {
    const start = performance.now()
    run()
    return performance.now() - start
  })
}
