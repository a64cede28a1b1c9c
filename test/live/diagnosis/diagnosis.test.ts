/** Injects random faults and checks each diagnosis against the API server. See test/cluster/README.md. */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { seededRandom } from '#main/offline/sample/activity.ts'
import type { ClusterProblems } from '#shared/ipc/index.ts'
import { retry } from '../../support/platform/api.ts'
import { type Fault, inject, type Repair } from '../../support/platform/faults.ts'
import { type Platform, startPlatform } from '../../support/platform/index.ts'
import { send, waitUntilBlocked } from '../../support/platform/oracle.ts'
import { isSoak } from '../../support/soak.ts'
import { findTool } from '../../support/tools.ts'
import { warmCli } from '../../support/warmCli.ts'
import { reportFigure } from '../figures.ts'
import { assertAgreement, commandSources, problemStatements, viewSources } from './agreement.ts'
import { assertDiagnosis, formatProblem, unrelatedFailingWorkload } from './expectations.ts'
import { parseRuns, randomRuns, shuffled } from './runs.ts'
import { controlPolling, openSession, type Session, type Stream } from './session.ts'

const { GATEHOUSE_SEED, GATEHOUSE_RUNS, GATEHOUSE_WAIT_SECONDS } = process.env
const seed = Number(GATEHOUSE_SEED ?? 1)
const runs = GATEHOUSE_RUNS ? parseRuns(GATEHOUSE_RUNS) : randomRuns(isSoak ? 300 : 30, seededRandom(seed))
const timeoutMs = Number(GATEHOUSE_WAIT_SECONDS ?? (isSoak ? 200 : 60)) * 1000
/** Target detection times for faults that show in object state, and for those that show only in metrics. */
const goalSeconds = { state: 5, metrics: 70 }

/** Faults that are injected together. */
type Run = readonly Fault[]
const nameOf = (run: Run): string => run.map(({ name }) => name).join('+')
const needsMetrics = (run: Run): boolean => run.some(fault => fault.needsMetrics)
/** Runs that wait for the real metrics polling interval instead of skipping ahead. */
const realTimeRuns = isSoak ? runs.filter(needsMetrics).slice(0, 5) : []
/** Runs that also reconnect and compare the results with a new session and the CLI. */
const newProcessRuns = GATEHOUSE_RUNS ? runs : runs.filter((_, index) => index % (isSoak ? 3 : 11) === 1)

const runCli = warmCli()
const timings: { readonly id: string; readonly goal: number; readonly seconds: number }[] = []
let platform: Platform
let session: Session
let stream: Stream<ClusterProblems>
let advanceMetricsPoll: () => void
/** After a failed repair, the remaining runs fail at once instead of timing out one by one. */
let isRepaired = true

/** Waits for the fault or repair to take effect, then measures how long the stream takes to report it. */
async function waitForDiagnosis(run: Run, phase: 'detect' | 'clear'): Promise<void> {
  const activeFaults = phase === 'detect' ? run : []
  const blockedRequests = activeFaults.flatMap(({ blocks }) => blocks ?? [])
  const source = needsMetrics(run) ? 'metrics' : 'state'
  await waitUntilBlocked(platform.api, blockedRequests)
  const start = performance.now()
  let seconds = 0
  // State faults must be detected without metrics, so send no traffic until the target time is over.
  let nextTrafficAt = start + (source === 'state' ? goalSeconds.state * 1000 : 0)
  await retry(
    async () => {
      if (performance.now() >= nextTrafficAt) {
        await waitUntilBlocked(platform.api, blockedRequests)
        if (!realTimeRuns.includes(run)) advanceMetricsPoll()
        nextTrafficAt = performance.now() + 1000
      }
      const { problems, unreadable } = await stream.loaded()
      assertDiagnosis(
        problems,
        activeFaults.map(({ affectedObject, ...fault }) => fault),
      )
      // A deletion counts as stuck only after a delay, which is not part of the detection time.
      seconds ||= (performance.now() - start) / 1000
      assertDiagnosis(problems, activeFaults)
      if (phase === 'clear') expect(unreadable).toEqual([])
    },
    timeoutMs,
    50,
  )
  if (source === 'state' || realTimeRuns.includes(run))
    timings.push({ id: `${phase}.${source}`, goal: goalSeconds[source], seconds })
  if (seconds > goalSeconds[source])
    reportFigure(`diagnosis.${phase}.${nameOf(run)}`, seconds.toFixed(1), 's', String(goalSeconds[source]))
}

/** Waits until all views, and the CLI in some runs, report the same status for the affected objects. */
async function waitForConsistentStatus(run: Run): Promise<void> {
  const { dir: home, kubeconfig } = platform.cluster
  const random = seededRandom(seed + runs.indexOf(run))
  const affectedRefs = run
    .flatMap(({ broken, affectedObject }) => [broken, affectedObject ?? []].flat())
    .filter(({ apiVersion }) => apiVersion !== '')
  const sources = Object.entries(viewSources(session, affectedRefs))
  await using freshSession = newProcessRuns.includes(run) ? await openSession(platform.cluster) : undefined
  if (freshSession) {
    session.wake()
    const cli = async (args: string[]) =>
      (await runCli(args, { home, env: { KUBECONFIG: kubeconfig } })).stdout
    sources.push(...Object.entries(commandSources(cli, affectedRefs)))
    for (const [name, read] of Object.entries(viewSources(freshSession, affectedRefs)))
      sources.push([`${name} in a new session`, read])
  }
  const openStreamSource = [
    'open stream',
    async () => problemStatements((await stream.loaded()).problems),
  ] as const
  const orderedSources = [openStreamSource, ...shuffled(sources, random), openStreamSource]
  // A new process ignores failures from before its first metrics sample, so keep sending requests.
  const trafficTimer = setInterval(() => {
    for (const request of ['ingress', 'namespace', 'meshPod', 'database'] as const)
      send(platform.api, request).catch(() => undefined)
  }, 400)
  // Controllers may still be reacting to the fault.
  await retry(() => assertAgreement(orderedSources), timeoutMs, 1000).finally(() =>
    clearInterval(trafficTimer),
  )
}

describe.skipIf(findTool('helm') === undefined)(`diagnosis with seed ${seed}`, () => {
  beforeAll(async () => {
    advanceMetricsPoll = controlPolling()
    platform = await startPlatform()
    session = await openSession(platform.cluster)
    stream = session.open('graph.problems', { context: session.context, isBackground: false })
  })
  afterAll(async () => {
    for (const [id, group] of Map.groupBy(timings, timing => timing.id)) {
      const sorted = group.toSorted((a, b) => a.seconds - b.seconds)
      for (const [name, timing] of Object.entries({
        p50: sorted[Math.floor(sorted.length / 2)],
        max: sorted.at(-1),
      }))
        if (timing)
          reportFigure(`diagnosis.${id}.${name}`, timing.seconds.toFixed(1), 's', String(timing.goal))
    }
    stream?.[Symbol.dispose]()
    await session?.[Symbol.asyncDispose]()
    await platform?.stop()
    vi.restoreAllMocks()
  })

  it('reports no problems and no gaps while the platform is healthy', async () => {
    const { problems, unreadable, staleSince } = await stream.loaded()
    expect(problems.map(formatProblem)).toEqual([])
    expect({ unreadable, staleSince }).toEqual({ unreadable: [], staleSince: null })
  })

  describe('with faults', () => {
    beforeAll(async () => {
      await platform.api.create(unrelatedFailingWorkload)
    })

    describe.each(runs.map(run => [nameOf(run), run] as const))('%s', (_, run) => {
      const repairs: Repair[] = []
      const repair = async (): Promise<void> => {
        if (repairs.length === 0) return
        isRepaired = false
        for (const step of repairs.splice(0)) await step()
        await waitUntilBlocked(platform.api, [])
        isRepaired = true
      }
      beforeAll(async () => {
        if (!isRepaired) throw new Error('An earlier fault could not be repaired.')
        for (const fault of run) await inject(platform, fault, repairs)
      })
      afterAll(repair)

      it('is reported as one problem that identifies the broken object', () =>
        waitForDiagnosis(run, 'detect'))
      it('has the same status in every view', () => waitForConsistentStatus(run))
      it('clears after the repair', () => repair().then(() => waitForDiagnosis(run, 'clear')))
    })
  })
})
