/** Log streaming on a real control plane, including restarts, lost connections and high volume. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { seededRandom } from '#main/offline/sample/activity.ts'
import { type MeasuredApp, startMeasuredApp } from '../bench/product.ts'
import { type Client, connectClient } from '../client/index.ts'
import { type Cluster, type FaultProxy, startProxy } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import {
  counterCommand,
  createPod,
  type LogSubscription,
  linesOf,
  noticesOf,
  objectTarget,
  openLog,
  readSavedLog,
  shell,
  tailView,
  textsOf,
} from './logsStream.ts'
import { sharedCluster } from './sharedCluster.ts'

const seed = Number(process.env.GATEHOUSE_STREAM_SEED ?? 20_261_201)
/** The line count for the reconnect test and the duration of the flood test. Soak runs use more. */
const lineCount = Number(process.env.GATEHOUSE_LOG_NUMBERS ?? (isSoak ? 3000 : 1000))
const floodSeconds = Number(process.env.GATEHOUSE_LOG_SECONDS ?? (isSoak ? 6 : 0.2))

let cluster: Cluster
let proxy: FaultProxy
let app: MeasuredApp
let client: Client
let context: string

beforeAll(async () => {
  cluster = sharedCluster()
  proxy = await startProxy(cluster)
  app = await startMeasuredApp({ kubeconfig: proxy.kubeconfig })
  client = await connectClient(app.url)
  const { contexts } = await client
    .open('contexts.list', {})
    .until(list => list.contexts.some(({ origin }) => origin === 'kubeconfig'))
  context = contexts.find(({ origin }) => origin === 'kubeconfig')?.id ?? ''
  await client.call('contexts.open', { context })
})
afterAll(async () => {
  client?.close()
  await app?.stop()
  await proxy?.stop()
})

const followLogs = (
  ...args: Parameters<typeof openLog> extends [unknown, unknown, ...infer Rest] ? Rest : never
) => openLog(client, context, ...args)

/** Extracts the sequence numbers from lines such as `n 17 …`. */
const parseSequenceNumbers = (text: string): readonly number[] =>
  [...text.matchAll(/^n (\d+) /gm)].map(([, number]) => Number(number))

describe('a single Pod', () => {
  beforeAll(() =>
    createPod(cluster, 'plain', {
      containers: [
        {
          name: 'app',
          command: shell(
            'for i in 1 2 3 4 5; do echo "line $i"; done; sleep 2; echo late; trap "exit 0" TERM; sleep 1000 & wait',
          ),
        },
      ],
    }),
  )

  it("follows the log with the node's timestamps", async () => {
    const { stream } = followLogs(objectTarget('pods', 'plain'))
    const frame = await stream.until(update => textsOf(update).includes('late'))
    expect(textsOf(frame)).toEqual(['line 1', 'line 2', 'line 3', 'line 4', 'line 5', 'late'])
    expect(linesOf(frame)[0]?.time).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d+Z$/)
    expect(frame.sources).toMatchObject([{ pod: 'plain', container: 'app', phase: 'live', lineCount: 6 }])
    stream.close()
  })

  it('supports tail and sinceSeconds', async () => {
    const tailLog = followLogs(objectTarget('pods', 'plain'), { tail: 2, follow: false })
    const ended = await tailLog.stream.until(update => update.sources[0]?.phase === 'ended')
    expect(textsOf(ended)).toEqual(['line 5', 'late'])
    const sinceLog = followLogs(objectTarget('pods', 'plain'), { sinceSeconds: 3600, follow: false })
    expect(textsOf(await sinceLog.stream.until(update => update.sources[0]?.phase === 'ended'))).toHaveLength(
      6,
    )
    tailLog.stream.close()
    sinceLog.stream.close()
  })

  it('reports that there are no previous logs', async () => {
    const { stream } = followLogs(objectTarget('pods', 'plain'), { previous: true })
    const frame = await stream.until(update => update.sources[0]?.phase === 'failed')
    expect(frame.sources[0]?.reason?.message).toBe(
      'No previous logs for container app in Pod plain. The container has not restarted, or the node removed the log.',
    )
    stream.close()
  })

  it('waits for a missing Pod and starts streaming automatically', async () => {
    const { stream } = followLogs(objectTarget('pods', 'delayed'))
    await stream.until(update => update.sources.length === 0 && update.problems.length === 0)
    const releaseFile = join(app.dataFolder, 'release-init')
    const initScript = `echo preparing; until [ -e '${releaseFile}' ]; do sleep 0.1; done`
    await createPod(cluster, 'delayed', {
      initContainers: [{ name: 'prepare', command: shell(initScript) }],
      containers: [{ name: 'app', command: shell('echo started; sleep 1000') }],
    })
    await stream.until(update => update.sources[0]?.phase === 'waiting')
    await writeFile(releaseFile, '')
    const frame = await stream.until(update => textsOf(update).includes('started'))
    expect(frame.sources.map(({ container }) => container)).toEqual(['app'])
    stream.close()
    const allContainers = followLogs(objectTarget('pods', 'delayed'), { isAll: true })
    const combinedFrame = await allContainers.stream.until(update => textsOf(update).length === 2)
    expect(textsOf(combinedFrame)).toEqual(['preparing', 'started'])
    expect(combinedFrame.sources.map(({ kind }) => kind)).toEqual(['init', 'container'])
    allContainers.stream.close()
  })

  it('follows restarts without duplicate lines, and reads the previous logs', async () => {
    await createPod(cluster, 'crashing', {
      containers: [{ name: 'app', command: shell('echo "run $$ begins"; echo "run $$ ends"; exit 3') }],
    })
    const { stream } = followLogs(objectTarget('pods', 'crashing'))
    const frame = await stream.until(update => linesOf(update).length >= 6)
    const texts = textsOf(frame)
    expect(new Set(texts).size).toBe(texts.length)
    expect(noticesOf(frame)[0]).toBe('Container app exited with code 3 and restarted.')
    expect(noticesOf(frame).join()).not.toContain('missing')
    stream.close()
    const previous = followLogs(objectTarget('pods', 'crashing'), { previous: true })
    const previousFrame = await previous.stream.until(update => update.sources[0]?.phase === 'ended')
    expect(textsOf(previousFrame)).toHaveLength(2)
    previous.stream.close()
  })
})

describe('pods of a Deployment', () => {
  it('are merged by timestamp, and a new Pod is read from its first line', async () => {
    const deploymentManifest = (replicas: number) =>
      JSON.stringify({
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'web', namespace: 'default' },
        spec: {
          replicas,
          selector: { matchLabels: { app: 'web' } },
          template: {
            metadata: { labels: { app: 'web' } },
            spec: {
              terminationGracePeriodSeconds: 1,
              containers: [
                {
                  name: 'app',
                  image: 'none',
                  command: shell(
                    'for i in 1 2 3 4 5 6; do echo "$POD $i"; sleep 0.1; done; trap "exit 0" TERM; sleep 1000 & wait',
                  ),
                },
              ],
            },
          },
        },
      })
    await cluster.apply(deploymentManifest(2))
    const first = followLogs(objectTarget('deployments', 'web'))
    await first.stream.until(update => linesOf(update).length === 12)
    first.stream.close()
    const { stream } = followLogs(objectTarget('deployments', 'web'))
    const merged = await stream.until(update => linesOf(update).length === 12)
    const times = linesOf(merged).map(({ time }) => Date.parse(time))
    expect(times).toEqual([...times].sort((a, b) => a - b))
    expect(new Set(linesOf(merged).map(({ source }) => source)).size).toBe(2)
    await cluster.apply(deploymentManifest(3))
    const scaledUp = await stream.until(update => linesOf(update).length === 18)
    expect(noticesOf(scaledUp).join()).toMatch(/Now following Pod web-\S+\./)
    await cluster.apply(deploymentManifest(2))
    const scaledDown = await stream.until(update => update.sources.some(({ phase }) => phase === 'ended'))
    expect(scaledDown.sources.map(({ lineCount }) => lineCount)).toEqual([6, 6, 6])
    expect(noticesOf(scaledDown).filter(text => text.includes('missing'))).toEqual([])
    stream.close()
  })
})

it('neither loses nor repeats lines across repeated disconnects', {
  timeout: 300_000 + lineCount * 10,
}, async () => {
  const random = seededRandom(seed)
  await createPod(cluster, 'counting', {
    containers: [{ name: 'app', command: counterCommand(lineCount, 500) }],
  })
  const { session, stream } = followLogs(objectTarget('pods', 'counting'))
  await stream.until(update => linesOf(update).length > 0)
  let faultCount = 0
  while ((stream.value?.sources[0]?.lineCount ?? 0) < lineCount && faultCount < lineCount / 100) {
    await new Promise(resolve => setTimeout(resolve, 100 + random() * 900))
    if (random() < 0.7) await proxy.cut()
    else
      await proxy.addFault({ action: 'status', status: 503, count: 1, match: { path: '/pods/counting/log' } })
    faultCount++
  }
  await proxy.clearFaults()
  await stream.until(update => textsOf(update).some(text => text.startsWith(`n ${lineCount} `)), 60_000)
  const text = await readSavedLog(client, session, join(app.dataFolder, 'counted.log'))
  const numbers = parseSequenceNumbers(text)
  const inOrderCount = numbers.filter((number, index) => number === index + 1).length
  const marks = text.split('\n').filter(line => line.startsWith('#'))
  reportFigure('logs.reconnect', `${inOrderCount}/${lineCount}`, 'lines', 'all')
  console.log(`seed ${seed}: ${faultCount} faults; marks: ${marks.join(' | ') || 'none'}`)
  expect({ inOrderCount, count: numbers.length, marks }).toEqual({
    inOrderCount: lineCount,
    count: lineCount,
    marks: [],
  })
  stream.close()
})

it('accounts for every line at 50,000 lines per second, in bounded memory', {
  timeout: 300_000 + floodSeconds * 10_000,
}, async () => {
  const linesPerSecond = 50_000
  const count = floodSeconds * linesPerSecond
  // The test node keeps all logs in memory.
  const lineLength = floodSeconds > 10 ? 60 : 250
  await createPod(cluster, 'flood', {
    containers: [{ name: 'app', command: counterCommand(count, linesPerSecond, lineLength) }],
  })
  await app.monitorEventLoop()
  const log = followLogs(objectTarget('pods', 'flood'))
  const frame = await waitForAllLines(log, count)
  const eventLoop = await app.loopStats()
  reportFigure('logs.accounted', `${frame.bufferedCount + frame.droppedCount}/${count}`, 'lines', 'all')
  reportFigure('logs.memory', Math.round(frame.bytes / 2 ** 20), 'MiB', '<= 64')
  console.log(
    `buffered ${frame.bufferedCount}, dropped ${frame.droppedCount}; longest main process task: ${eventLoop.longestTask.toFixed(0)} ms CPU time, ${eventLoop.longestDelay.toFixed(0)} ms wall time; ${(eventLoop.cpu * 100).toFixed(0)} % of a core`,
  )
  expect(frame.bufferedCount + frame.droppedCount).toBe(count)
  expect(frame.bytes).toBeLessThanOrEqual(64 * 2 ** 20)
  const text = await readSavedLog(client, log.session, join(app.dataFolder, 'flood.log'))
  const numbers = parseSequenceNumbers(text)
  expect(numbers).toHaveLength(frame.bufferedCount)
  expect(numbers.every((number, index) => number === frame.droppedCount + index + 1)).toBe(true)
  expect(text.startsWith('# ')).toBe(frame.droppedCount > 0)
  log.stream.close()
})

async function waitForAllLines({ stream }: LogSubscription, count: number) {
  stream.update({ view: tailView(200) })
  return stream.until(
    update =>
      update.bufferedCount + update.droppedCount >= count &&
      textsOf(update).at(-1)?.startsWith(`n ${count} `) === true,
    60_000 + floodSeconds * 5000,
  )
}
