import { expect, it, vi } from 'vitest'
import type { KindWatchOptions, Sources } from '#main/cluster/live/index.ts'
import type { ObjectListState } from '#shared/kube/index.ts'
import { findEscalationPaths } from '#shared/rbac/escalation.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { createMinimalRbac } from '#shared/rbac/permissions.ts'
import { accessRequest, userSubject } from '#shared/rbac/subjects.ts'
import { RiskReader } from './risks.ts'
import type { EscalationJob } from './worker.ts'

const mockWatch = vi.hoisted(() => ({ pods: [] as readonly object[] }))

vi.mock('#main/cluster/live/index.ts', () => ({
  defineSummaryStore: () => null,
  KindWatch: class {
    get summaries() {
      return mockWatch.pods
    }
    getStatus = () => ({ state: 'live', error: null })
  },
}))

vi.mock('#main/platform/workers/jobWorker.ts', () => ({
  JobWorker: class {
    run = async (job: () => EscalationJob) =>
      findEscalationPaths(new AccessModel(job().objects), job().usages)
  },
}))

const watchOptions = {
  api: { session: { state: { get: () => ({}) } } },
  onChange: vi.fn(),
} as unknown as KindWatchOptions

const objects = [
  ...createMinimalRbac(userSubject('system:serviceaccount:ops:admin'), accessRequest('*', '*.*')),
  ...createMinimalRbac(userSubject('ada'), accessRequest('create', 'pods/exec', 'ops')),
]
const emptyList = { state: 'known', items: [], staleSince: null } as const

const rbac = { loadStates: [], gaps: [], objects, model: new AccessModel(objects) }

async function getEscalationSteps(pods: ObjectListState, reader = new RiskReader(watchOptions, true)) {
  const sources = { readKind: (_group, kind) => (kind === 'Pod' ? pods : emptyList) } as Sources
  // The first read starts the search, and the second returns its result.
  reader.read(sources, rbac)
  await new Promise(setImmediate)
  const { result } = reader.read(sources, rbac)
  return result?.paths.find(({ subject }) => subject.name === 'ada')?.steps
}

it('assumes a Pod exists if the snapshot may be missing Pods', async () => {
  expect(await getEscalationSteps(emptyList)).toBeUndefined()
  expect(
    await getEscalationSteps({
      ...emptyList,
      partialError: { kind: 'gone', message: 'Pods may be missing.' },
    }),
  ).toMatchObject([{ rule: 'enter-pod', isAssumed: true }])
})

it('reruns the search only if a changed Pod uses a ServiceAccount with an escalation path', async () => {
  const reader = new RiskReader(watchOptions, false)
  const getStepsWithPods = (...serviceAccounts: readonly string[]) => {
    mockWatch.pods = serviceAccounts.map(name => ({ namespace: 'ops', name, serviceAccount: name }))
    return getEscalationSteps(emptyList, reader)
  }
  expect(await getStepsWithPods('web')).toBeUndefined()
  const steps = await getStepsWithPods('web', 'admin')
  expect(steps).toMatchObject([{ rule: 'enter-pod', isAssumed: false }])
  expect(await getStepsWithPods('admin')).toBe(steps)
  expect(await getStepsWithPods()).toBeUndefined()
})
