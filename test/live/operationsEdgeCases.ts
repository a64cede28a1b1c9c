import { expect, it } from 'vitest'
import type { OperationType } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { at, listAt, textAt } from '#shared/kube/index.ts'
import { connectEngine, type EngineUnderTest } from './operationsEngine.ts'

const signal = new AbortController().signal
const bytes = (text: string) => new TextEncoder().encode(text)

/** Defines edge-case tests for operations. The cluster must contain `operationObjects`. */
export function defineEdgeCaseTests(getHarness: () => EngineUnderTest): void {
  it.each(Object.entries(cases))('%s', (_name, run) => run(getHarness()))
}

const cases: Readonly<Record<string, (harness: EngineUnderTest) => Promise<void>>> = {
  'keeps the order of environment variables and appends new ones': async harness => {
    const ref = harness.ref('cronjobs.batch', 'nightly', 'ops')
    const setEnv = async (env: Record<string, string | null>) => {
      await harness.execute({ type: 'containers', containers: { main: { env } } }, ref)
      const [main] = listAt(
        await harness.get(ref),
        'spec',
        'jobTemplate',
        'spec',
        'template',
        'spec',
        'containers',
      )
      return listAt(main, 'env')
        .map(variable => `${textAt(variable, 'name')}=${textAt(variable, 'value')}`)
        .join(' ')
    }
    expect(await setEnv({ A: '1', B: '2', C: '3' })).toBe('A=1 B=2 C=3')
    expect(await setEnv({ D: '$(A)', C: '4', B: null, A: '5' })).toBe('A=5 C=4 D=$(A)')
    expect(await setEnv({ A: null, C: null, D: null })).toBe('')
  },
  'a bulk operation skips unchanged objects, and a retry does not bypass a rejection': async harness => {
    const refs = ['raced', 'frozen'].map(name => harness.ref('configmaps', name, 'ops'))
    const labelOperation = { type: 'labels', changes: { bulk: 'yes' } } as const
    await harness.execute(labelOperation, ...refs.slice(1))
    expect((await harness.execute(labelOperation, ...refs)).steps.map(({ phase }) => phase)).toEqual([
      'done',
      'unchanged',
    ])
    const run = await harness.send(await harness.plan({ type: 'keys', set: { b: bytes('1') } }, ...refs))
    await run.finished()
    await expect(run.retry()).rejects.toThrow(/frozen.* immutable/)
  },
  'preserves concurrent changes to other keys and rejects a stale edit of the same key': async harness => {
    const ref = harness.ref('configmaps', 'raced', 'ops')
    const plan = await harness.plan({ type: 'keys', set: { mine: bytes('1') } }, ref)
    await harness.execute({ type: 'keys', set: { theirs: bytes('2') } }, ref)
    await (await harness.send(plan)).finished()
    expect(at(await harness.get(ref), 'data')).toMatchObject({ mine: '1', theirs: '2' })
    const planWithOriginal = (original: string) =>
      harness.plan({ type: 'keys', set: { theirs: bytes('3') }, expected: { theirs: bytes(original) } }, ref)
    await expect(planWithOriginal('1')).rejects.toThrow(/Another client changed the key theirs/)
    expect((await planWithOriginal('2')).canSend).toBe(true)
  },
  'preserves a taint that was added after the review': async harness => {
    const ref = harness.ref('nodes', 'node-1')
    const plan = (key: string) =>
      harness.plan({ type: 'taints', set: [{ key, value: '', effect: 'PreferNoSchedule' }], remove: [] }, ref)
    const stalePlan = await plan('mine')
    await (await harness.send(await plan('theirs'))).finished()
    expect((await (await harness.send(stalePlan)).finished()).steps).toMatchObject([
      { error: { kind: 'conflict' } },
    ])
    expect(listAt(await harness.get(ref), 'spec', 'taints')).toMatchObject([{ key: 'theirs' }])
  },
  'removes the metadata and spec finalizers of a namespace together': async harness => {
    await harness.cluster.apply(
      'apiVersion: v1\nkind: Namespace\nmetadata: {name: both, finalizers: [a.dev/a, b.dev/b]}',
    )
    const ref = harness.ref('namespaces', 'both')
    await harness.execute({ type: 'removeFinalizers', finalizers: ['kubernetes', 'a.dev/a'] }, ref)
    const { metadata, spec } = await harness.get(ref)
    expect([metadata.finalizers, spec]).toEqual([['b.dev/b'], {}])
  },
  'shows the CSR subject, needs only the approver role and reports missing permissions': async harness => {
    await harness.cluster.apply(approverRbac)
    const viewer = await connectEngine(harness.cluster, harness.cluster.userKubeconfig('viewer'))
    const getDenial = (type: OperationType, ...targets: ObjectRef[]) =>
      viewer.engine.handlers['operations.denial']({ context: viewer.context, type, targets }, signal)
    try {
      const ref = harness.ref('certificatesigningrequests', 'open')
      await expect.poll(() => getDenial('approve', ref)).toBeNull()
      expect(await getDenial('evict', harness.ref('pods', 'db-0', 'ops'))).toContain(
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
      expect((await (await viewer.send(plan)).finished()).steps).toMatchObject([{ phase: 'done' }])
    } finally {
      await viewer.stop()
    }
  },
}

const approverRbac = `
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
