import { expect, it } from 'vitest'
import { commonKinds, IndexedGraph, internKind } from '#main/cluster/model/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import { createModel, diagnose, summarize } from '#test/support/clusterModel.ts'
import { object } from '#test/support/platform/objects.ts'
import { createChangeGenerator, runningStatus } from '#test/support/randomApplications.ts'
import { Candidates } from '../candidates.ts'

const service = (app: string) => object('v1', 'Service', 'shop/web', { spec: { selector: { app } } })
const pod = object(
  'v1',
  'Pod',
  'shop/web',
  { spec: { containers: [{ name: 'app' }] }, status: runningStatus },
  { labels: { app: 'web' } },
)

it('finds a misspelled selector in the planned state only', () => {
  const model = createModel([pod, service('web')])
  const planned = model.with(new Overlay([{ before: service('web'), after: service('wbe') }]))
  expect(diagnose(planned).problems).toMatchObject([{ title: 'Service web selects no Pods' }])
  expect(diagnose(model).problems).toEqual([])
})

it.each(['loading', 'unreadable'] as const)(
  'asks for Pods that are %s instead of calling them missing',
  state => {
    const required = new Set<string>()
    expect(
      diagnose(createModel([pod, service('web')], { hidden: { Pod: state }, required })).problems,
    ).toEqual([])
    expect(required).toContain('Pod')
  },
)

it('finds the same problems in stacked overlays as after the changes are made', () => {
  const codes = new Set<string>()
  for (let seed = 1; seed <= 200; seed++) {
    const { objects, changes } = createChangeGenerator(seed)
    changes(40)
    const model = createModel([...objects.values()])
    const before = diagnose(model).problems
    const { problems } = diagnose(model.with(new Overlay(changes(6))).with(new Overlay(changes(6))))
    expect(problems, `seed ${seed}`).toEqual(diagnose(createModel([...objects.values()])).problems)
    expect(diagnose(model).problems, `seed ${seed}`).toEqual(before)
    for (const { code } of problems) codes.add(code)
  }
  expect([...codes]).toEqual(
    expect.arrayContaining(['image', 'missing', 'networkPolicy', 'selector', 'servicePort', 'targetPort']),
  )
})

it('finds the same problems if it skips the objects that were healthy before', () => {
  const { objects, change } = createChangeGenerator(1)
  const scope = { kinds: commonKinds.map(internKind), namespace: '' }
  const graph = new IndexedGraph()
  const candidates = new Candidates(graph)
  let skippedCount = 0
  for (let step = 0; step < 1000; step++) {
    const { after, target } = change()
    graph.set(summarize(target).id, after ? summarize(after) : undefined)
    const { diagnosis, problems } = diagnose(createModel([], { graph, scope }), candidates.resources)
    expect(problems, `step ${step}`).toEqual(diagnose(createModel([...objects.values()])).problems)
    for (const [resource, targetIds] of diagnosis.healthy) candidates.markHealthy(resource, targetIds)
    skippedCount += diagnosis.healthy.size
  }
  expect(skippedCount).toBeGreaterThan(50)
})
