import { describe, expect, it } from 'vitest'
import { readBinding, readPolicy } from '#shared/admission/model/policies.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  type ClusterOptions,
  createClusterState,
  createRequest,
  namespaceNamed,
  policy,
  resourceInfo,
  rule,
  toJsonObject,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { matchBinding, matchPolicy } from './policy.ts'
import { matchWebhook } from './webhook.ts'

const shopObjects = [namespaceNamed('shop', { team: 'web' })]

function match(hook: object, request: Partial<TraceRequest> = {}, clusterOptions: ClusterOptions = {}) {
  const [webhook] = readWebhooks(webhooks('Validating', 'w', hook))
  if (webhook === undefined) throw new Error('The configuration has no webhooks')
  return matchWebhook(
    webhook,
    createRequest(request),
    createClusterState({ objects: shopObjects, ...clusterOptions }),
  )
}

const describeMatch = (
  hook: object,
  request: Partial<TraceRequest> = {},
  clusterOptions: ClusterOptions = {},
): string => {
  const result = match(hook, request, clusterOptions)
  return `${result.type} ${result.reason}`
}

const deploymentRequest = {
  resource: { group: 'apps', version: 'v1', resource: 'deployments' },
  kind: { group: 'apps', version: 'v1', kind: 'Deployment' },
}
const scaleRequest = {
  ...deploymentRequest,
  subresource: 'scale',
  kind: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
}
const statusRequest = { ...deploymentRequest, subresource: 'status' }
const namespaceRequest = {
  resource: { group: '', version: 'v1', resource: 'namespaces' },
  kind: { group: '', version: 'v1', kind: 'Namespace' },
  namespace: 'new',
  name: 'new',
}
const appsRules = (...resources: readonly string[]): object => ({
  rules: [rule({ apiGroups: ['apps'], resources })],
})

describe('rules', () => {
  it.each([
    ['* matches a main resource', appsRules('*'), deploymentRequest, 'matched'],
    ['* does not match subresources', appsRules('*'), scaleRequest, 'notMatched'],
    ['x/* matches the main resource', appsRules('deployments/*'), deploymentRequest, 'matched'],
    ['x/* matches subresources', appsRules('deployments/*'), scaleRequest, 'matched'],
    ['*/x matches that subresource of any resource', appsRules('*/scale'), scaleRequest, 'matched'],
    ['*/x does not match other subresources', appsRules('*/scale'), statusRequest, 'notMatched'],
    ['*/* matches everything', appsRules('*/*'), scaleRequest, 'matched'],
    ['a plain name does not match subresources', appsRules('deployments'), statusRequest, 'notMatched'],
    [
      'scope Namespaced does not match a Namespace',
      { rules: [rule({ resources: ['*'], scope: 'Namespaced' })] },
      namespaceRequest,
      'notMatched',
    ],
    [
      'scope Cluster matches a Namespace',
      { rules: [rule({ resources: ['*'], scope: 'Cluster' })] },
      namespaceRequest,
      'matched',
    ],
    [
      'scope Cluster matches namespaces/finalize',
      { rules: [rule({ resources: ['*/*'], scope: 'Cluster' })] },
      { ...namespaceRequest, subresource: 'finalize' },
      'matched',
    ],
    [
      'apiGroups matches the resource group, not the kind group',
      { rules: [rule({ apiGroups: ['autoscaling'], resources: ['*/*'] })] },
      scaleRequest,
      'notMatched',
    ],
    [
      'globs are not supported',
      { rules: [rule({ apiGroups: ['app*'], resources: ['*'] })] },
      deploymentRequest,
      'notMatched',
    ],
  ] as const)('%s', (_title, hook, request, expected) => {
    expect(match(hook, request).type).toBe(expected)
  })

  it.each([
    [appsRules('pods'), {}, 'notMatched rules[0].apiGroups (apps) does not include group "".'],
    [
      { rules: [rule({ resources: ['secrets'] })] },
      {},
      'notMatched rules[0].resources (secrets) does not include configmaps.',
    ],
    [
      { rules: [rule({ operations: ['UPDATE'] })] },
      {},
      'notMatched rules[0].operations (UPDATE) does not include CREATE.',
    ],
    [
      { rules: [rule({ apiVersions: ['v2'] })] },
      {},
      'notMatched rules[0].apiVersions (v2) does not include v1.',
    ],
    [
      { rules: [rule({ scope: 'Cluster' })] },
      {},
      'notMatched rules[0].scope (Cluster) does not include configmaps in namespace shop.',
    ],
    [{ rules: [] }, {}, 'notMatched No rules are defined.'],
  ] as const)('reports the mismatched field of %j', (hook, request, reason) => {
    expect(describeMatch(hook, request)).toBe(reason)
  })

  it('reports the closest rule', () => {
    const rules = [rule({ apiGroups: ['apps'] }), rule({ operations: ['DELETE'] })]
    expect(describeMatch({ rules })).toBe('notMatched rules[1].operations (DELETE) does not include CREATE.')
  })
})

const hpaRequest = {
  resource: { group: 'autoscaling', version: 'v2', resource: 'horizontalpodautoscalers' },
  kind: { group: 'autoscaling', version: 'v2', kind: 'HorizontalPodAutoscaler' },
}
const hpaRule = (version: string): object =>
  rule({ apiGroups: ['autoscaling'], apiVersions: [version], resources: ['horizontalpodautoscalers'] })

const createCrd = (versions: readonly object[]): KubeObject => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'things.example.com' },
  spec: { group: 'example.com', names: { plural: 'things', kind: 'Thing' }, versions },
})
const thingRequest = {
  resource: { group: 'example.com', version: 'v2', resource: 'things' },
  kind: { group: 'example.com', version: 'v2', kind: 'Thing' },
}
const thingWebhook = { rules: [rule({ apiGroups: ['example.com'], resources: ['things'] })] }

describe('equivalent versions', () => {
  it('match under Equivalent, and not under Exact', () => {
    expect(match({ rules: [hpaRule('v1')], matchPolicy: 'Exact' }, hpaRequest).type).toBe('notMatched')
    expect(match({ rules: [hpaRule('v1')] }, hpaRequest)).toMatchObject({
      type: 'matched',
      isEquivalent: true,
      resource: { version: 'v1' },
      kind: { group: 'autoscaling', version: 'v1' },
    })
  })

  it('have lower priority than an exact match in a later rule', () => {
    expect(match({ rules: [hpaRule('v1'), hpaRule('v2')] }, hpaRequest)).toMatchObject({
      isEquivalent: false,
      resource: { version: 'v2' },
      field: 'rules[1]',
    })
  })

  it('span both API groups for events', () => {
    const eventRequest = {
      resource: { group: 'events.k8s.io', version: 'v1', resource: 'events' },
      kind: { group: 'events.k8s.io', version: 'v1', kind: 'Event' },
    }
    expect(match({ rules: [rule({ resources: ['events'] })] }, eventRequest)).toMatchObject({
      isEquivalent: true,
      resource: { group: '' },
    })
  })

  it('include unserved CRD versions', () => {
    const unserved = createCrd([
      { name: 'v1', served: false },
      { name: 'v2', served: true },
    ])
    expect(match(thingWebhook, thingRequest, { objects: [...shopObjects, unserved] }).type).toBe('matched')
    expect(
      match(thingWebhook, thingRequest, {
        objects: [...shopObjects, createCrd([{ name: 'v2', served: true }])],
      }).type,
    ).toBe('notMatched')
  })

  it('give an unknown result while the CRD is loading', () => {
    const lists = { CustomResourceDefinition: { state: 'loading' } } as const
    expect(describeMatch(thingWebhook, thingRequest, { lists })).toBe(
      'unknown Cannot evaluate rules: CRD things.example.com is still loading, so its equivalent versions are unknown.',
    )
  })

  it('match only if the other version has the same subresource', () => {
    const served = [
      resourceInfo('apps/v1', 'deployments', 'Deployment'),
      resourceInfo('apps/v2', 'deployments', 'Deployment', { subresources: [['scale', 'Scale']] }),
    ]
    const hook = { rules: [rule({ apiGroups: ['apps'], apiVersions: ['v2'], resources: ['*/*'] })] }
    expect(match(hook, statusRequest, { served }).type).toBe('notMatched')
    expect(match(hook, scaleRequest, { served })).toMatchObject({
      kind: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
    })
  })
})

const teamSelector = (team: string): object => ({ namespaceSelector: { matchLabels: { team } } })

describe('namespace selectors', () => {
  it('report the unmet requirement', () => {
    expect(describeMatch(teamSelector('db'))).toBe(
      'notMatched namespaceSelector (team=db) does not match namespace shop.',
    )
    expect(match(teamSelector('web')).type).toBe('matched')
  })

  it.each([
    [
      'match cluster-scoped objects',
      {
        resource: { group: 'rbac.authorization.k8s.io', version: 'v1', resource: 'clusterroles' },
        namespace: '',
      },
      'matched',
    ],
    [
      'use the new labels for a Namespace write',
      { ...namespaceRequest, object: toJsonObject({ metadata: { labels: { team: 'db' } } }) },
      'matched',
    ],
    [
      'use the stored labels for a Namespace delete',
      {
        ...namespaceRequest,
        operation: 'DELETE',
        namespace: 'shop',
        object: null,
        oldObject: toJsonObject({ metadata: { labels: { team: 'db' } } }),
      },
      'notMatched',
    ],
    [
      'use the stored labels for a Namespace subresource',
      { ...namespaceRequest, operation: 'UPDATE', subresource: 'finalize', namespace: 'shop' },
      'notMatched',
    ],
  ] as const)('%s', (_title, request, expected) => {
    const rules = [rule({ apiGroups: ['*'], resources: ['*', '*/*'] })]
    expect(match({ rules, ...teamSelector('db') }, request as Partial<TraceRequest>).type).toBe(expected)
  })

  it('match NotIn if the key is absent', () => {
    const namespaceSelector = {
      matchExpressions: [{ key: 'runlevel', operator: 'NotIn', values: ['0', '1'] }],
    }
    expect(match({ namespaceSelector }).type).toBe('matched')
  })

  it('fail an otherwise matching request with 404 if the namespace is missing', () => {
    const missingNamespace = { namespace: 'missing' }
    expect(match(teamSelector('web'), missingNamespace)).toMatchObject({
      type: 'error',
      status: { code: 404, reason: 'NotFound', message: 'namespaces "missing" not found' },
    })
    expect(match({ ...teamSelector('web'), ...appsRules('*') }, missingNamespace).type).toBe('notMatched')
    const objectSelector = { matchLabels: { app: 'y' } }
    expect(match({ ...teamSelector('web'), objectSelector }, missingNamespace).type).toBe('notMatched')
  })

  it('fail with 500 for an unknown operator', () => {
    const namespaceSelector = { matchExpressions: [{ key: 'a', operator: 'Like', values: ['b'] }] }
    expect(match({ namespaceSelector })).toMatchObject({
      status: {
        code: 500,
        message: 'Internal error occurred: "Like" is not a valid label selector operator',
      },
    })
  })

  it('give an unknown result while the namespace is loading', () => {
    const lists = { Namespace: { state: 'loading' } } as const
    expect(describeMatch(teamSelector('web'), {}, { lists })).toBe(
      'unknown Cannot evaluate namespaceSelector: namespace shop is still loading.',
    )
  })
})

const appSelector = { objectSelector: { matchLabels: { app: 'x' } } }
const objectWithLabels = (labels: object) => toJsonObject({ metadata: { labels } })

describe('object selectors', () => {
  it.each([
    ['match the new object', { object: objectWithLabels({ app: 'x' }) }, 'matched'],
    [
      'match the old object',
      { operation: 'UPDATE', object: objectWithLabels({}), oldObject: objectWithLabels({ app: 'x' }) },
      'matched',
    ],
    [
      'do not match if neither object has the label',
      { operation: 'UPDATE', object: objectWithLabels({}), oldObject: objectWithLabels({}) },
      'notMatched',
    ],
    [
      'match the old object of a delete',
      { operation: 'DELETE', object: null, oldObject: objectWithLabels({ app: 'x' }) },
      'matched',
    ],
  ] as const)('%s', (_title, request, expected) => {
    expect(match(appSelector, request).type).toBe(expected)
  })

  it('never match CONNECT, even with NotIn', () => {
    const objectSelector = { matchExpressions: [{ key: 'run', operator: 'NotIn', values: ['1'] }] }
    expect(match({ objectSelector }, { object: objectWithLabels({}) }).type).toBe('matched')
    expect(
      match({ objectSelector }, { operation: 'CONNECT', object: toJsonObject({ kind: 'PodExecOptions' }) })
        .type,
    ).toBe('notMatched')
  })

  it('give an unknown result without an object', () => {
    expect(describeMatch(appSelector, { isObjectKnown: false })).toBe(
      'unknown The result of objectSelector depends on the object’s labels.',
    )
    expect(match({}, { isObjectKnown: false }).type).toBe('matched')
  })

  it('mark the result as content-dependent', () => {
    expect(match(appSelector)).toMatchObject({ dependsOnContent: true })
    expect(match({})).toMatchObject({ dependsOnContent: false })
  })
})

describe('exemptions', () => {
  const admissionConfigRequest = (kind: string, resource: string): Partial<TraceRequest> => ({
    resource: { group: 'admissionregistration.k8s.io', version: 'v1', resource },
    kind: { group: 'admissionregistration.k8s.io', version: 'v1', kind },
    namespace: '',
  })
  const wildcardRules = [rule({ apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'] })]
  const wildcardPolicy = policy('p', { matchConstraints: { resourceRules: wildcardRules } })

  it.each([
    'ValidatingWebhookConfiguration',
    'MutatingWebhookConfiguration',
    'ValidatingAdmissionPolicy',
    'ValidatingAdmissionPolicyBinding',
    'MutatingAdmissionPolicy',
    'MutatingAdmissionPolicyBinding',
  ])('skips webhooks for a %s', kind => {
    expect(describeMatch({ rules: wildcardRules }, admissionConfigRequest(kind, 'x'))).toBe(
      `notMatched Webhooks are never called for a ${kind}.`,
    )
  })

  it.each([
    ['validatingadmissionpolicybindings', 'notMatched'],
    ['validatingwebhookconfigurations', 'matched'],
  ])('reports a wildcard policy on %s as %s', (resource, expected) => {
    expect(
      matchPolicy(
        readPolicy(wildcardPolicy),
        createRequest(admissionConfigRequest('X', resource)),
        createClusterState(),
      ).type,
    ).toBe(expected)
  })

  it('exempts SelfSubjectAccessReviews from policies but not webhooks', () => {
    const reviewRequest = {
      resource: { group: 'authorization.k8s.io', version: 'v1', resource: 'selfsubjectaccessreviews' },
      namespace: '',
    }
    expect(match({ rules: wildcardRules }, reviewRequest).type).toBe('matched')
    expect(
      matchPolicy(readPolicy(wildcardPolicy), createRequest(reviewRequest), createClusterState()).type,
    ).toBe('notMatched')
  })

  it('skips mutating policies for deletes', () => {
    const mutatingPolicy = { ...wildcardPolicy, kind: 'MutatingAdmissionPolicy' }
    expect(
      matchPolicy(readPolicy(mutatingPolicy), createRequest({ operation: 'DELETE' }), createClusterState())
        .reason,
    ).toBe('Mutating policies are not evaluated for DELETE.')
  })
})

describe('policies', () => {
  const matchWithConstraints = (matchConstraints: object, request: Partial<TraceRequest> = {}) =>
    matchPolicy(
      readPolicy(policy('p', { matchConstraints })),
      createRequest(request),
      createClusterState({ objects: shopObjects }),
    )

  it('apply exclusions to equivalent versions', () => {
    const resourceRules = [rule({ apiGroups: ['*'], apiVersions: ['*'], resources: ['*'] })]
    expect(
      matchWithConstraints({ resourceRules, excludeResourceRules: [hpaRule('v1')] }, hpaRequest),
    ).toMatchObject({
      type: 'notMatched',
      field: 'excludeResourceRules[0]',
      reason: 'excludeResourceRules[0] excludes horizontalpodautoscalers.',
    })
    expect(
      matchWithConstraints(
        { resourceRules, excludeResourceRules: [hpaRule('v1')], matchPolicy: 'Exact' },
        hpaRequest,
      ).type,
    ).toBe('matched')
  })

  it.each([
    ['a', 'matched'],
    ['b', 'notMatched'],
    ['', 'notMatched'],
  ])('check resourceNames: the name "%s" is %s', (name, expected) => {
    expect(matchWithConstraints({ resourceRules: [rule({ resourceNames: ['a'] })] }, { name }).type).toBe(
      expected,
    )
  })

  it('do not match an unnamed request by resourceNames, and report why', () => {
    const resourceRules = [rule({ resourceNames: ['a'] })]
    expect(matchWithConstraints({ resourceRules }, { name: '', operation: 'DELETE' }).reason).toBe(
      'resourceRules[0].resourceNames (a) does not include a request without a name.',
    )
  })

  it('are narrowed by bindings, which match everything by default', () => {
    const matchWithBinding = (spec: object) =>
      matchBinding(
        readBinding(binding('p', spec)),
        createRequest(),
        createClusterState({ objects: shopObjects }),
      )
    expect(matchWithBinding({}).type).toBe('matched')
    expect(matchWithBinding({ matchResources: {} }).type).toBe('matched')
    expect(matchWithBinding({ matchResources: teamSelector('db') }).reason).toBe(
      'namespaceSelector (team=db) does not match namespace shop.',
    )
  })
})
