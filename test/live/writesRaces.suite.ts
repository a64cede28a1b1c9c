/** Writes with concurrent writers and unreliable connections must not be lost or duplicated. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { isMapping, type ObjectRef } from '#shared/kube/index.ts'
import { applyEdits } from '#shared/manifest/applyEdits.ts'
import { type Cluster, startProxy } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { startThief } from './answerThief.ts'
import { figure } from './figures.ts'
import { eventually } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'
import { apply, startWriting, type WritingEngine } from './writesEngine.ts'

let cluster: Cluster
let app: WritingEngine
/** Simulates a second user. */
let other: WritingEngine
const never = new AbortController().signal

beforeAll(async () => {
  cluster = sharedCluster()
  app = await startWriting(cluster.kubeconfig)
  other = await startWriting(cluster.kubeconfig)
})
afterAll(async () => {
  await app?.stop()
  await other?.stop()
})

const configMaps = { group: '', version: 'v1', resource: 'configmaps' }
const ref = (name: string): ObjectRef => ({ resource: configMaps, namespace: 'default', name })
const configMap = (name: string, data: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n  namespace: default\ndata:\n${data}`

/** Another manager that changes its own field every 100 ms. */
function writer(name: string): { stop(): Promise<number> } {
  let count = 0
  let isOver = false
  const work = (async () => {
    while (!isOver) {
      count++
      const text = configMap(name, `  theirs: "${count}"\n`)
      await other.write(text, { method: { type: 'apply', manager: 'writer', force: true } })
      await new Promise(resolve => setTimeout(resolve, 100))
    }
    return count
  })()
  return {
    stop: () => {
      isOver = true
      return work
    },
  }
}

it('saves an edit to a constantly changing object without losing data', async () => {
  const rounds = isSoak ? 20 : 2
  let whole = 0
  const { handlers } = app.engine
  for (let round = 0; round < rounds; round++) {
    const name = `raced-${round}`
    await other.write(configMap(name, '  mine: "0"\n  theirs: "0"\n  kept: "1"\n'), {
      method: { type: 'apply', manager: 'seed', force: true },
    })
    await other.write(configMap(name, '  theirs: "0"\n'), {
      method: { type: 'apply', manager: 'writer', force: true },
    })
    const { id } = await handlers['writes.openDraft']({ context: app.context, ref: ref(name) }, never)
    const running = writer(name)
    try {
      let text = app.draftOf(id).text.replace('mine: "0"', `mine: "edited ${round}"`)
      await handlers['writes.saveDraft']({ id, text }, never)
      const { edits, conflicts, resourceVersion } = await handlers['writes.rebase']({ id, text }, never)
      expect(conflicts).toEqual([])
      text = applyEdits(text, edits)
      await handlers['writes.rebased']({ id, text, resourceVersion }, never)
      const plan = await app.plan(text, {
        draft: id,
        method: round % 2 === 0 ? apply(true) : { type: 'replace' },
      })
      // The other writer continues during the review. The plan must succeed without a manual retry.
      await eventually(
        'the other writer has changed the object',
        async () =>
          (await other.get(ref(name))).metadata.resourceVersion !==
          plan.steps[0]?.live?.metadata.resourceVersion,
      )
      await app.over(await app.send(plan))
    } finally {
      const count = await running.stop()
      const { data } = await other.get(ref(name))
      const isWhole =
        isMapping(data) && data.mine === `edited ${round}` && data.theirs === `${count}` && data.kept === '1'
      if (isWhole) whole++
      else console.log('lost data:', data, 'writer count:', count)
    }
  }
  figure('writes.races', `${whole}/${rounds}`, 'runs', 'all')
  expect(whole).toBe(rounds)
})

it('applies even if the object changes more often than the request latency', async () => {
  await using proxy = await startProxy(cluster)
  const far = await startWriting(proxy.kubeconfig)
  await other.write(configMap('far', '  mine: "0"\n'))
  const plan = await far.plan(configMap('far', '  mine: "1"\n'))
  await proxy.addFault({ action: 'delay', delayMillis: 500, match: { method: 'PATCH' } })
  const running = writer('far')
  const run = await far.over(await far.send(plan)).finally(running.stop)
  await far.stop()
  expect(run.phase).toBe('done')
  expect((await other.get(ref('far'))).data).toEqual({ mine: '1', theirs: `${await running.stop()}` })
})

it('plans an ownership change while a burst of updates makes its dry runs conflict', async () => {
  await using proxy = await startProxy(cluster)
  const busy = await startWriting(proxy.kubeconfig)
  const text = configMap('busy', '  mine: "0"\n  released: "0"\n')
  await other.write(text)
  await proxy.addFault({ action: 'status', status: 409, count: 16, match: { path: 'dryRun=All' } })
  const release = [{ ref: ref('busy'), path: ['data', 'released'] }]
  const run = await busy.write(text, { release }).finally(busy.stop)
  expect((await proxy.stats()).requests['/api/v1/namespaces/default/configmaps/busy']).toBeGreaterThan(16)
  expect(run).toMatchObject({ phase: 'done', steps: [{ phase: 'done' }, { phase: 'done' }] })
})

it('determines the outcome after a lost response and never writes twice', async () => {
  const thief = await startThief(cluster)
  const behind = await startWriting(thief.kubeconfig)
  let right = 0
  let asked = 0
  const check = (what: string, phase: string | undefined, note: string, isRight: boolean): void => {
    asked++
    if (isRight) right++
    else console.log(`${what} is told as ${phase}: ${note}`)
  }
  const send = async (text: string, more: object = {}) => {
    const run = await behind.over(await behind.send(await behind.plan(text, more)))
    const [step] = run.steps
    return { phase: step?.phase, note: step?.note ?? step?.error?.message ?? '' }
  }
  try {
    const methods = [apply(), { type: 'replace' }] as const
    for (const [index, method] of methods.entries()) {
      for (const fault of ['steal', 'drop'] as const) {
        const name = `cut-${fault}-${index}`
        await other.write(configMap(name, '  a: "1"\n'))
        if (fault === 'steal') thief.stealNext(name)
        else thief.dropNext(name)
        const { phase, note } = await send(configMap(name, '  a: "2"\n'), { method })
        const { data } = await other.get(ref(name))
        const isWritten = isMapping(data) && data.a === '2'
        const isRight = fault === 'steal' ? isWritten && phase === 'done' : !isWritten && phase === 'failed'
        check(`${fault} of ${method.type}`, phase, note, isRight && /connection/i.test(note))
      }
    }
    thief.stealNext('/configmaps?')
    const made = await send(configMap('cut-made', '  a: "1"\n'), { method: { type: 'create' } })
    check(
      'creation',
      made.phase,
      made.note,
      made.phase === 'done' && made.note.includes('an update by gatehouse'),
    )
    // The generated name is lost with the response, so the outcome is unknown.
    thief.stealNext('/configmaps?')
    const named = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { generateName: made- }\n'
    const generated = await send(named, { method: { type: 'create' } })
    check('generated name', generated.phase, generated.note, generated.phase === 'unknown')
    const undone = async (): Promise<void> => {
      const { handlers } = behind.engine
      const { entries } = await handlers['writes.journal'](
        { search: 'cut-gone', context: '', from: 0, count: 1 },
        never,
      )
      const plan = await handlers['writes.undo']({ entries: [entries[0]?.id ?? ''] }, never)
      thief.stealNext('cut-gone')
      const run = await behind.over(await behind.send(plan))
      const [step] = run.steps
      check(
        'deletion',
        step?.phase,
        step?.note ?? '',
        step?.phase === 'done' && /was deleted/.test(step.note ?? ''),
      )
    }
    await send(configMap('cut-gone', '  a: "1"\n'))
    await undone()
    const twice = thief.writes.filter((write, at) => /cut-/.test(write) && thief.writes.indexOf(write) !== at)
    expect(twice.filter(write => !write.includes('cut-gone'))).toEqual([])
  } finally {
    await behind.stop()
    thief.stop()
  }
  figure('writes.cut', `${right}/${asked}`, 'outcomes reported correctly', 'all')
  expect(right).toBe(asked)
})
