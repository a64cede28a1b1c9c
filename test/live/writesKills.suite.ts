/** Kills the process during editing and writing, then checks the recovered drafts and write outcomes. */
import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { beforeAll, expect, it } from 'vitest'
import type { DraftSummary } from '#shared/ipc/index.ts'
import { isMapping } from '#shared/kube/index.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { type LossyProxy, startLossyProxy } from './lossyProxy.ts'
import { eventually } from './operationsEngine.ts'
import { sharedCluster } from './sharedCluster.ts'
import { startWriteHarness, type WriteHarness } from './writesEngine.ts'

/** The number of characters that the child process types before it sends the draft. */
const keystrokeCount = 40
let cluster: Cluster

beforeAll(() => {
  cluster = sharedCluster()
})

/** Creates a seeded pseudorandom number generator (mulberry32). */
function createRandom(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}

/** When to kill the process: `delayMs` after it prints the line `marker`, or during its request. */
interface KillPoint {
  readonly marker: string
  readonly delayMs: number
  readonly isInFlight: boolean
}

function createKillPoints(count: number, random: () => number): readonly KillPoint[] {
  return Array.from({ length: count }, (_, index) => {
    const keystroke = 1 + Math.floor(random() * keystrokeCount)
    const markers = [
      'planned',
      'sent',
      `typed ${keystroke}`,
      `saved ${keystroke}`,
      'in flight',
      `typed ${keystroke}`,
    ]
    const marker = markers[index % markers.length] ?? 'sent'
    return { marker, delayMs: Math.floor(random() * 12), isInFlight: marker === 'in flight' }
  })
}

/** Returns the process's output and the number of characters that it typed and saved. */
async function runUntilKilled(
  proxy: LossyProxy,
  home: string,
  name: string,
  killPoint: KillPoint,
): Promise<{ readonly savedCount: number; readonly typedCount: number; readonly lines: readonly string[] }> {
  const lines: string[] = []
  const child: ChildProcess = spawn(
    process.execPath,
    ['--no-warnings', join(import.meta.dirname, 'writesVictim.ts'), proxy.kubeconfig, home, name],
    { stdio: ['ignore', 'pipe', 'inherit'] },
  )
  const closed = new Promise(resolve => child.once('close', resolve))
  if (killPoint.isInFlight) proxy.stallNextRequest(name, () => child.kill('SIGKILL'))
  if (child.stdout === null) throw new Error('the child process has no stdout')
  createInterface({ input: child.stdout }).on('line', line => {
    lines.push(line)
    if (line === killPoint.marker) setTimeout(() => child.kill('SIGKILL'), killPoint.delayMs)
  })
  await closed
  const maxCount = (prefix: string): number =>
    Math.max(0, ...lines.filter(line => line.startsWith(prefix)).map(line => Number(line.split(' ')[1])))
  return { savedCount: maxCount('saved '), typedCount: maxCount('typed '), lines }
}

function listDrafts(app: WriteHarness): readonly DraftSummary[] {
  const stream = app.engine.handlers['writes.drafts']({}, () => undefined)
  const drafts = stream.nextValue() ?? []
  stream.close()
  return drafts
}

/** Kills and restarts the app. Returns an error message, or an empty string if it recovered. */
async function checkRecovery(proxy: LossyProxy, killPoint: KillPoint, index: number): Promise<string> {
  const home = await mkdtemp(join(tmpdir(), 'gatehouse-killed-'))
  const name = `killed-${index}`
  try {
    await cluster.apply(
      `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name}, namespace: default }\ndata: { typed: "0" }\n`,
    )
    const { savedCount, typedCount, lines } = await runUntilKilled(proxy, home, name, killPoint)
    if (lines.length === 0) return 'the process printed nothing'
    const app = await startWriteHarness(proxy.kubeconfig, home)
    try {
      const [draft] = await waitForDrafts(app, lines.includes('finished'))
      const { data } = await app.get({
        resource: { group: '', version: 'v1', resource: 'configmaps' },
        namespace: 'default',
        name,
      })
      // The child process replaces the initial value "0" with one "x" per keystroke.
      const serverValue = isMapping(data) ? String(data.typed) : ''
      const history = await app.engine.handlers['writes.history'](
        { search: name, context: '', from: 0, count: 1 },
        new AbortController().signal,
      )
      if (serverValue !== '0' && history.total !== 1) return 'the write is missing from the history'
      if (draft === undefined)
        return serverValue.length === keystrokeCount ? '' : 'the draft is gone and was not written'
      const recovered = /typed: "?(x*|0)"?/.exec(app.getDraft(draft.id).text)?.[1] ?? ''
      const recoveredCount = recovered === '0' ? 0 : recovered.length
      if (recoveredCount < savedCount || recoveredCount > typedCount)
        return `recovered ${recoveredCount} of ${savedCount} saved characters`
      if (draft.state === 'open') return serverValue === '0' ? '' : 'the draft is still open after the write'
      await eventually('the outcome is reported', () => (listDrafts(app)[0]?.outcome ?? '') !== '')
      const isWritten = serverValue.length === keystrokeCount
      const outcome = listDrafts(app)[0]?.outcome ?? ''
      return /was not applied/.test(outcome) === isWritten
        ? `reported “${outcome}”, stored ${serverValue}`
        : ''
    } finally {
      await app.stop()
    }
  } finally {
    await rm(home, { recursive: true, force: true })
  }
}

async function waitForDrafts(app: WriteHarness, canBeEmpty: boolean): Promise<readonly DraftSummary[]> {
  await eventually('drafts are read', () => listDrafts(app).length > 0, canBeEmpty ? 1000 : 10_000).catch(
    () => undefined,
  )
  return listDrafts(app)
}

it('recovers saved drafts and reports the correct write outcome after kills at random points', async () => {
  const count = Number(process.env.GATEHOUSE_KILLS ?? (isSoak ? 12 : 5))
  const killPoints = createKillPoints(count, createRandom(20261201))
  const failures: string[] = []
  const queue = [...killPoints.entries()]
  const runWorker = async (): Promise<void> => {
    const proxy = await startLossyProxy(cluster)
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const [index, killPoint] = next
      const failure = await checkRecovery(proxy, killPoint, index)
      if (failure !== '')
        failures.push(`killed ${killPoint.delayMs} ms after “${killPoint.marker}”: ${failure}`)
    }
    proxy.stop()
  }
  // Run serially outside soak tests, because concurrent processes would all miss the compile cache.
  await Promise.all(Array.from({ length: isSoak ? 3 : 1 }, runWorker))
  reportFigure('writes.kills', `${count - failures.length}/${count}`, 'kills', 'all')
  expect(failures).toEqual([])
})
