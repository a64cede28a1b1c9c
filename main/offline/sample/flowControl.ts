import type { SampleBuilder } from './builder.ts'
import { days, makeObject, toTimestamp } from './objects.ts'

const group = (name: string) => ({ kind: 'Group', group: { name } })
const user = (name: string) => ({ kind: 'User', user: { name } })
const serviceAccounts = (namespace: string) => ({
  kind: 'ServiceAccount',
  serviceAccount: { namespace, name: '*' },
})
const allUsers = [group('system:authenticated'), group('system:unauthenticated')]

const resources = (verbs: readonly string[], apiGroup: string, resource: string) => ({
  resourceRules: [
    { verbs, apiGroups: [apiGroup], resources: [resource], clusterScope: true, namespaces: ['*'] },
  ],
})
const urls = (verb: string, ...nonResourceURLs: readonly string[]) => ({
  nonResourceRules: [{ verbs: [verb], nonResourceURLs }],
})
const allRequests = { ...resources(['*'], '*', '*'), ...urls('*', '*') }

const makeLimitedLevel = (nominalConcurrencyShares: number, lendablePercent: number, queues: number) => ({
  type: 'Limited',
  limited: {
    nominalConcurrencyShares,
    lendablePercent,
    limitResponse:
      queues === 0
        ? { type: 'Reject' }
        : { type: 'Queue', queuing: { queues, handSize: 4, queueLengthLimit: 50 } },
  },
})

const priorityLevels = {
  exempt: { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } },
  'control-plane': makeLimitedLevel(60, 25, 64),
  'admission-backends': makeLimitedLevel(30, 0, 16),
  workloads: makeLimitedLevel(80, 75, 128),
  'bulk-reads': makeLimitedLevel(5, 0, 0),
  interactive: makeLimitedLevel(20, 50, 64),
  'catch-all': makeLimitedLevel(5, 0, 0),
}

const controlPlaneSubjects = [
  group('system:nodes'),
  user('system:kube-scheduler'),
  user('system:kube-controller-manager'),
]

/** Name, precedence, priority level, subjects and requests. */
const flowSchemas: readonly (readonly [
  string,
  number,
  keyof typeof priorityLevels,
  readonly object[],
  object,
])[] = [
  ['exempt', 1, 'exempt', [group('system:masters')], allRequests],
  ['health-checks', 10, 'exempt', allUsers, urls('get', '/healthz', '/livez', '/readyz')],
  [
    'control-plane',
    400,
    'control-plane',
    [...controlPlaneSubjects, serviceAccounts('kube-system')],
    allRequests,
  ],
  ['admission-backends', 1500, 'admission-backends', [serviceAccounts('platform')], allRequests],
  ['event-lists', 7000, 'bulk-reads', [group('system:serviceaccounts')], resources(['list'], '', 'events')],
  ['workloads', 8000, 'workloads', [group('system:serviceaccounts')], allRequests],
  ['interactive', 9500, 'interactive', [group('system:authenticated')], allRequests],
  ['catch-all', 10_000, 'catch-all', allUsers, allRequests],
]

/** FlowSchemas and priority levels. Every cluster has `exempt` and `catch-all`. */
export function addFlowControl(builder: SampleBuilder): void {
  const created = builder.ago(90 * days)
  const add = (kind: 'FlowSchema' | 'PriorityLevelConfiguration', name: string, content: object): void => {
    const manager = ['exempt', 'catch-all'].includes(name) ? 'kube-apiserver' : 'argocd-controller'
    builder.apply(makeObject(kind, '', name, created, { generation: 1, ...content }), { manager })
  }
  for (const [name, spec] of Object.entries(priorityLevels))
    add('PriorityLevelConfiguration', name, { spec, status: {} })
  for (const [name, matchingPrecedence, level, subjects, requests] of flowSchemas)
    add('FlowSchema', name, {
      spec: {
        matchingPrecedence,
        priorityLevelConfiguration: { name: level },
        ...(level === 'exempt' ? {} : { distinguisherMethod: { type: 'ByUser' } }),
        rules: [{ subjects, ...requests }],
      },
      status: {
        conditions: [
          { type: 'Dangling', status: 'False', reason: 'Found', lastTransitionTime: toTimestamp(created) },
        ],
      },
    })
}
