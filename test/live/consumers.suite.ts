import { expect, it } from 'vitest'
import { container, object } from '../support/platform/objects.ts'
import { toManifest } from '../support/upgradeObjects.ts'
import { connectEngine } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'

it('finds the consumers of a Secret for a user who can list one namespace, but not watch it', async () => {
  const pod = (name: string, spec: object) =>
    object('v1', 'Pod', `consumers/${name}`, { spec: { containers: [container], ...spec } })
  const rbac = 'rbac.authorization.k8s.io/v1'
  const manifest = toManifest(
    object('v1', 'Namespace', 'consumers'),
    object('v1', 'ServiceAccount', 'consumers/default'),
    object('v1', 'Secret', 'consumers/db', { stringData: { password: 'a' } }),
    object(rbac, 'Role', 'consumers/lister', {
      rules: [{ apiGroups: [''], resources: ['*'], verbs: ['get', 'list'] }],
    }),
    object(rbac, 'RoleBinding', 'consumers/lister', {
      roleRef: { kind: 'Role', name: 'lister' },
      subjects: [{ kind: 'User', name: 'viewer' }],
    }),
    pod('reads', {
      containers: [
        {
          ...container,
          env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }],
        },
      ],
    }),
    pod('pulls', { imagePullSecrets: [{ name: 'db' }] }),
    pod('unrelated', {}),
  )
  await sharedCluster().apply(manifest)
  const viewer = await connectEngine(sharedCluster(), sharedCluster().userKubeconfig('viewer'))
  try {
    const secret = viewer.ref('secrets', 'db', 'consumers')
    await expect.poll(() => viewer.find(secret)).not.toBeNull()
    const plan = await viewer.plan(
      { type: 'delete', propagation: 'Background', grace: -1, preconditions: 'uid' },
      secret,
    )
    expect(plan.consequences.filter(({ refs }) => refs[0]?.kind === 'Pod')).toMatchObject([
      { severity: 'warning', refs: [{ ref: { name: 'pulls' } }] },
    ])
    expect(JSON.stringify(plan.consequences)).not.toContain('Use by Pods is unknown.')
    const removal = await viewer.plan({ type: 'keys', set: { password: null } }, secret)
    for (const change of [plan, removal])
      expect((await viewer.forecast(change)).breaks).toMatchObject([
        { when: 'later', affected: [{ name: 'reads' }] },
      ])
  } finally {
    await viewer.stop()
  }
})
