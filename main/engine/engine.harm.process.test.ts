import { expect, it, onTestFinished, vi } from 'vitest'
import {
  crashing,
  deployment,
  engine,
  getProblems,
  object,
  openSnapshot,
  podSpec,
  running,
  setUpEngine,
} from '#test/support/snapshotMaps.ts'

setUpEngine()

it('ranks a workload that still has a ready Pod last', async () => {
  const context = await openSnapshot([
    ...deployment('api', [running, crashing, crashing]),
    ...deployment('web', [crashing]),
  ])
  expect(await getProblems(context)).toMatchObject([
    { responsibleObject: { name: 'web' }, harm: 'down' },
    { responsibleObject: { name: 'api' }, harm: 'atRisk' },
  ])
})

it('joins a Kustomization with its failed source', async () => {
  const failed = (reason: string) => ({ conditions: [{ type: 'Ready', status: 'False', reason }] })
  const context = await openSnapshot([
    object('GitRepository/apps', {
      apiVersion: 'source.toolkit.fluxcd.io/v1',
      status: failed('GitOperationFailed'),
    }),
    object('Kustomization/apps', {
      apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
      spec: { sourceRef: { kind: 'GitRepository', name: 'apps' } },
      status: failed('ArtifactFailed'),
    }),
  ])
  expect(await getProblems(context)).toMatchObject([
    { responsibleObject: { kind: 'GitRepository' }, affectedCount: 2 },
  ])
})

it('has one note and no rows for objects without a status', async () => {
  const context = await openSnapshot([
    object('Pod/web', { spec: podSpec() }),
    object('Node/a'),
    object('Deployment/web', { spec: { replicas: 1 } }),
  ])
  const stream = engine.handlers['graph.problems']({ context, isBackground: false }, () => undefined)
  onTestFinished(() => stream.close())
  const { problems, unreadable } = await vi.waitUntil(
    () => [stream.nextValue()].find(item => item?.complete),
    { timeout: 30_000 },
  )
  expect(problems).toEqual([])
  expect(unreadable.filter(({ kind }) => kind === 'Status')).toMatchObject([
    { error: { message: expect.stringContaining('3 objects with no status') } },
  ])
})

it('lists a failed Pod that a healthy Pod owns', async () => {
  const context = await openSnapshot([
    object('Pod/runner', { spec: podSpec(), status: running }),
    object('Pod/task', { owner: 'Pod/runner', spec: podSpec(), status: { phase: 'Failed' } }),
  ])
  expect(await getProblems(context)).toMatchObject([{ responsibleObject: { name: 'task' } }])
})
