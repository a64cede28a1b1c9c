/** The Access view and the impact of RBAC changes, on a real API server. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { AccessQuery, StreamSource } from '#shared/ipc/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { sharedCluster } from './sharedCluster.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

let cluster: Cluster
let admin: WriteHarness
let team: WriteHarness
const kubectl = (args: string) => cluster.kubectl(args.split(' '))
const roleManifest = (resources: readonly string[]) =>
  JSON.stringify({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'Role',
    metadata: { name: 'team', namespace: 'default' },
    rules: [
      { apiGroups: ['', 'rbac.authorization.k8s.io'], resources, verbs: ['get', 'list', 'watch', 'patch'] },
    ],
  })

beforeAll(async () => {
  cluster = sharedCluster()
  await cluster.apply(roleManifest(['secrets', 'roles', 'rolebindings']))
  await kubectl('create rolebinding team --role=team --user=team')
  admin = await startWriteHarness(cluster.kubeconfig)
  team = await startWriteHarness(cluster.userKubeconfig('team'))
})
afterAll(async () => {
  await Promise.all([admin?.stop(), team?.stop()])
})

function observe<Value>(stream: Pick<StreamSource<never, Value>, 'nextValue' | 'close'>) {
  let latest: Value | undefined
  const getLatest = () => {
    latest = stream.nextValue() ?? latest
    return latest
  }
  return {
    waitFor: (value: object) => expect.poll(getLatest).toMatchObject(value),
    close: () => stream.close(),
  }
}

function queryAccess({ engine, context }: WriteHarness, overrides: Partial<AccessQuery>) {
  const query = {
    type: 'whoCan',
    verb: 'get',
    resource: 'secrets',
    name: '',
    namespace: 'default',
    subject: '',
    ...overrides,
  } as const
  return observe(engine.handlers['access.view']({ context, query }, () => undefined))
}

const forcedApply = serverSideApply(true)

const arrayWithMatch = (value: object) => expect.arrayContaining([expect.objectContaining(value)])

it('confirms subjects with access reviews and picks up new bindings', async () => {
  const view = queryAccess(admin, {})
  const withConfirmedSubject = (name: string) =>
    arrayWithMatch({ name, review: expect.objectContaining({ state: 'allowed' }) })
  await view.waitFor({
    result: { subjects: withConfirmedSubject('team'), disagreements: [], warnings: [], isReviewing: false },
  })
  await kubectl('create rolebinding new-group --role=team --group=new-group')
  await view.waitFor({ result: { subjects: withConfirmedSubject('new-group') } })
  view.close()
})

it('lists a subject that can read only its own Namespace', async () => {
  await kubectl('create role namespace-reader --verb=get,list --resource=namespaces')
  await kubectl('create rolebinding namespace-reader --role=namespace-reader --user=tenant')
  const view = queryAccess(admin, { verb: 'list,get', resource: 'namespaces', namespace: '' })
  await view.waitFor({
    result: {
      subjects: arrayWithMatch({
        name: 'tenant',
        verbs: ['get'],
        review: expect.objectContaining({ state: 'allowed' }),
      }),
    },
  })
  view.close()
  const getExitCode = async (args: string) => (await kubectl(`get ${args} --as=tenant`)).code
  expect(await getExitCode('--raw /api/v1/namespaces/default')).toBe(0)
  expect(await getExitCode('namespaces --field-selector=metadata.name=default')).toBe(1)
})

it('works for a user who cannot read ClusterRoles or create reviews', async () => {
  const views = [
    queryAccess(team, { type: 'permissions' }),
    queryAccess(team, {}),
    queryAccess(team, { type: 'check', resource: 'pods' }),
  ] as const
  const rule = expect.objectContaining({ resources: expect.arrayContaining(['secrets']) })
  await views[0].waitFor({
    result: {
      isFromRulesReview: true,
      isComplete: true,
      rules: arrayWithMatch({ namespace: 'default', rule }),
    },
  })
  await views[1].waitFor({
    sources: arrayWithMatch({ kind: 'ClusterRoleBinding', state: 'unreadable' }),
    result: {
      subjects: arrayWithMatch({ name: 'team' }),
      warnings: [expect.stringContaining('Could not confirm')],
    },
  })
  await views[2].waitFor({
    result: { review: { state: 'denied' }, draft: expect.stringContaining('name: team-get-pods') },
  })
  for (const view of views) view.close()
})

it('predicts a lockout that the API server then enforces', async () => {
  const reducedRole = roleManifest(['roles', 'rolebindings'])
  const plan = await team.plan(reducedRole, { method: forcedApply })
  const impact = observe(
    team.engine.handlers['impact.ofPlan']({ plan: plan.id, steps: [0] }, () => undefined),
  )
  await impact.waitFor({ effects: arrayWithMatch({ id: 'lockout', severity: 'danger' }) })
  impact.close()
  await cluster.apply(reducedRole)
  const planUndo = async () =>
    JSON.stringify(
      (await team.plan(roleManifest(['secrets', 'roles', 'rolebindings']), { method: forcedApply })).steps,
    )
  await expect.poll(planUndo).toContain('not currently held')
})

it('warns a namespace administrator who removes their own binding to an unreadable ClusterRole', async () => {
  await kubectl('create rolebinding team-admin --clusterrole=admin --user=team')
  const binding = JSON.stringify({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleBinding',
    metadata: { name: 'team-admin', namespace: 'default' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'admin' },
    subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'successor' }],
  })
  await expect.poll(async () => (await kubectl('auth can-i create rolebindings --as=team')).code).toBe(0)
  const plan = await team.plan(binding, { method: forcedApply })
  const impact = observe(
    team.engine.handlers['impact.ofPlan']({ plan: plan.id, steps: [0] }, () => undefined),
  )
  await impact.waitFor({
    effects: [{ id: 'possibleLockout' }, { id: 'rolesLost' }, { id: 'rolesGained' }],
    gaps: expect.arrayContaining(['You cannot read all roles and bindings, so some effects may be missing.']),
  })
  impact.close()
})
