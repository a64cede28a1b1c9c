import assert from 'node:assert/strict'
import type { Plan } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { pause } from './browser.ts'
import { percentile, report } from './figures.ts'
import { withFakeCluster } from './main.ts'
import { ownedPodRef } from './objects.ts'
import { withFolder } from './product.ts'

type Session = Parameters<Parameters<typeof withFakeCluster>[3]>[0]

const { namespace } = ownedPodRef
const rounds = 5
/** 60 Pods on each node. */
const objectsPerNode = 100
const drain = {
  type: 'drain',
  grace: -1,
  timeout: 0,
  deleteEmptyDir: true,
  deleteUnmanaged: true,
  podSelector: '',
} as const

/** Benchmarks forecasts with 200 webhooks and 300 policies. All applications share one namespace, which is the worst case. */
export async function benchForecast(): Promise<void> {
  for (const count of [2000, 20_000])
    await withFolder(folder =>
      withFakeCluster(
        folder,
        0,
        { applications: count, nodes: count / objectsPerNode, admission: 1, missingBackends: 0 },
        session => benchCluster(`forecast.${count}`, session),
      ),
    )
}

async function benchCluster(id: string, session: Session): Promise<void> {
  const { app, client, context } = session
  // Every open window has this stream.
  await client
    .open('graph.problems', { context, isBackground: true })
    .until(({ complete }) => complete, 60_000)
  const refTo = (group: string, resource: string, round: number) => ({
    resource: { group, version: 'v1', resource },
    namespace,
    name: `service-${round + 1}`,
  })
  const planAdd = (kind: string, ref: ObjectRef, path: string, value: unknown): Promise<Plan> =>
    client.call('writes.planPatch', {
      context,
      ref,
      kind,
      patch: JSON.stringify([{ op: 'add', path, value }]),
    })
  const admissionRef = (resource: string, name: string): ObjectRef => ({
    resource: { group: 'admissionregistration.k8s.io', version: 'v1', resource },
    namespace: '',
    name,
  })
  await measure(session, `${id}.selector`, '1000', 1, round =>
    planAdd('Service', refTo('', 'services', round), '/spec/selector/tier', 'misspelled'),
  )
  await measure(session, `${id}.restart`, '1000', 0, round =>
    client.call('operations.plan', {
      context,
      targets: [refTo('apps', 'deployments', round + rounds)],
      operation: { type: 'restart' },
    }),
  )
  await measure(session, `${id}.restart-80`, 'report', 0, () =>
    client.call('operations.plan', {
      context,
      targets: Array.from({ length: 80 }, (_, index) => refTo('apps', 'deployments', index)),
      operation: { type: 'restart' },
    }),
  )
  await measure(session, `${id}.drain`, '3000', 0, round =>
    client.call('operations.plan', {
      context,
      targets: [{ ...refTo('', 'nodes', round), namespace: '', name: `worker-${round + 1}` }],
      operation: drain,
    }),
  )
  await measure(session, `${id}.configmap`, '1000', 0, round =>
    planAdd('ConfigMap', refTo('', 'configmaps', round), '/data', { level: 'debug' }),
  )
  // The first webhook of each configuration matches Pods.
  for (const [name, field, value] of [
    ['timeout', 'timeoutSeconds', 5],
    ['pods', 'failurePolicy', 'Ignore'],
  ] as const)
    await measure(session, `${id}.webhook.${name}`, '1000', 0, round =>
      planAdd(
        'ValidatingWebhookConfiguration',
        admissionRef('validatingwebhookconfigurations', `hook-${2 * round}`),
        `/webhooks/0/${field}`,
        value,
      ),
    )
  // Every fifth policy matches the same resource.
  for (const [offset, resource] of ['pods', 'services'].entries())
    await measure(session, `${id}.policy.${resource}`, '1000', 0, round =>
      planAdd(
        'ValidatingAdmissionPolicy',
        admissionRef('validatingadmissionpolicies', `policy-${5 * round + offset}`),
        '/spec/validations/-',
        { expression: "object.metadata.name != 'banned'" },
      ),
    )

  await app.monitorEventLoop()
  const start = performance.now()
  const { risks, gaps } = await client
    .open('forecast.risks', { context })
    .until(({ complete }) => complete, 120_000)
  assert.deepEqual([...risks, ...gaps], [])
  report(`${id}.risks`, performance.now() - start, 'ms')
  report(`${id}.risks.longest-task`, (await app.loopStats()).longestTask, 'ms')
}

/** Measures from the finished dry runs to the final forecast. Each round changes another object. */
async function measure(
  { app, client }: Session,
  id: string,
  must: string,
  breakCount: number,
  createPlan: (round: number) => Promise<Plan>,
): Promise<void> {
  const before = await app.memory()
  const durations: number[] = []
  let longestTask = 0
  for (let round = 0; round < rounds; round++) {
    const plan = await createPlan(round)
    await app.monitorEventLoop()
    const start = performance.now()
    const stream = client.open('impact.ofPlan', {
      plan: plan.id,
      steps: plan.steps.map(({ index }) => index),
    })
    const { breaks, gaps } = await stream.until(({ state }) => state === 'done', 300_000)
    durations.push(performance.now() - start)
    longestTask = Math.max(longestTask, (await app.loopStats()).longestTask)
    assert.deepEqual(gaps, [])
    assert.equal(breaks.length, breakCount, JSON.stringify(breaks[0]))
    if (round === 0) report(`${id}.memory`, ((await app.memory()).live - before.live) / 1e6, 'MB', '50')
    stream.close()
    await pause(300)
  }
  report(`${id}.first`, durations[0] ?? Number.NaN, 'ms', must)
  report(`${id}.p50`, percentile(durations, 0.5), 'ms', must)
  report(`${id}.longest-task`, longestTask, 'ms')
}
