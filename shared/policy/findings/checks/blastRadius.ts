import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { isEmptySelector } from '#shared/admission/model/selectors.ts'
import { serviceOf } from '#shared/admission/model/webhooks.ts'
import { withImplicitGroups } from '#shared/kube/index.ts'
import {
  type CheckInput,
  type FindingDraft,
  failsClosed,
  getWebhookConfiguration,
  webhookLabel,
  webhookRef,
} from '../checkInput.ts'
import { addNamespaceExclusions } from '../fixes.ts'
import { isWebhookCalled } from '../probe.ts'
import type { ProbeRequest } from '../probeRequest.ts'

const replicaSetUser = withImplicitGroups('system:serviceaccount:kube-system:replicaset-controller')

const systemPodRequest: ProbeRequest = {
  operation: 'CREATE',
  resource: { group: '', version: 'v1', resource: 'pods' },
  kind: { group: '', version: 'v1', kind: 'Pod' },
  namespace: 'kube-system',
  name: 'coredns-0',
  user: replicaSetUser,
}

const controllerManagerUser = { username: 'system:kube-controller-manager', groups: ['system:authenticated'] }
const nodeUser = { username: 'system:node:worker-1', groups: ['system:nodes', 'system:authenticated'] }

function createLeaseRequest(namespace: string, name: string, user: ProbeRequest['user']): ProbeRequest {
  return {
    operation: 'UPDATE',
    resource: { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' },
    kind: { group: 'coordination.k8s.io', version: 'v1', kind: 'Lease' },
    namespace,
    name,
    user,
  }
}

const leaseRequests = [
  createLeaseRequest('kube-node-lease', 'worker-1', nodeUser),
  createLeaseRequest('kube-system', 'kube-controller-manager', controllerManagerUser),
]

function createReviewRequest(group: string, resource: string, kind: string): ProbeRequest {
  return {
    operation: 'CREATE',
    resource: { group, version: 'v1', resource },
    kind: { group, version: 'v1', kind },
    namespace: '',
    name: '',
    user: nodeUser,
  }
}

const reviewRequests = [
  createReviewRequest('authentication.k8s.io', 'tokenreviews', 'TokenReview'),
  createReviewRequest('authorization.k8s.io', 'subjectaccessreviews', 'SubjectAccessReview'),
]

/** Checks which critical requests are blocked if a webhook with failurePolicy Fail is down. */
export function checkBlastRadius(input: CheckInput): readonly FindingDraft[] {
  return input.webhooks.webhooks
    .filter(entry => failsClosed(entry) && entry.webhook.client.type !== 'neither')
    .flatMap(entry => [
      ...checkWildcardRules(entry),
      ...checkSystemPods(input, entry),
      ...checkInterceptedRequests(input, entry, 'intercepts-leases', leaseRequests),
      ...checkInterceptedRequests(input, entry, 'intercepts-reviews', reviewRequests),
    ])
}

function checkWildcardRules(entry: WebhookEntry): readonly FindingDraft[] {
  const { webhook } = entry
  const ruleIndex = webhook.rules.findIndex(
    rule =>
      rule.apiGroups.includes('*') &&
      rule.resources.some(item => item === '*' || item === '*/*') &&
      rule.operations.some(item => item !== 'CONNECT'),
  )
  if (ruleIndex < 0 || isNarrowed(entry)) return []
  const [firstOperation] = webhook.rules[ruleIndex]?.operations ?? []
  return [
    {
      id: 'wildcard-blast-radius',
      severity: isEmptySelector(webhook.namespaceSelector) ? 'high' : 'medium',
      objects: [webhookRef(entry, `rules[${ruleIndex}]`)],
      evidence: [
        `${webhookLabel(entry)} matches ${firstOperation === '*' ? 'all operations' : (webhook.rules[ruleIndex]?.operations ?? []).join(', ')} on all resources in all API groups, with failurePolicy Fail.`,
        `Namespaces: ${entry.matchScope.scopeSummary}. namespaceSelector does not exclude cluster-scoped objects.`,
      ],
    },
  ]
}

/** Whether opt-in labels or match conditions limit which requests the webhook receives. */
function isNarrowed({ webhook }: WebhookEntry): boolean {
  const isObjectOptIn = webhook.objectSelector.requirements.some(item =>
    ['=', 'In', 'Exists'].includes(item.operator),
  )
  const isNamespaceOptIn = webhook.namespaceSelector.requirements.some(item =>
    ['=', 'In', 'Exists'].includes(item.operator),
  )
  return (
    isObjectOptIn ||
    webhook.matchConditions.length > 0 ||
    (isNamespaceOptIn && webhook.rules.every(isNamespaced))
  )
}

function isNamespaced(rule: { readonly scope: string }): boolean {
  return rule.scope === 'Namespaced'
}

function checkSystemPods(input: CheckInput, entry: WebhookEntry): readonly FindingDraft[] {
  // The `blocks-own-namespace` check covers webhooks that run in kube-system.
  if (serviceOf(entry.webhook)?.namespace === 'kube-system') return []
  if (!isWebhookCalled(input.sources, entry.webhook, systemPodRequest)) return []
  const target = getWebhookConfiguration(input, entry)
  const path = ['webhooks', entry.webhook.index, 'namespaceSelector']
  return [
    {
      id: 'kube-system-not-excluded',
      objects: [webhookRef(entry, 'namespaceSelector')],
      evidence: [`${webhookLabel(entry)} matches new Pods in kube-system, with failurePolicy Fail.`],
      change: { target, operations: addNamespaceExclusions(target, path, ['kube-system']) },
    },
  ]
}

function checkInterceptedRequests(
  input: CheckInput,
  entry: WebhookEntry,
  id: 'intercepts-leases' | 'intercepts-reviews',
  requests: readonly ProbeRequest[],
): readonly FindingDraft[] {
  const matched = requests.filter(request => isWebhookCalled(input.sources, entry.webhook, request))
  if (matched.length === 0) return []
  const evidence = matched.map(({ operation, kind, namespace }) => {
    const location = namespace === '' ? '' : ` in namespace ${namespace}`
    return `${webhookLabel(entry)} matches ${operation} of a ${kind.kind}${location}, with failurePolicy Fail.`
  })
  return [{ id, objects: [webhookRef(entry, 'rules')], evidence }]
}
