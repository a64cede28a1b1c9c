import { expect, it } from 'vitest'
import type { Trace, TraceRequest } from '#shared/apiserver/request/types.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import {
  binding,
  createClusterState,
  createRequest,
  mutatingBinding,
  mutatingPolicy,
  namespaceNamed,
  policy,
  rule,
  toJsonObject,
  webhooks,
} from '#test/support/admission/traceCluster.ts'
import { createDefaultServiceAccount } from './controlPlaneDefaults.ts'
import { explainPodOutcome, findUnmodeledKind, formatPodHeadline } from './headline.ts'
import { traceWithPods } from './podTrace.ts'

const deployment = toJsonObject({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'a', namespace: 'shop' },
  spec: {
    selector: { matchLabels: { app: 'a' } },
    template: { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'a', image: 'a:1' }] } },
  },
})
const deploymentRules = [rule({ apiGroups: ['apps'], resources: ['deployments'] })]
const podPolicy = (expression: string): readonly KubeObject[] => [
  policy('pods', {
    matchConstraints: { resourceRules: [rule({ resources: ['pods'] })] },
    validations: [{ expression }],
  }),
  binding('pods'),
]
const requireTeamPolicy = podPolicy("'team' in object.metadata.labels")

function traceDeployment(objects: readonly KubeObject[], overrides: Partial<TraceRequest> = {}): Trace {
  const request = createRequest({
    resource: { group: 'apps', version: 'v1', resource: 'deployments' },
    kind: { group: 'apps', version: 'v1', kind: 'Deployment' },
    object: deployment,
    ...overrides,
  })
  return traceWithPods(
    request,
    createClusterState({
      objects: [namespaceNamed('shop'), createDefaultServiceAccount('shop'), ...objects],
    }),
  )
}

it('traces the Pod as a separate request by the ReplicaSet controller', () => {
  const controllerExpression =
    "request.userInfo.username == 'system:serviceaccount:kube-system:replicaset-controller'"
  expect(traceDeployment(podPolicy(controllerExpression)).pods?.verdict).toBe('allowed')
  expect(traceDeployment(requireTeamPolicy)).toMatchObject({
    verdict: 'allowed',
    pods: { verdict: 'denied' },
  })
})

it('builds the Pod from the mutated template', () => {
  const patch = "[JSONPatch{op: 'add', path: '/spec/template/metadata/labels/team', value: 'a'}]"
  const addTeamPolicy = mutatingPolicy('team', patch, {
    matchConstraints: { resourceRules: deploymentRules },
  })
  expect(traceDeployment([...requireTeamPolicy, addTeamPolicy, mutatingBinding('team')]).pods?.verdict).toBe(
    'allowed',
  )
})

it('reports an unknown Pod verdict if a webhook may mutate the template, unless the template is unchanged', () => {
  const webhook = webhooks('Mutating', 'm', { rules: deploymentRules })
  expect(traceDeployment([webhook]).pods?.verdict).toBe('unknown')
  const { verdict, pods } = traceDeployment([...requireTeamPolicy, webhook])
  expect(pods && [formatPodHeadline('Deployment', verdict, pods), explainPodOutcome(pods)]).toEqual([
    'The result for the Deployment is unknown, and its Pods may be denied',
    expect.stringMatching(/^Unless h0\.m\.example\.com changes the Pod: .*'pods'/),
  ])
  const stored = traceDeployment([]).objects.at(-1) ?? null
  const update = traceDeployment([...requireTeamPolicy, webhook], {
    operation: 'UPDATE',
    object: stored,
    oldObject: stored,
  })
  expect(update.pods?.verdict).toBe('denied')
})

it('does not trace a Pod for a denied workload, a deletion or a subresource', () => {
  const denyingPolicy = policy('deny-all', {
    matchConstraints: { resourceRules: deploymentRules },
    validations: [{ expression: 'false' }],
  })
  expect(traceDeployment([denyingPolicy, binding('deny-all')]).pods).toBeUndefined()
  expect(
    traceDeployment([], { operation: 'DELETE', object: null, oldObject: deployment }).pods,
  ).toBeUndefined()
  expect(
    traceDeployment([], { operation: 'UPDATE', subresource: 'status', oldObject: deployment }).pods,
  ).toBeUndefined()
})

it('reports a kind without local validation rules, unless a dry run has validated the object', () => {
  const step = {
    phase: 'schema',
    kind: 'Lease',
    name: '',
    round: 0,
    outcome: 'passed',
    reason: '',
    isUnmodeled: true,
  } as const
  expect(findUnmodeledKind({ steps: [{ ...step, certainty: 'predicted' }] })).toBe('Lease')
  expect(findUnmodeledKind({ steps: [{ ...step, certainty: 'observed' }] })).toBeNull()
})
