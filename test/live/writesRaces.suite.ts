/** Writes with concurrent writers and unreliable connections must not be lost or duplicated. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { isMapping, type ObjectRef } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import { type Cluster, startProxy } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { startLossyProxy } from './lossyProxy.ts'
import { eventually } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'
import { serverSideApply, startWriteHarness, type WriteHarness } from './writesEngine.ts'

let cluster: Cluster
let app: WriteHarness
/** Simulates a second user. */
let otherUser: WriteHarness
const signal = new AbortController().signal

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startWriteHarness(cluster.kubeconfig)
  otherUser = await startWriteHarness(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
  await otherUser?.stop()
})

const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const ref = (name: string): ObjectRef => ({ resource: configMaps, namespace: 'default', name })
const configMapYaml = (name: string, data: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n  namespace: default\ndata:\n${data}`

/** Starts another field manager that writes its own field every 100 ms. `stop` returns the write count. */
function startWriter(name: string): { stop(): Promise<number> } {
  let count = 0
  let isStopped = false
  const writeLoop = (async () => {
    while (!isStopped) {
      count++
      const text = configMapYaml(name, `  theirs: "${count}"\n`)
      await otherUser.write(text, { method: { type: 'apply', manager: 'writer', force: true } })
      await new Promise(resolve => setTimeout(resolve, 100))
    }
    return count
  })()
  return {
    stop: () => {
      isStopped = true
      return writeLoop
    },
  }
}

it('saves an edit to a constantly changing object without losing data', async () => {
  const rounds = isSoak ? 20 : 2
  let intactCount = 0
  const { handlers } = app.engine
  for (let round = 0; round < rounds; round++) {
    const name = `raced-${round}`
    await otherUser.write(configMapYaml(name, '  mine: "0"\n  theirs: "0"\n  kept: "1"\n'), {
      method: { type: 'apply', manager: 'seed', force: true },
    })
    await otherUser.write(configMapYaml(name, '  theirs: "0"\n'), {
      method: { type: 'apply', manager: 'writer', force: true },
    })
    const { id } = await handlers['writes.openDraft']({ context: app.context, ref: ref(name) }, signal)
    const concurrentWriter = startWriter(name)
    try {
      let text = app.getDraft(id).text.replace('mine: "0"', `mine: "edited ${round}"`)
      await handlers['writes.saveDraft']({ id, text }, signal)
      const { edits, conflicts, resourceVersion } = await handlers['writes.rebase']({ id, text }, signal)
      expect(conflicts).toEqual([])
      text = applyEdits(text, edits)
      await handlers['writes.rebased']({ id, text, resourceVersion }, signal)
      const plan = await app.plan(text, {
        draft: id,
        method: round % 2 === 0 ? serverSideApply(true) : { type: 'replace' },
      })
      // The other writer continues during the review. The plan must succeed without a manual retry.
      await eventually(
        'the other writer has changed the object',
        async () =>
          (await otherUser.get(ref(name))).metadata.resourceVersion !==
          plan.steps[0]?.live?.metadata.resourceVersion,
      )
      await app.waitForRun(await app.send(plan))
    } finally {
      const count = await concurrentWriter.stop()
      const { data } = await otherUser.get(ref(name))
      const isIntact =
        isMapping(data) && data.mine === `edited ${round}` && data.theirs === `${count}` && data.kept === '1'
      if (isIntact) intactCount++
      else console.log('lost data:', data, 'writer count:', count)
    }
  }
  reportFigure('writes.races', `${intactCount}/${rounds}`, 'runs', 'all')
  expect(intactCount).toBe(rounds)
})

it('applies even if the object changes while each request is in flight', async () => {
  await using proxy = await startProxy(cluster)
  const slowClient = await startWriteHarness(proxy.kubeconfig)
  await otherUser.write(configMapYaml('high-latency', '  mine: "0"\n'))
  const plan = await slowClient.plan(configMapYaml('high-latency', '  mine: "1"\n'))
  await proxy.addFault({ action: 'delay', delayMs: 500, match: { method: 'PATCH' } })
  const concurrentWriter = startWriter('high-latency')
  const run = await slowClient.waitForRun(await slowClient.send(plan)).finally(concurrentWriter.stop)
  await slowClient.stop()
  expect(run.phase).toBe('done')
  expect((await otherUser.get(ref('high-latency'))).data).toEqual({
    mine: '1',
    theirs: `${await concurrentWriter.stop()}`,
  })
})

it('plans an ownership change while a burst of updates makes its dry runs conflict', async () => {
  await using proxy = await startProxy(cluster)
  const client = await startWriteHarness(proxy.kubeconfig)
  const text = configMapYaml('busy', '  mine: "0"\n  released: "0"\n')
  await otherUser.write(text)
  await proxy.addFault({ action: 'status', status: 409, count: 16, match: { path: 'dryRun=All' } })
  const release = [{ ref: ref('busy'), path: ['data', 'released'] }]
  const run = await client.write(text, { release }).finally(client.stop)
  expect((await proxy.stats()).requests['/api/v1/namespaces/default/configmaps/busy']).toBeGreaterThan(16)
  expect(run).toMatchObject({ phase: 'done', steps: [{ phase: 'done' }, { phase: 'done' }] })
})

it('determines the outcome after a lost response and never writes twice', async () => {
  const lossyProxy = await startLossyProxy(cluster)
  const client = await startWriteHarness(lossyProxy.kubeconfig)
  let correctCount = 0
  let total = 0
  const recordOutcome = (
    label: string,
    phase: string | undefined,
    note: string,
    isCorrect: boolean,
  ): void => {
    total++
    if (isCorrect) correctCount++
    else console.log(`${label} was reported as ${phase}: ${note}`)
  }
  const send = async (text: string, overrides: object = {}) => {
    const run = await client.waitForRun(await client.send(await client.plan(text, overrides)))
    const [step] = run.steps
    return { phase: step?.phase, note: step?.note ?? step?.error?.message ?? '' }
  }
  try {
    const methods = [serverSideApply(), { type: 'replace' }] as const
    for (const [index, method] of methods.entries()) {
      for (const fault of ['dropResponse', 'dropRequest'] as const) {
        const name = `lossy-${fault.toLowerCase()}-${index}`
        await otherUser.write(configMapYaml(name, '  a: "1"\n'))
        if (fault === 'dropResponse') lossyProxy.dropNextResponse(name)
        else lossyProxy.dropNextRequest(name)
        const { phase, note } = await send(configMapYaml(name, '  a: "2"\n'), { method })
        const { data } = await otherUser.get(ref(name))
        const isWritten = isMapping(data) && data.a === '2'
        const isCorrect =
          fault === 'dropResponse' ? isWritten && phase === 'done' : !isWritten && phase === 'failed'
        recordOutcome(`${fault} of ${method.type}`, phase, note, isCorrect && /connection/i.test(note))
      }
    }
    lossyProxy.dropNextResponse('/configmaps?')
    const created = await send(configMapYaml('lossy-created', '  a: "1"\n'), { method: { type: 'create' } })
    recordOutcome(
      'creation',
      created.phase,
      created.note,
      created.phase === 'done' && created.note.includes('an update by gatehouse'),
    )
    // The generated name is lost with the response, so the outcome is unknown.
    lossyProxy.dropNextResponse('/configmaps?')
    const generateNameYaml = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { generateName: generated- }\n'
    const generated = await send(generateNameYaml, { method: { type: 'create' } })
    recordOutcome('generated name', generated.phase, generated.note, generated.phase === 'unknown')
    const checkDeletionByUndo = async (): Promise<void> => {
      const { handlers } = client.engine
      const { entries } = await handlers['writes.history'](
        { search: 'lossy-deleted', context: '', from: 0, count: 1 },
        signal,
      )
      const plan = await handlers['writes.undo']({ entries: [entries[0]?.id ?? ''] }, signal)
      lossyProxy.dropNextResponse('lossy-deleted')
      const run = await client.waitForRun(await client.send(plan))
      const [step] = run.steps
      recordOutcome(
        'deletion',
        step?.phase,
        step?.note ?? '',
        step?.phase === 'done' && /was deleted/.test(step.note ?? ''),
      )
    }
    await send(configMapYaml('lossy-deleted', '  a: "1"\n'))
    await checkDeletionByUndo()
    const duplicates = lossyProxy.writes.filter(
      (write, index) => /lossy-/.test(write) && lossyProxy.writes.indexOf(write) !== index,
    )
    expect(duplicates.filter(write => !write.includes('lossy-deleted'))).toEqual([])
  } finally {
    await client.stop()
    lossyProxy.stop()
  }
  // `writes.cut` is the metric ID for writes over a dropped connection.
  reportFigure('writes.cut', `${correctCount}/${total}`, 'outcomes reported correctly', 'all')
  expect(correctCount).toBe(total)
})
