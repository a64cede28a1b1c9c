import type { SampleBuilder } from './builder.ts'
import { dayMs, makeObject, toTimestamp } from './objects.ts'

const groupSubject = (name: string) => ({ kind: 'Group', group: { name } })
const userSubject = (name: string) => ({ kind: 'User', user: { name } })
const serviceAccounts = (namespace: string) => ({
  kind: 'ServiceAccount',
  serviceAccount: { namespace, name: '*' },
})
const allUsers = [groupSubject('system:authenticated'), groupSubject('system:unauthenticated')]

const matchResources = (verbs: readonly string[], apiGroup: string, resource: string) => ({
  resourceRules: [
    { verbs, apiGroups: [apiGroup], resources: [resource], clusterScope: true, namespaces: ['*'] },
  ],
})
const matchUrls = (verb: string, ...nonResourceURLs: readonly string[]) => ({
  nonResourceRules: [{ verbs: [verb], nonResourceURLs }],
})
const allRequests = { ...matchResources(['*'], '*', '*'), ...matchUrls('*', '*') }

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
  groupSubject('system:nodes'),
  userSubject('system:kube-scheduler'),
  userSubject('system:kube-controller-manager'),
]

/** Name, precedence, priority level, subjects and requests. */
const flowSchemas: readonly (readonly [
  string,
  number,
  keyof typeof priorityLevels,
  readonly object[],
  object,
])[] = [
  ['exempt', 1, 'exempt', [groupSubject('system:masters')], allRequests],
  ['health-checks', 10, 'exempt', allUsers, matchUrls('get', '/healthz', '/livez', '/readyz')],
  [
    'control-plane',
    400,
    'control-plane',
    [...controlPlaneSubjects, serviceAccounts('kube-system')],
    allRequests,
  ],
  ['admission-backends', 1500, 'admission-backends', [serviceAccounts('platform')], allRequests],
  [
    'event-lists',
    7000,
    'bulk-reads',
    [groupSubject('system:serviceaccounts')],
    matchResources(['list'], '', 'events'),
  ],
  ['workloads', 8000, 'workloads', [groupSubject('system:serviceaccounts')], allRequests],
  ['interactive', 9500, 'interactive', [groupSubject('system:authenticated')], allRequests],
  ['catch-all', 10_000, 'catch-all', allUsers, allRequests],
]

/** FlowSchemas and priority levels. Every cluster has `exempt` and `catch-all`. */
export function addFlowControl(builder: SampleBuilder): void {
  const created = builder.ago(90 * dayMs)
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
