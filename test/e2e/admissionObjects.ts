import type { KubeObject } from '#shared/kube/index.ts'

const group = 'admissionregistration.k8s.io'
const createdAt = '2026-01-01T00:00:00Z'
const rule = (resource: string) => ({
  apiGroups: ['apps'],
  apiVersions: ['v1'],
  operations: ['CREATE', 'UPDATE'],
  resources: [resource],
  scope: '*',
})

interface SeedObject {
  readonly group: string
  readonly resource: string
  readonly object: KubeObject
}

function seedObject(kind: string, resource: string, name: string, fields: object): SeedObject {
  const metadata = { name, uid: `${resource}-${name}`, creationTimestamp: createdAt }
  return { group, resource, object: { apiVersion: `${group}/v1`, kind, metadata, ...fields } as KubeObject }
}

/** Generates many webhooks and policies. Every tenth one matches Deployments. */
export function generateAdmissionObjects(webhookCount: number, policyCount: number): readonly SeedObject[] {
  const resourceAt = (index: number) => (index % 10 === 0 ? 'deployments' : 'daemonsets')
  const webhook = (index: number) => ({
    name: `w${index}.a-rather-long-name-of-a-webhook.crowd.example`,
    rules: [rule(resourceAt(index))],
    clientConfig: { url: `https://crowd.example/${index}` },
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    failurePolicy: 'Ignore',
    timeoutSeconds: 5,
  })
  const configurations = Array.from({ length: webhookCount / 10 }, (_, index) => {
    const [kind, resource] =
      index % 2 === 0
        ? ['MutatingWebhookConfiguration', 'mutatingwebhookconfigurations']
        : ['ValidatingWebhookConfiguration', 'validatingwebhookconfigurations']
    const entries = Array.from({ length: 10 }, (__, offset) => webhook(index * 10 + offset))
    return seedObject(kind ?? '', resource ?? '', `crowd-${index}`, { webhooks: entries })
  })
  const boundPolicies = Array.from({ length: policyCount }, (_, index) => [
    seedObject('ValidatingAdmissionPolicy', 'validatingadmissionpolicies', `crowd-${index}`, {
      spec: {
        failurePolicy: 'Fail',
        matchConstraints: { resourceRules: [rule(resourceAt(index))] },
        validations: [
          { expression: `object.spec.replicas <= ${100 + index}`, message: `at most ${100 + index}` },
        ],
      },
    }),
    seedObject('ValidatingAdmissionPolicyBinding', 'validatingadmissionpolicybindings', `crowd-${index}`, {
      spec: { policyName: `crowd-${index}`, validationActions: ['Deny'] },
    }),
  ])
  return [...configurations, ...boundPolicies.flat()]
}
