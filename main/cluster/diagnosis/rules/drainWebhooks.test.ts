import { expect, it } from 'vitest'
import { readWebhooks } from '#main/features/admission/webhooks.ts'
import { runSteps } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createModel } from '#test/support/clusterModel.ts'
import {
  inNamespace,
  object,
  rule,
  validatingConfiguration,
  webhook,
} from '#test/support/platform/objects.ts'
import { runningStatus } from '#test/support/randomApplications.ts'
import { findBlockingWebhooks } from './drainWebhooks.ts'

/** A webhook in a namespace of the same name, with one Pod on each of `nodes`. */
function backend(
  name: string,
  nodes: string[],
  { admits = name, owner = 'ReplicaSet', fields = {}, namesPods = true, isTierInTemplate = true } = {},
) {
  const ownerReferences = owner ? [{ apiVersion: 'apps/v1', kind: owner, name, controller: true }] : []
  const pods = nodes.map((nodeName, index) =>
    object(
      'v1',
      'Pod',
      `${name}/pod-${index}`,
      { spec: { nodeName, containers: [] }, status: runningStatus },
      { labels: { app: name, tier: 'system' }, ownerReferences },
    ),
  )
  const endpoints = pods.map(({ metadata }) =>
    namesPods ? { targetRef: { kind: 'Pod', name: metadata.name } } : {},
  )
  return [
    ...pods,
    object('apps/v1', 'ReplicaSet', `${name}/${name}`, {
      spec: {
        template: {
          metadata: { labels: { app: name, ...(isTierInTemplate && { tier: 'system' }) } },
          spec: { containers: [] },
        },
      },
    }),
    object('v1', 'Namespace', name, {}, { labels: { 'kubernetes.io/metadata.name': name } }),
    object('v1', 'Service', `${name}/hook`, { spec: { selector: { app: name }, ports: [{ port: 443 }] } }),
    object(
      'discovery.k8s.io/v1',
      'EndpointSlice',
      `${name}/hook`,
      { endpoints },
      { labels: { 'kubernetes.io/service-name': 'hook' } },
    ),
    validatingConfiguration(
      name,
      webhook(name, { namespace: name, name: 'hook' }, rule('', 'pods'), {
        ...inNamespace(admits),
        ...fields,
      }),
    ),
  ]
}

const pdb = (disruptionsAllowed: number) =>
  object('policy/v1', 'PodDisruptionBudget', 'a/hook', {
    spec: { selector: {} },
    status: { disruptionsAllowed },
  })
const tier = (operator: string) => ({
  fields: { objectSelector: { matchExpressions: [{ key: 'tier', operator }] } },
})

function check(objects: KubeObject[], { hidden = {}, status = 'working', metricsError = '' } = {}) {
  const model = createModel(objects, { hidden })
  const observed = readWebhooks(model.sources, () => expect.unreachable()).webhooks.map(entry => ({
    object: { kind: '', namespace: '', name: entry.webhook.name, ref: null },
    entry: { ...entry, problems: entry.problems.filter(({ id }) => id !== 'ca-bundle-missing') },
    health: { status } as never,
  }))
  const { blockers, gaps } = runSteps(findBlockingWebhooks(model, observed, metricsError || undefined))
  return { names: blockers.map(({ object }) => object.name).join(), gaps }
}

it.each([
  ['one replica', backend('a', ['n1']), 'a'],
  ['one replica with a budget', [...backend('a', ['n1']), pdb(0)], 'a'],
  ['replicas on one node', backend('a', ['n1', 'n1']), 'a'],
  ['replicas on one node with a budget', [...backend('a', ['n1', 'n1']), pdb(1)], ''],
  ['a budget that protects no replica', [...backend('a', ['n1', 'n1']), pdb(2)], 'a'],
  ['replicas on two nodes', backend('a', ['n1', 'n2']), ''],
  ['a DaemonSet', backend('a', ['n1'], { owner: 'DaemonSet' }), ''],
  ['failurePolicy Ignore', backend('a', ['n1'], { fields: { failurePolicy: 'Ignore' } }), ''],
  ['a Pod label that exempts it', backend('a', ['n1'], tier('DoesNotExist')), ''],
  ['a Pod label that selects it', backend('a', ['n1'], tier('Exists')), 'a'],
  ['a Pod without a controller', backend('a', ['n1'], { ...tier('DoesNotExist'), owner: '' }), 'a'],
  [
    'a cycle on one node',
    [...backend('a', ['n1'], { admits: 'b' }), ...backend('b', ['n1'], { admits: 'a' })],
    'a,b',
  ],
  [
    'a cycle on two nodes',
    [...backend('a', ['n1'], { admits: 'b' }), ...backend('b', ['n2'], { admits: 'a' })],
    '',
  ],
])('predicts the recovery of a webhook with %s', (_name, objects, names) => {
  expect(check(objects)).toEqual({ names, gaps: [] })
})

it.each(['Pod', 'EndpointSlice', 'Namespace'])('is incomplete if %s objects cannot be read', kind => {
  expect(check(backend('a', ['n1']), { hidden: { [kind]: 'unreadable' } })).toEqual({
    names: '',
    gaps: [expect.stringContaining('Webhook a may block drains.')],
  })
})

it.each([
  ['a label that exempts only its running Pod', { ...tier('DoesNotExist'), isTierInTemplate: false }],
  ['a label that selects only its running Pod', { ...tier('Exists'), isTierInTemplate: false }],
  [
    'a match condition',
    { fields: { matchConditions: [{ name: 'c', expression: 'request.namespace != "a"' }] } },
  ],
])('does not know whether a webhook with %s recovers', (_name, options) => {
  expect(check(backend('a', ['n1'], options))).toEqual({
    names: '',
    gaps: [expect.stringContaining('admitted by a,')],
  })
  expect(check(backend('a', ['n1', 'n2'], options))).toEqual({ names: '', gaps: [] })
})

it('is incomplete if the endpoints do not name their Pods', () => {
  expect(check(backend('a', ['n1'], { namesPods: false })).gaps).toEqual([
    expect.stringContaining('must admit its own Pods'),
  ])
})

it.each([
  { status: 'notVerified', metricsError: 'Forbidden.', gapCount: 1 },
  { status: 'working', metricsError: 'Forbidden.', gapCount: 0 },
  { status: 'notVerified', metricsError: '', gapCount: 0 },
])('reports unreadable metrics only if they could hide a blocker: %j', ({ gapCount, ...options }) => {
  expect(check(backend('a', ['n1', 'n2']), options).gaps).toHaveLength(gapCount)
})
