/** Compares who-can, escalation paths and flow control with the real API server. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { at, type KubeObject, textAt } from '#shared/kube/index.ts'
import { findEscalationPaths } from '#shared/rbac/escalation.ts'
import { escalationRules } from '#shared/rbac/escalationRules.ts'
import { classifyRequest, orderFlowSchemas } from '#shared/rbac/flowControl.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { createMinimalRbac } from '#shared/rbac/permissions.ts'
import {
  type AccessRequest,
  accessRequest,
  identityOfSubject,
  type RbacSubject,
  subjectKey,
  userSubject,
} from '#shared/rbac/subjects.ts'
import { inParallel, until } from '../admission/objectWriter.ts'
import { ApiServer } from '../admission/server.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { PodGenerator } from './podRandom.ts'
import { sharedCluster } from './sharedCluster.ts'

const seed = Number(process.env.ACCESS_SEED ?? 21)
const totalRequests = Number(process.env.ACCESS_COUNT ?? (isSoak ? 500 : 100))
/** Used only for its seeded random helpers. */
const random = new PodGenerator(seed)
const rbacPath = '/apis/rbac.authorization.k8s.io/v1'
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
  `${rbacPath}${metadata.namespace ? `/namespaces/${metadata.namespace}` : ''}/${kind.toLowerCase()}s`

/**
 * Replaces the RBAC objects and waits for the authorizer to load them. It has done so once it honors marker
 * roles and bindings (namespaced and cluster-wide), which are created last.
 */
async function replaceObjects(objects: readonly KubeObject[]) {
  const marker = `mark-${Math.random().toString(36).slice(2)}`
  const markerRequests = ['', 'vault'].map(namespace =>
    accessRequest('get', `${marker}${namespace}`, namespace),
  )
  for (const object of [
    ...objects,
    ...markerRequests.flatMap(request => createMinimalRbac(userSubject('marker'), request)),
  ]) {
    await server.call('DELETE', `${pathOf(object)}/${object.metadata.name}`)
    const { code, body } = await server.call('POST', pathOf(object), { body: object })
    expect(code, JSON.stringify(body)).toBe(201)
  }
  for (const request of markerRequests)
    await until('the marker', () => isAllowedByServer(userSubject('marker'), request), Boolean)
}

async function isAllowedByServer(subject: RbacSubject, { verb, path, ...attributes }: AccessRequest) {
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
      (await server.list(`${rbacPath}/${kind.toLowerCase()}s`)).map(item => ({ ...item, kind })),
    ),
  )
  return new AccessModel(lists.flat())
}

const pickSome = <T>(list: readonly T[], max: number) => [
  ...new Set([random.pick(list), ...random.pickMany(list, max - 1)]),
]
const groupSubject = (name: string): RbacSubject => ({ kind: 'Group', name, namespace: '' })
const users = [
  'ada',
  'bob',
  'system:anonymous',
  'system:serviceaccount:one:web',
  'system:serviceaccount:two:web',
].map(userSubject)

describe('who-can', () => {
  const subjects = [
    ...users,
    ...['devs', 'system:serviceaccounts:one', 'system:serviceaccounts', 'system:unauthenticated'].map(
      groupSubject,
    ),
  ]
  const randomRule = (canHaveUrls: boolean) => ({
    verbs: pickSome(['get', 'list', 'create', 'update', '*'], 2),
    ...(canHaveUrls && random.chance(0.2)
      ? { nonResourceURLs: pickSome(['*', '/logs', '/logs/*', '/debug*'], 2) }
      : {
          apiGroups: pickSome(['', '', 'apps', '*'], 2),
          resources: pickSome(
            ['pods', 'deployments', '*', 'pods/*', 'pods/log', '*/log', '*/scale', 'deployments/scale'],
            3,
          ),
          ...random.maybe(0.25, 'resourceNames', () => pickSome(['a', 'b'], 2)),
        }),
  })
  function randomRbacObjects() {
    return ['', ...namespaces].flatMap(namespace =>
      ['r1', 'r2', 'r3'].flatMap(name => {
        const kind = namespace === '' ? 'ClusterRole' : 'Role'
        const metadata = { name, ...(namespace === '' ? {} : { namespace }) }
        const boundSubjects = pickSome(subjects, 2).map(subject => {
          if (subject.kind !== 'ServiceAccount') return { kind: subject.kind, name: subject.name }
          return random.pick([
            subject,
            { kind: 'User', name: identityOfSubject(subject).username },
            namespace === '' ? subject : { ...subject, namespace: '' },
          ])
        })
        const roleRef = {
          kind: random.pick([kind, 'ClusterRole']),
          name: random.pick(['r1', 'r2', 'r3', 'view', 'missing']),
        }
        return [
          {
            apiVersion,
            kind,
            metadata,
            rules: pickSome([1, 2, 3], 3).map(() => randomRule(namespace === '')),
          },
          { apiVersion, kind: `${kind}Binding`, metadata, roleRef, subjects: boundSubjects },
        ]
      }),
    )
  }
  const randomRequest = (): AccessRequest =>
    random.chance(0.15)
      ? {
          ...accessRequest('get', ''),
          path: random.pick(['/logs', '/logs/a', '/debug/x', '/version', '/api']),
        }
      : accessRequest(
          random.pick(['get', 'list', 'create', 'delete']),
          random.pick(['pods', 'pods/log', 'deployments.apps', 'deployments.apps/scale', 'pods.apps']),
          random.pick(['', ...namespaces]),
          random.pick(['', 'a', 'c']),
        )

  it('lists exactly the subjects that the API server allows', {
    timeout: 300_000 + totalRequests * 200,
  }, async () => {
    const mismatches: string[] = []
    let allowedCount = 0
    let rbacObjects: KubeObject[] = []
    for (let requestCount = 0; requestCount < totalRequests; requestCount += 50) {
      rbacObjects = randomRbacObjects()
      await replaceObjects(rbacObjects)
      const model = await readModel()
      await inParallel(Array.from({ length: 50 }, randomRequest), 6, async request => {
        const listedSubjects = model.whoCan(request)
        const listedKeys = new Set(listedSubjects.map(subjectKey))
        // Every listed subject must be allowed, and every allowed one must be listed itself or through a group.
        for (const subject of new Map(
          [...subjects, ...listedSubjects.slice(0, 6)].map(item => [subjectKey(item), item]),
        ).values()) {
          const isListed = [subject, ...identityOfSubject(subject).groups.map(groupSubject)].some(item =>
            listedKeys.has(subjectKey(item)),
          )
          if (isListed) allowedCount++
          if (isListed !== (await isAllowedByServer(subject, request)))
            mismatches.push(JSON.stringify({ subject, request, isListed }))
        }
      })
    }
    for (const object of rbacObjects) await server.call('DELETE', `${pathOf(object)}/${object.metadata.name}`)
    reportFigure(
      'access.whoCan.wrong',
      mismatches.length,
      `results for ${totalRequests} requests with seed ${seed}`,
      '0',
    )
    expect(mismatches).toEqual([])
    expect(allowedCount).toBeGreaterThan(totalRequests)
  })
})

describe('escalation', () => {
  const admin = userSubject('system:serviceaccount:vault:admin')
  const serviceAccountUses = {
    pods: [{ namespace: 'vault', name: 'agent', serviceAccount: 'admin' }],
    tokens: [],
  }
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
  /**
   * The permissions that each escalation rule needs, as [verb, resource, namespace, name]. User `<rule>` gets
   * them all. User `no-<rule>` gets the last one only for another name or namespace.
   */
  const permissionsByRule: Record<string, readonly (readonly [string, string, string?, string?])[]> = {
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
  let escalationPaths: ReturnType<typeof findEscalationPaths>

  beforeAll(async () => {
    const grants = Object.entries(permissionsByRule).flatMap(([id, permissions]) => {
      const requests = permissions.map(permission => accessRequest(...permission))
      const last = requests.at(-1) as AccessRequest
      const insufficientRequests = [
        ...requests.slice(0, -1),
        last.name === '' ? { ...last, namespace: 'one' } : { ...last, name: 'other' },
      ]
      return [
        ...requests.flatMap(item => createMinimalRbac(userSubject(id), item)),
        ...insufficientRequests.flatMap(item => createMinimalRbac(userSubject(`no-${id}`), item)),
      ]
    })
    const intermediateAccount = userSubject('system:serviceaccount:two:hop')
    await replaceObjects([
      ...grants,
      adminBinding('vault-admin', admin),
      ...createMinimalRbac(intermediateAccount, accessRequest('create', 'pods', 'vault')),
      ...createMinimalRbac(
        userSubject('multi-step'),
        accessRequest('create', 'serviceaccounts/token', 'two', 'hop'),
      ),
    ])
    await server.call('POST', '/api/v1/namespaces/vault/serviceaccounts', {
      body: { metadata: { name: 'admin' } },
    })
    escalationPaths = findEscalationPaths(await readModel(), serviceAccountUses)
  })

  const stepsOf = (name: string) => escalationPaths.find(({ subject }) => subject.name === name)?.steps

  it.each(escalationRules.map(({ id }) => id))(
    '%s: access reviews confirm that the path exists only with all permissions',
    async id => {
      const [step, ...rest] = stepsOf(id) ?? []
      expect([step?.rule, step?.isAssumed, rest]).toEqual([id, false, []])
      const reviewAll = (name: string) =>
        Promise.all(
          (step?.permissions ?? []).map(({ request }) => isAllowedByServer(userSubject(name), request)),
        )
      expect(await reviewAll(id)).not.toContain(false)
      expect(stepsOf(`no-${id}`)).toBeUndefined()
      expect(await reviewAll(`no-${id}`)).toContain(false)
    },
  )

  it.each([
    [
      'bind',
      'POST',
      `${rbacPath}/clusterrolebindings`,
      adminBinding('self-granted', { kind: 'User', name: 'bind' }),
    ],
    [
      'escalate',
      'PATCH',
      `${rbacPath}/clusterroles/escalate-patch-clusterroles`,
      { rules: [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }] },
    ],
    ['token-request', 'POST', '/api/v1/namespaces/vault/serviceaccounts/admin/token', { spec: {} }],
  ])('%s: a dry run confirms the step', async (id, method, path, body) => {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
    const getStatusCode = async (user: string) =>
      (await server.call(method, path, { body, type, query: { dryRun: 'All' }, as: { user } })).code
    expect(await getStatusCode(id)).toBeLessThan(300)
    expect(await getStatusCode(`no-${id}`)).toBe(403)
  })

  it('finds multi-step paths and flags those that use default bindings', () => {
    expect(stepsOf('multi-step')).toMatchObject([
      { rule: 'token-request', to: { name: 'hop' } },
      { rule: 'create-pod', to: admin },
    ])
    expect(
      escalationPaths
        .filter(({ subject }) => subject.namespace === 'kube-system')
        .map(({ isDefault }) => isDefault),
    ).toContain(true)
    expect(
      escalationPaths.filter(({ subject, isDefault }) => subject.namespace === 'kube-system' && !isDefault),
    ).toEqual([])
  })
})

it('predicts the FlowSchema and priority level of a request', async () => {
  const flowControlPath = '/apis/flowcontrol.apiserver.k8s.io/v1'
  const subjects = [
    ...['ada', 'bob'].map(name => ({ kind: 'User', user: { name } })),
    ...['devs', 'system:serviceaccounts:two'].map(name => ({ kind: 'Group', group: { name } })),
    ...['web', '*'].map(name => ({ kind: 'ServiceAccount', serviceAccount: { namespace: 'one', name } })),
  ]
  const pickOrWildcard = (list: string[]) => (random.chance(0.35) ? ['*'] : pickSome(list, 2))
  const createFlowSchema = (name: string, matchingPrecedence: number, level: string, rules: object[]) =>
    server.call('POST', `${flowControlPath}/flowschemas`, {
      body: {
        metadata: { name },
        spec: { matchingPrecedence, priorityLevelConfiguration: { name: level }, rules },
      },
    })
  for (let index = 0; index < 30; index++) {
    const { code } = await createFlowSchema(
      `random-${index}`,
      random.pick([300, 400, 400, 950]),
      random.pick(['workload-high', 'workload-low', 'system', 'missing']),
      [
        {
          subjects: pickSome(subjects, 2),
          resourceRules: [
            {
              verbs: pickOrWildcard(['get', 'list', 'delete']),
              apiGroups: pickOrWildcard(['', 'apps']),
              resources: pickOrWildcard(['pods', 'pods/status', 'deployments']),
              namespaces: pickOrWildcard(namespaces),
              clusterScope: random.chance(0.5),
            },
          ],
          nonResourceRules: [
            { verbs: ['get'], nonResourceURLs: pickSome(['/version', '/logs', '/debug/*'], 1) },
          ],
        },
      ],
    )
    expect(code).toBe(201)
  }
  const markerSchema = await createFlowSchema('last', 2, 'system', [
    {
      subjects: [{ kind: 'User', user: { name: 'marker' } }],
      nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
    },
  ])
  await until(
    'the FlowSchemas',
    () => server.call('GET', '/version', { as: { user: 'marker' } }),
    ({ flowControlUids }) => flowControlUids?.[0] === textAt(markerSchema.body, 'metadata', 'uid'),
  )
  const levels = await server.list(`${flowControlPath}/prioritylevelconfigurations`)
  const orderedSchemas = orderFlowSchemas(await server.list(`${flowControlPath}/flowschemas`), levels)
  const matchedSchemaNames = new Set<string>()
  for (let index = 0; index < 200; index++) {
    const identity = identityOfSubject(
      random.pick([...users, userSubject('system:serviceaccount:one:other')]),
    )
    const user = { ...identity, groups: [...identity.groups, ...random.pickMany(['devs'], 1)] }
    const verb = random.pick(['get', 'list', 'delete'])
    const namespace = random.pick(verb === 'list' ? ['', ...namespaces] : namespaces)
    const resourceRequest = accessRequest(
      verb,
      random.pick(['pods', 'deployments.apps', ...(verb === 'get' ? ['pods/status'] : [])]),
      namespace,
      verb === 'list' ? '' : 'absent',
    )
    const request = random.chance(0.2)
      ? {
          ...accessRequest('get', ''),
          path: random.pick(['/version', '/logs/absent', '/logsx', '/debug/absent']),
        }
      : resourceRequest
    const segments = [
      request.group === '' ? 'api/v1' : 'apis/apps/v1',
      namespace && `namespaces/${namespace}`,
      request.resource,
      request.name,
      request.subresource,
    ]
    const { flowControlUids } = await server.call(
      request.verb === 'delete' ? 'DELETE' : 'GET',
      request.path || `/${segments.filter(Boolean).join('/')}`,
      { as: { user: user.username, groups: user.groups } },
    )
    const predicted = classifyRequest(orderedSchemas, user, request)?.schema
    const level = levels.find(({ metadata }) => metadata.name === predicted?.priorityLevel)
    expect([predicted?.uid, level?.metadata.uid], JSON.stringify({ user, request })).toEqual(flowControlUids)
    matchedSchemaNames.add(predicted?.name ?? '')
  }
  reportFigure('access.flowControl', '200/200', 'requests', 'all')
  expect(matchedSchemaNames.size).toBeGreaterThan(10)
})
