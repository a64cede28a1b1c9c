import { expect, it } from 'vitest'
import type { OperationType } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { type EngineUnderTest, engineOn } from './operationsEngine.ts'

const signal = new AbortController().signal
const bytes = (text: string) => new TextEncoder().encode(text)

/** Defines edge-case tests for operations. The cluster must contain `operationObjects`. */
export function operationRules(engine: () => EngineUnderTest): void {
  it.each(Object.entries(rules))('%s', (_name, rule) => rule(engine()))
}

const rules: Readonly<Record<string, (test: EngineUnderTest) => Promise<void>>> = {
  'keeps the order of environment variables and appends new ones': async test => {
    const ref = test.ref('cronjobs.batch', 'nightly', 'ops')
    const after = async (env: Record<string, string | null>) => {
      await test.carryOut({ type: 'containers', containers: { main: { env } } }, ref)
      const [main] = listAt(
        await test.get(ref),
        'spec',
        'jobTemplate',
        'spec',
        'template',
        'spec',
        'containers',
      )
      return listAt(main, 'env')
        .map(one => `${textAt(one, 'name')}=${textAt(one, 'value')}`)
        .join(' ')
    }
    expect(await after({ A: '1', B: '2', C: '3' })).toBe('A=1 B=2 C=3')
    expect(await after({ D: '$(A)', C: '4', B: null, A: '5' })).toBe('A=5 C=4 D=$(A)')
    expect(await after({ A: null, C: null, D: null })).toBe('')
  },
  'a bulk operation skips unchanged objects, and a retry does not bypass a rejection': async test => {
    const refs = ['raced', 'frozen'].map(name => test.ref('configmaps', name, 'ops'))
    const label = { type: 'labels', changes: { bulk: 'yes' } } as const
    await test.carryOut(label, ...refs.slice(1))
    expect((await test.carryOut(label, ...refs)).steps.map(({ phase }) => phase)).toEqual([
      'done',
      'unchanged',
    ])
    const run = await test.send(await test.plan({ type: 'keys', set: { b: bytes('1') } }, ...refs))
    await run.over()
    await expect(run.retry()).rejects.toThrow(/frozen.* immutable/)
  },
  'preserves concurrent changes to other keys and rejects a stale edit of the same key': async test => {
    const ref = test.ref('configmaps', 'raced', 'ops')
    const plan = await test.plan({ type: 'keys', set: { mine: bytes('1') } }, ref)
    await test.carryOut({ type: 'keys', set: { theirs: bytes('2') } }, ref)
    await (await test.send(plan)).over()
    expect(at(await test.get(ref), 'data')).toMatchObject({ mine: '1', theirs: '2' })
    const from = (shown: string) =>
      test.plan({ type: 'keys', set: { theirs: bytes('3') }, shown: { theirs: bytes(shown) } }, ref)
    await expect(from('1')).rejects.toThrow(/Another client changed the key theirs/)
    expect((await from('2')).canSend).toBe(true)
  },
  'preserves a taint that was added after the review': async test => {
    const ref = test.ref('nodes', 'node-1')
    const plan = (key: string) =>
      test.plan({ type: 'taints', set: [{ key, value: '', effect: 'PreferNoSchedule' }], remove: [] }, ref)
    const mine = await plan('mine')
    await (await test.send(await plan('theirs'))).over()
    expect((await (await test.send(mine)).over()).steps).toMatchObject([{ error: { kind: 'conflict' } }])
    expect(listAt(await test.get(ref), 'spec', 'taints')).toMatchObject([{ key: 'theirs' }])
  },
  'removes the metadata and spec finalizers of a namespace together': async test => {
    await test.cluster.apply(
      'apiVersion: v1\nkind: Namespace\nmetadata: {name: both, finalizers: [a.dev/a, b.dev/b]}',
    )
    const ref = test.ref('namespaces', 'both')
    await test.carryOut({ type: 'removeFinalizers', finalizers: ['kubernetes', 'a.dev/a'] }, ref)
    const { metadata, spec } = await test.get(ref)
    expect([metadata.finalizers, spec]).toEqual([['b.dev/b'], {}])
  },
  'shows the CSR subject, needs only the approver role and reports missing permissions': async test => {
    await test.cluster.apply(approver)
    const viewer = await engineOn(test.cluster, test.cluster.userKubeconfig('viewer'))
    const denial = (type: OperationType, ...targets: ObjectRef[]) =>
      viewer.engine.handlers['operations.denial']({ context: viewer.context, type, targets }, signal)
    try {
      const ref = test.ref('certificatesigningrequests', 'open')
      await expect.poll(() => denial('approve', ref)).toBeNull()
      expect(await denial('evict', test.ref('pods', 'db-0', 'ops'))).toContain(
        'No permission to create pods/eviction in namespace ops',
      )
      const plan = await viewer.plan({ type: 'approve', reason: '', message: '' }, ref)
      expect(plan.consequences).toMatchObject([
        {
          severity: 'danger',
          text: expect.stringContaining(
            'Subject and SANs: O=system:masters, CN=someone, DNS:a.test, IP:10.0.0.1.',
          ),
        },
      ])
      expect((await (await viewer.send(plan)).over()).steps).toMatchObject([{ phase: 'done' }])
    } finally {
      await viewer.stop()
    }
  },
}

const approver = `
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: approver}
rules:
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests], verbs: [get]}
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests/approval], resourceNames: [open], verbs: [update]}
  - {apiGroups: [certificates.k8s.io], resources: [signers], verbs: [approve]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: approver}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: approver}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
`
