import { expect, it } from 'vitest'
import { createBundleDecoder } from '#main/features/admission/index.ts'
import { readWebhooks } from '#main/features/admission/webhooks.ts'
import { runSteps } from '#shared/async/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { createForecastInput, namespaceWithAccount, node, running } from '#test/support/forecastInput.ts'
import {
  inNamespace,
  object,
  rule,
  validatingConfiguration,
  webhook,
} from '#test/support/platform/objects.ts'
import { TestCa } from '#test/support/session/certificates.ts'
import { findBlockingWebhooks } from './drainWebhooks.ts'

const caBundle = btoa(new TestCa('test').pair.cert)

/** A webhook in a namespace of the same name, with one Pod on each of `nodes`. */
function backend(
  name: string,
  nodes: string[],
  {
    admits = name,
    owner = 'ReplicaSet',
    fields = {},
    hasSelector = true,
    isTierInTemplate = true,
    pod = {},
  } = {},
) {
  const labels = { tier: 'system' }
  const [workload] = running(owner, `${name}/${name}`, nodes, { pod, labels: isTierInTemplate ? labels : {} })
  const [, ...pods] = running(owner, `${name}/${name}`, nodes, { labels })
  const endpoints = pods.map(({ metadata }) =>
    hasSelector ? { targetRef: { kind: 'Pod', name: metadata.name } } : {},
  )
  return [
    ...(owner
      ? [workload, ...pods]
      : pods.map(item => ({ ...item, metadata: { ...item.metadata, ownerReferences: [] } }))),
    ...namespaceWithAccount(name),
    object('v1', 'Service', `${name}/hook`, {
      spec: { selector: hasSelector ? { app: name } : {}, ports: [{ port: 443 }] },
    }),
    object(
      'discovery.k8s.io/v1',
      'EndpointSlice',
      `${name}/hook`,
      { endpoints },
      { labels: { 'kubernetes.io/service-name': 'hook' } },
    ),
    validatingConfiguration(
      name,
      webhook(name, {}, rule('', 'pods'), {
        clientConfig: { caBundle, service: { namespace: name, name: 'hook' } },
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

function check(
  objects: KubeObject[],
  { forbidden = [] as string[], status = 'working', metricsError = '' } = {},
) {
  const input = createForecastInput([node('n1'), node('n2'), ...objects], [], forbidden)
  const observed = readWebhooks(input.model.sources, createBundleDecoder()).webhooks.map(entry => ({
    object: { kind: '', namespace: '', name: entry.webhook.name, ref: null },
    entry,
    health: { status } as never,
  }))
  const { blockers, gaps } = runSteps(findBlockingWebhooks(input, observed, metricsError || undefined))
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
  [
    'a label that exempts only its running Pod',
    backend('a', ['n1'], { ...tier('DoesNotExist'), isTierInTemplate: false }),
    'a',
  ],
  [
    'a label that selects only its running Pod',
    backend('a', ['n1'], { ...tier('Exists'), isTierInTemplate: false }),
    '',
  ],
  [
    'a match condition that exempts it',
    backend('a', ['n1'], {
      fields: { matchConditions: [{ name: 'c', expression: 'request.namespace != "a"' }] },
    }),
    '',
  ],
  [
    'a missing ServiceAccount',
    backend('a', ['n1'], { ...tier('DoesNotExist'), pod: { serviceAccountName: 'gone' } }),
    'a',
  ],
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
  expect(check(backend('a', ['n1']), { forbidden: [kind] }).gaps).not.toEqual([])
})

it('is incomplete if the endpoints do not name their Pods', () => {
  expect(check(backend('a', ['n1'], { hasSelector: false })).gaps).toEqual([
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
