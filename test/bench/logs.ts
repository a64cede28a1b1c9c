import type { LogFilter, PodLogFrame } from '#shared/ipc/index.ts'
import { connectClient } from '../client/index.ts'
import { startCluster } from '../cluster/harness/index.ts'
import {
  counterCommand,
  createPod,
  type LogSubscription,
  objectTarget,
  openLog,
  tailView,
} from '../live/logsStream.ts'
import { pause } from './browser.ts'
import { report, reportSpread } from './figures.ts'
import { type MeasuredApp, startMeasuredApp } from './product.ts'

const linesPerSecond = 50_000
const seconds = 20
const mebibyte = 2 ** 20
/** A log session's buffer size. */
const maxBufferedLines = 500_000

/** Measures scrolling a log that grows by 50,000 lines per second, then filtering 500,000 lines. */
export async function benchLogs(): Promise<void> {
  const cluster = await startCluster()
  try {
    const app = await startMeasuredApp({ kubeconfig: cluster.kubeconfig })
    try {
      const client = await connectClient(app.url)
      const list = await client
        .open('contexts.list', {})
        .until(({ contexts }) => contexts.some(({ origin }) => origin === 'kubeconfig'))
      const context = list.contexts.find(({ origin }) => origin === 'kubeconfig')?.id ?? ''
      await client.call('contexts.open', { context })
      const idleMemory = await app.memory()
      await createPod(cluster, 'flood', {
        containers: [{ name: 'app', command: counterCommand(linesPerSecond * seconds, linesPerSecond, 60) }],
      })
      const session = openLog(client, context, objectTarget('pods', 'flood'), {}, tailView(100))
      await measureFlood(app, session, idleMemory.live)
      await measureFilters(app, session)
      session.stream.close()
      client.close()
    } finally {
      await app.stop()
    }
  } finally {
    await cluster.stop()
  }
}

async function measureFlood(app: MeasuredApp, { stream }: LogSubscription, idleBytes: number): Promise<void> {
  await stream.until(frame => frame.bufferedCount > 0)
  await app.monitorEventLoop()
  const start = performance.now()
  const initialLines = stream.value?.sources[0]?.lineCount ?? 0
  const scrollTimes: number[] = []
  const isDone = (frame: PodLogFrame | null): boolean =>
    (frame?.sources[0]?.lineCount ?? 0) >= linesPerSecond * seconds
  for (let step = 0; !isDone(stream.value); step++) {
    const count = 60 + (step % 30)
    const requestedAt = performance.now()
    stream.update({ view: tailView(count) })
    await stream.until(frame => frame.entries.length === count || isDone(frame))
    scrollTimes.push(performance.now() - requestedAt)
    await pause(100)
  }
  const elapsedSeconds = (performance.now() - start) / 1000
  const loop = await app.loopStats()
  const memory = await app.memory()
  const frame = stream.value
  const lostLineCount = linesPerSecond * seconds - (frame?.bufferedCount ?? 0) - (frame?.droppedCount ?? 0)
  report('logs.flood.rate', (linesPerSecond * seconds - initialLines) / elapsedSeconds, 'lines/s')
  report('logs.flood.unaccounted', lostLineCount, 'lines', '0')
  report('logs.flood.store', (frame?.bytes ?? 0) / mebibyte, 'MiB', '64')
  report('logs.flood.living', (memory.live - idleBytes) / mebibyte, 'MiB', '100')
  reportSpread('logs.flood.scroll', scrollTimes, '50', 'p95')
  report('logs.flood.longest', loop.longestTask, 'ms', '20')
  report('logs.flood.tasks', loop.tasks, 'over 20 ms', '0')
  report('logs.flood.processor', loop.cpu * 100, '% of a core')
}

async function measureFilters(app: MeasuredApp, { stream }: LogSubscription): Promise<void> {
  const lineCount = (
    await stream.until(frame => frame.bufferedCount > 0 && frame.unscannedCount === undefined)
  ).bufferedCount
  report('logs.filter.lines', lineCount, 'lines')
  const filters: Readonly<Record<string, Partial<LogFilter>>> = {
    text: { text: '77777' },
    cased: { text: '77777', isCaseSensitive: true },
    pattern: { text: 'n [0-9]*77777 ', isPattern: true },
    rare: { text: '(?:fatal|panic).*x$', isPattern: true },
    level: { levels: ['error'] },
    inverted: { text: 'x', isInverted: true },
  }
  for (const [name, filter] of Object.entries(filters)) {
    stream.update({ view: tailView(100) })
    await stream.until(({ total, entries }) => total >= lineCount && entries.length === 100)
    await app.monitorEventLoop()
    const start = performance.now()
    stream.update({ view: tailView(100, filter) })
    // Every filter matches fewer than 100 lines, which distinguishes its frame from the previous one.
    await stream.until(
      ({ entries, unscannedCount }) => entries.length < 100 && unscannedCount === undefined,
      120_000,
    )
    report(
      `logs.filter.${name}`,
      (performance.now() - start) * (maxBufferedLines / lineCount),
      'ms for 500,000 lines',
    )
    report(`logs.filter.${name}.longest`, (await app.loopStats()).longestTask, 'ms', '20')
  }
}
