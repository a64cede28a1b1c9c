export const day = 86_400_000
/** 100 webhook calls that each took at most 2.5 s. The `le` keys are latency histogram buckets. */
export const healthyMetrics = { calls: 100, 'le2.5': 100, 'le+Inf': 100 }
export const sampleRun = {
  expression: {
    kind: 'ValidatingAdmissionPolicy',
    ref: {
      resource: {
        group: 'admissionregistration.k8s.io',
        version: 'v1',
        resource: 'validatingadmissionpolicies',
      },
      namespace: '',
      name: 'p',
    },
    field: 'spec.validations[0].expression',
  },
  evaluatedCount: 3,
  failedCount: 0,
  example: null,
  highestCost: 10,
  costliestObject: null,
  operation: 'UPDATE',
}
export const pod = {
  kind: 'Pod',
  ref: { resource: { group: '', version: 'v1', resource: 'pods' }, namespace: 'shop', name: 'web' },
}

export const podRules =
  "rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]"
export const excludeNamespaces = (...names: string[]) =>
  `namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [${names.join(', ')}]}]}`
export const boundPolicy = (spec: string) => `policy: ${spec}\n---\nbinding: {}`
export const boundMutation = (spec: string) => `mutatingPolicy: ${spec}\n---\nmutatingBinding: {}`
export const condition = (text: string) => `hook: {matchConditions: [{name: c, expression: '${text}'}]}`
export const webhookWithClient = (clientConfig: string) => `hook: {clientConfig: ${clientConfig}}`
export const crd = (clientConfig: string, versions = '[{name: v1, storage: true}, {name: v2}]') =>
  `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: things.example.com, creationTimestamp: '2026'}, spec: {group: example.com, versions: ${versions}, conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: ${clientConfig}}}}}`
export const apiService = (spec: string, status = '{}') =>
  `{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.metrics.example.com, creationTimestamp: '2026'}, spec: ${spec}, status: ${status}}`
export const serviceRef = 'service: {namespace: acme, name: hook, port: 443, path: /check}'
