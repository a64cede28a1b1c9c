/** Compares who-can, escalation paths and flow control with the real API server. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { at, type KubeObject, textAt } from '#shared/kube/index.ts'
import { escalationPaths } from '#shared/rbac/escalation.ts'
import { escalationRules } from '#shared/rbac/escalationRules.ts'
import { classifyRequest, orderFlowSchemas } from '#shared/rbac/flowControl.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { minimalGrant } from '#shared/rbac/permissions.ts'
import {
  type AccessRequest,
  accessRequest,
  identityOfSubject,
  type RbacSubject,
  subjectKey,
  userSubject,
} from '#shared/rbac/subjects.ts'
import { ApiServer } from '../admission/server.ts'
import { inParallel, until } from '../admission/writing.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { figure } from './figures.ts'
import { PodMaker } from './podRandom.ts'
import { sharedCluster } from './sharedCluster.ts'

const seed = Number(process.env.ACCESS_SEED ?? 21)
const count = Number(process.env.ACCESS_COUNT ?? (isSoak ? 500 : 100))
const make = new PodMaker(seed)
const rbac = '/apis/rbac.authorization.k8s.io/v1'
const apiVersion = 'rbac.authorization.k8s.io/v1'
const namespaces = ['one', 'two']
let cluster: Cluster
let server: ApiServer

beforeAll(async () => {
  cluster = sharedCluster()
  server = new ApiServer(cluster)
  for (const name of [...namespaces, 'vault'])
    await server.call('POST', '/api/v1/namespaces', { body: { metadata: { name } } })
})
afterAll(async () => {
  server?.close()
})

const pathOf = ({ kind, metadata }: KubeObject) =>
  `${rbac}${metadata.namespace ? `/namespaces/${metadata.namespace}` : ''}/${kind.toLowerCase()}s`

/** Replaces the objects, and waits until the authorizer has seen a later change to each of the four kinds. */
async function put(objects: readonly KubeObject[]) {
  const mark = `mark-${Math.random().toString(36).slice(2)}`
  const marks = ['', 'vault'].map(namespace => accessRequest('get', `${mark}${namespace}`, namespace))
  for (const object of [
    ...objects,
    ...marks.flatMap(request => minimalGrant(userSubject('marker'), request)),
  ]) {
    await server.call('DELETE', `${pathOf(object)}/${object.metadata.name}`)
    const { code, body } = await server.call('POST', pathOf(object), { body: object })
    expect(code, JSON.stringify(body)).toBe(201)
  }
  for (const request of marks)
    await until('the marker', () => review(userSubject('marker'), request), Boolean)
}

async function review(subject: RbacSubject, { verb, path, ...attributes }: AccessRequest) {
  const { username: user, groups } = identityOfSubject(subject)
  const target =
    path === '' ? { resourceAttributes: { verb, ...attributes } } : { nonResourceAttributes: { verb, path } }
  const { code, body } = await server.call('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {
    body: { spec: { user, groups, ...target } },
  })
  expect(code).toBe(201)
  return at(body, 'status', 'allowed') === true
}

async function readModel() {
  const lists = await Promise.all(
    ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'].map(async kind =>
      (await server.list(`${rbac}/${kind.toLowerCase()}s`)).map(item => ({ ...item, kind })),
    ),
  )
  return new AccessModel(lists.flat())
}

const someOf = <T>(list: readonly T[], most: number) => [
  ...new Set([make.one(list), ...make.some(list, most - 1)]),
]
const group = (name: string): RbacSubject => ({ kind: 'Group', name, namespace: '' })
const people = [
  'ada',
  'bob',
  'system:anonymous',
  'system:serviceaccount:one:web',
  'system:serviceaccount:two:web',
].map(userSubject)

describe('who-can', () => {
  const subjects = [
    ...people,
    ...['devs', 'system:serviceaccounts:one', 'system:serviceaccounts', 'system:unauthenticated'].map(group),
  ]
  const rule = (mayHaveUrls: boolean) => ({
    verbs: someOf(['get', 'list', 'create', 'update', '*'], 2),
    ...(mayHaveUrls && make.chance(0.2)
      ? { nonResourceURLs: someOf(['*', '/logs', '/logs/*', '/debug*'], 2) }
      : {
          apiGroups: someOf(['', '', 'apps', '*'], 2),
          resources: someOf(
            ['pods', 'deployments', '*', 'pods/*', 'pods/log', '*/log', '*/scale', 'deployments/scale'],
            3,
          ),
          ...make.maybe(0.25, 'resourceNames', () => someOf(['a', 'b'], 2)),
        }),
  })
  function configuration() {
    return ['', ...namespaces].flatMap(namespace =>
      ['r1', 'r2', 'r3'].flatMap(name => {
        const kind = namespace === '' ? 'ClusterRole' : 'Role'
        const metadata = { name, ...(namespace === '' ? {} : { namespace }) }
        const bound = someOf(subjects, 2).map(subject => {
          if (subject.kind !== 'ServiceAccount') return { kind: subject.kind, name: subject.name }
          return make.one([
            subject,
            { kind: 'User', name: identityOfSubject(subject).username },
            namespace === '' ? subject : { ...subject, namespace: '' },
          ])
        })
        const roleRef = {
          kind: make.one([kind, 'ClusterRole']),
          name: make.one(['r1', 'r2', 'r3', 'view', 'missing']),
        }
        return [
          { apiVersion, kind, metadata, rules: someOf([1, 2, 3], 3).map(() => rule(namespace === '')) },
          { apiVersion, kind: `${kind}Binding`, metadata, roleRef, subjects: bound },
        ]
      }),
    )
  }
  const question = (): AccessRequest =>
    make.chance(0.15)
      ? { ...accessRequest('get', ''), path: make.one(['/logs', '/logs/a', '/debug/x', '/version', '/api']) }
      : accessRequest(
          make.one(['get', 'list', 'create', 'delete']),
          make.one(['pods', 'pods/log', 'deployments.apps', 'deployments.apps/scale', 'pods.apps']),
          make.one(['', ...namespaces]),
          make.one(['', 'a', 'c']),
        )

  it('names exactly the subjects that the API server allows', {
    timeout: 300_000 + count * 200,
  }, async () => {
    const wrong: string[] = []
    let allowed = 0
    let created: KubeObject[] = []
    for (let asked = 0; asked < count; asked += 50) {
      created = configuration()
      await put(created)
      const model = await readModel()
      await inParallel(Array.from({ length: 50 }, question), 6, async request => {
        const listed = model.whoCan(request)
        const keys = new Set(listed.map(subjectKey))
        // Every listed subject must be allowed, and every allowed one must be listed itself or through a group.
        for (const subject of new Map(
          [...subjects, ...listed.slice(0, 6)].map(each => [subjectKey(each), each]),
        ).values()) {
          const isListed = [subject, ...identityOfSubject(subject).groups.map(group)].some(each =>
            keys.has(subjectKey(each)),
          )
          if (isListed) allowed++
          if (isListed !== (await review(subject, request)))
            wrong.push(JSON.stringify({ subject, request, isListed }))
        }
      })
    }
    for (const object of created) await server.call('DELETE', `${pathOf(object)}/${object.metadata.name}`)
    figure('access.whoCan.wrong', wrong.length, `answers to ${count} questions of seed ${seed}`, '0')
    expect(wrong).toEqual([])
    expect(allowed).toBeGreaterThan(count)
  })
})

describe('escalation', () => {
  const admin = userSubject('system:serviceaccount:vault:admin')
  const uses = { pods: [{ namespace: 'vault', name: 'agent', serviceAccount: 'admin' }], tokens: [] }
  const roles = 'clusterroles.rbac.authorization.k8s.io'
  const bindings = 'clusterrolebindings.rbac.authorization.k8s.io'
  const csr = 'certificatesigningrequests.certificates.k8s.io'
  const adminBinding = (name: string, subject: object) => ({
    apiVersion,
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [subject],
  })
  /** The permissions of each rule. In the negative case, the last one is given for another name or namespace. */
  const cases: Record<string, readonly (readonly [string, string, string?, string?])[]> = {
    bind: [
      ['create', bindings],
      ['bind', roles, '', 'cluster-admin'],
    ],
    escalate: [
      ['patch', roles],
      ['escalate', roles],
    ],
    impersonate: [['impersonate', 'serviceaccounts', 'vault', 'admin']],
    'impersonate-constrained': [
      ['impersonate-on:serviceaccount:create', bindings],
      ['impersonate:serviceaccount', 'serviceaccounts.authentication.k8s.io', 'vault', 'admin'],
    ],
    'token-request': [['create', 'serviceaccounts/token', 'vault', 'admin']],
    'token-secret': [
      ['get', 'secrets', 'vault'],
      ['create', 'secrets', 'vault'],
    ],
    'create-pod': [['create', 'jobs.batch', 'vault']],
    'enter-pod': [['create', 'pods/exec', 'vault', 'agent']],
    'approve-csr': [
      ['create', csr],
      ['update', `${csr}/approval`],
      ['approve', 'signers.certificates.k8s.io', '', 'kubernetes.io/kube-apiserver-client'],
    ],
    'node-proxy': [['get', 'nodes/proxy']],
    admission: [['create', 'mutatingwebhookconfigurations.admissionregistration.k8s.io']],
  }
  let paths: ReturnType<typeof escalationPaths>

  beforeAll(async () => {
    const grants = Object.entries(cases).flatMap(([id, permissions]) => {
      const requests = permissions.map(permission => accessRequest(...permission))
      const last = requests.at(-1) as AccessRequest
      const weakened = [
        ...requests.slice(0, -1),
        last.name === '' ? { ...last, namespace: 'one' } : { ...last, name: 'other' },
      ]
      return [
        ...requests.flatMap(each => minimalGrant(userSubject(id), each)),
        ...weakened.flatMap(each => minimalGrant(userSubject(`no-${id}`), each)),
      ]
    })
    const hop = userSubject('system:serviceaccount:two:hop')
    await put([
      ...grants,
      adminBinding('vault-admin', admin),
      ...minimalGrant(hop, accessRequest('create', 'pods', 'vault')),
      ...minimalGrant(userSubject('far'), accessRequest('create', 'serviceaccounts/token', 'two', 'hop')),
    ])
    await server.call('POST', '/api/v1/namespaces/vault/serviceaccounts', {
      body: { metadata: { name: 'admin' } },
    })
    paths = escalationPaths(await readModel(), uses)
  })

  const stepsOf = (name: string) => paths.find(({ subject }) => subject.name === name)?.steps

  it.each(escalationRules.map(({ id }) => id))(
    '%s: access reviews confirm the path, and its absence',
    async id => {
      const [step, ...rest] = stepsOf(id) ?? []
      expect([step?.rule, step?.isAssumed, rest]).toEqual([id, false, []])
      const answers = (name: string) =>
        Promise.all((step?.permissions ?? []).map(({ request }) => review(userSubject(name), request)))
      expect(await answers(id)).not.toContain(false)
      expect(stepsOf(`no-${id}`)).toBeUndefined()
      expect(await answers(`no-${id}`)).toContain(false)
    },
  )

  it.each([
    ['bind', 'POST', `${rbac}/clusterrolebindings`, adminBinding('mine', { kind: 'User', name: 'bind' })],
    [
      'escalate',
      'PATCH',
      `${rbac}/clusterroles/escalate-patch-clusterroles`,
      { rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }] },
    ],
    ['token-request', 'POST', '/api/v1/namespaces/vault/serviceaccounts/admin/token', { spec: {} }],
  ])('%s: a dry run confirms the step', async (id, method, path, body) => {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
    const code = async (user: string) =>
      (await server.call(method, path, { body, type, query: { dryRun: 'All' }, as: { user } })).code
    expect(await code(id)).toBeLessThan(300)
    expect(await code(`no-${id}`)).toBe(403)
  })

  it('follows several steps, and marks the paths of default bindings', () => {
    expect(stepsOf('far')).toMatchObject([
      { rule: 'token-request', to: { name: 'hop' } },
      { rule: 'create-pod', to: admin },
    ])
    expect(
      paths.filter(({ subject }) => subject.namespace === 'kube-system').map(({ isDefault }) => isDefault),
    ).toContain(true)
    expect(
      paths.filter(({ subject, isDefault }) => subject.namespace === 'kube-system' && !isDefault),
    ).toEqual([])
  })
})

it('predicts the FlowSchema and priority level of a request', async () => {
  const api = '/apis/flowcontrol.apiserver.k8s.io/v1'
  const subjects = [
    ...['ada', 'bob'].map(name => ({ kind: 'User', user: { name } })),
    ...['devs', 'system:serviceaccounts:two'].map(name => ({ kind: 'Group', group: { name } })),
    ...['web', '*'].map(name => ({ kind: 'ServiceAccount', serviceAccount: { namespace: 'one', name } })),
  ]
  const orAll = (list: string[]) => (make.chance(0.35) ? ['*'] : someOf(list, 2))
  const schema = (name: string, matchingPrecedence: number, level: string, rules: object[]) =>
    server.call('POST', `${api}/flowschemas`, {
      body: {
        metadata: { name },
        spec: { matchingPrecedence, priorityLevelConfiguration: { name: level }, rules },
      },
    })
  for (let index = 0; index < 30; index++) {
    const { code } = await schema(
      `random-${index}`,
      make.one([300, 400, 400, 950]),
      make.one(['workload-high', 'workload-low', 'system', 'missing']),
      [
        {
          subjects: someOf(subjects, 2),
          resourceRules: [
            {
              verbs: orAll(['get', 'list', 'delete']),
              apiGroups: orAll(['', 'apps']),
              resources: orAll(['pods', 'pods/status', 'deployments']),
              namespaces: orAll(namespaces),
              clusterScope: make.chance(0.5),
            },
          ],
          nonResourceRules: [
            { verbs: ['get'], nonResourceURLs: someOf(['/version', '/logs', '/debug/*'], 1) },
          ],
        },
      ],
    )
    expect(code).toBe(201)
  }
  const last = await schema('last', 2, 'system', [
    {
      subjects: [{ kind: 'User', user: { name: 'marker' } }],
      nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
    },
  ])
  await until(
    'the FlowSchemas',
    () => server.call('GET', '/version', { as: { user: 'marker' } }),
    ({ flow }) => flow?.[0] === textAt(last.body, 'metadata', 'uid'),
  )
  const levels = await server.list(`${api}/prioritylevelconfigurations`)
  const ordered = orderFlowSchemas(await server.list(`${api}/flowschemas`), levels)
  const seen = new Set<string>()
  for (let index = 0; index < 200; index++) {
    const identity = identityOfSubject(make.one([...people, userSubject('system:serviceaccount:one:other')]))
    const user = { ...identity, groups: [...identity.groups, ...make.some(['devs'], 1)] }
    const verb = make.one(['get', 'list', 'delete'])
    const namespace = make.one(verb === 'list' ? ['', ...namespaces] : namespaces)
    const resource = accessRequest(
      verb,
      make.one(['pods', 'deployments.apps', ...(verb === 'get' ? ['pods/status'] : [])]),
      namespace,
      verb === 'list' ? '' : 'absent',
    )
    const request = make.chance(0.2)
      ? {
          ...accessRequest('get', ''),
          path: make.one(['/version', '/logs/absent', '/logsx', '/debug/absent']),
        }
      : resource
    const segments = [
      request.group === '' ? 'api/v1' : 'apis/apps/v1',
      namespace && `namespaces/${namespace}`,
      request.resource,
      request.name,
      request.subresource,
    ]
    const { flow } = await server.call(
      request.verb === 'delete' ? 'DELETE' : 'GET',
      request.path || `/${segments.filter(Boolean).join('/')}`,
      { as: { user: user.username, groups: user.groups } },
    )
    const predicted = classifyRequest(ordered, user, request)?.schema
    const level = levels.find(({ metadata }) => metadata.name === predicted?.priorityLevel)
    expect([predicted?.uid, level?.metadata.uid], JSON.stringify({ user, request })).toEqual(flow)
    seen.add(predicted?.name ?? '')
  }
  figure('access.flowControl', '200/200', 'requests', 'all')
  expect(seen.size).toBeGreaterThan(10)
})
