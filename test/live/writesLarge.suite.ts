/** Tests applying many documents, and one very large document. */
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { printYaml } from '#shared/diff/index.ts'
import { isMapping, type ObjectRef } from '#shared/kube/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { eventually } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'
import { startWriteHarness, type WriteHarness } from './writesEngine.ts'

let cluster: Cluster
let app: WriteHarness
const signal = new AbortController().signal

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startWriteHarness(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
})

it('applies many documents with progress, and resumes after a cancellation', async () => {
  const count = isSoak ? 500 : 120
  const text = Array.from(
    { length: count },
    (_, index) =>
      `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: many-${index} }\ndata: { n: "${index}" }\n`,
  ).join('---\n')
  const plan = await app.plan(text)
  expect(plan.steps).toHaveLength(count)
  const id = await app.send(plan)
  await eventually('some documents are applied', () => app.getRun(id).counts.done >= count / 10)
  await app.engine.handlers['writes.cancelRun']({ id }, signal)
  const canceled = app.getRun(id)
  expect(canceled).toMatchObject({ phase: 'cancelled', canResume: true })
  expect(canceled.counts.sending).toBe(0)
  expect(canceled.counts.waiting + canceled.counts.done).toBe(count)
  await app.engine.handlers['writes.resumeRun']({ id }, signal)
  const run = await app.waitForRun(id)
  const list = await app.engine.contexts
    .get(app.context)
    .list({ group: '', version: 'v1', resource: 'configmaps' })
  const appliedCount = list.items.filter(({ metadata }) => metadata.name.startsWith('many-')).length
  reportFigure(
    'writes.documents',
    `${appliedCount}/${count}`,
    'documents applied, canceled and resumed',
    'all',
  )
  expect(appliedCount).toBe(count)
  expect(run).toMatchObject({ phase: 'done', counts: { done: count } })
})

const crds = { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' }

/** Each field adds about 60 kB of YAML, for a total of 1.4 MB in soak tests. */
const topLevelFieldCount = isSoak ? 24 : 3

/** A CRD whose schema has many fields with long descriptions. */
function buildLargeCrd(): string {
  const sentence =
    'A long description of this field, like those that schema generators copy from Go comments. '
  const buildProperties = (depth: number): object =>
    Object.fromEntries(
      Array.from({ length: depth === 0 ? topLevelFieldCount : 6 }, (_, index) => [
        `field${index}`,
        depth === 3
          ? { type: 'string', description: sentence.repeat(2) }
          : { type: 'object', description: sentence, properties: buildProperties(depth + 1) },
      ]),
    )
  return printYaml({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'larges.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'larges', singular: 'large', kind: 'Large', listKind: 'LargeList' },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: {
            openAPIV3Schema: {
              type: 'object',
              properties: { spec: { type: 'object', properties: buildProperties(0) } },
            },
          },
        },
      ],
    },
  })
}

it('opens, edits and applies a large CRD', async () => {
  const text = buildLargeCrd()
  const bytes = Buffer.byteLength(text)
  expect((await app.write(text)).phase).toBe('done')
  const ref: ObjectRef = { resource: crds, namespace: '', name: 'larges.example.com' }
  const { handlers } = app.engine
  const eventLoopDelay = monitorEventLoopDelay({ resolution: 5 })
  const timed = async <T>(name: string, work: () => Promise<T>, budgetMs: number): Promise<T> => {
    const startedAt = performance.now()
    const result = await work()
    reportFigure(`writes.large.${name}`, Math.round(performance.now() - startedAt), 'ms', `<= ${budgetMs}`)
    return result
  }
  const { id } = await timed(
    'open',
    () => handlers['writes.openDraft']({ context: app.context, ref }, signal),
    2000,
  )
  const original = app.getDraft(id).text
  reportFigure('writes.large.size', Math.round(bytes / 1000), 'kB', isSoak ? '>= 1300' : 'report')
  const edited = original.replace('A long description', 'An edited description')
  expect(edited).not.toBe(original)
  eventLoopDelay.enable()
  await timed('save', () => handlers['writes.saveDraft']({ id, text: edited }, signal), 1000)
  const plan = await timed('plan', () => app.plan(edited, { draft: id }), 5000)
  eventLoopDelay.disable()
  reportFigure('writes.large.blocked', Math.round(eventLoopDelay.max / 1e6), 'ms at most', '<= 50')
  expect(plan.steps[0]?.changes).toHaveLength(1)
  expect(plan.steps[0]?.problem).toBeUndefined()
  await handlers['writes.rebase']({ id, text: edited }, signal)
  const run = await app.waitForRun(await app.send(plan))
  expect(run.phase).toBe('done')
  const { spec } = await app.get(ref)
  expect(isMapping(spec) && JSON.stringify(spec)).toContain('An edited description')
})
