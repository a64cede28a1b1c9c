import { writeNewFile } from '#main/platform/files/newFile.ts'
import type { Clock, Timer } from '#shared/async/index.ts'
import type {
  AppInfo,
  ConnectionStats,
  HandlersOf,
  LogFrame,
  ProcessStats,
  StreamSource,
  Timings,
} from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { SupportBundles } from './bundle.ts'
import type { Log } from './log.ts'
import type { LogBuffer } from './logBuffer.ts'
import type { ProcessMonitor } from './processMonitor.ts'
import type { RequestRecorder } from './requestRecorder.ts'

interface DiagnosticsSources {
  readonly log: Log
  readonly clock: Clock
  readonly info: AppInfo
  readonly connectionStats: () => readonly ConnectionStats[]
  readonly logBuffer: LogBuffer
  readonly recorder: RequestRecorder
  readonly processMonitor: ProcessMonitor
  readonly bundles: SupportBundles
}

/** Frequent enough for the status bar, at negligible cost. */
const pollIntervalMs = 1000
/** Bursts of log lines are batched for this long. */
const logBatchMs = 200

export function createDiagnosticsHandlers(sources: DiagnosticsSources): HandlersOf<'diagnostics'> {
  const { bundles } = sources
  return {
    'diagnostics.info': async () => sources.info,
    'diagnostics.report': async ({ message, stack }) =>
      sources.log.error('renderer', { report: message, stack }),
    'diagnostics.connectionStats': (_params, notify) => openStatsStream(sources, notify),
    'diagnostics.log': (_params, notify) => openLogStream(sources, notify),
    'diagnostics.timings': ({ context }, notify) => openTimingsStream(sources, context, notify),
    'diagnostics.prepareBundle': async ({ hideNames }) => bundles.prepare(hideNames),
    'diagnostics.bundleFile': async ({ id, name }) => bundles.getFileText(id, name),
    'diagnostics.writeBundle': async ({ id, folder }) => ({ path: await bundles.write(id, folder) }),
    'diagnostics.saveImage': async ({ folder, name, base64 }) => {
      const content = Buffer.from(base64, 'base64')
      return { path: await writeNewFile({ folder, name, content, description: 'The image' }) }
    },
  }
}

function openStatsStream(
  { clock, connectionStats }: DiagnosticsSources,
  notify: () => void,
): StreamSource<unknown, readonly ConnectionStats[]> {
  let lastSentJson = ''
  const ticker = runEverySecond(clock, () => {
    if (JSON.stringify(connectionStats()) !== lastSentJson) notify()
  })
  return {
    nextValue: () => {
      const current = connectionStats()
      const text = JSON.stringify(current)
      if (text === lastSentJson) return undefined
      lastSentJson = text
      return current
    },
    update: () => undefined,
    close: ticker.cancel,
  }
}

function openLogStream(
  { clock, logBuffer }: DiagnosticsSources,
  notify: () => void,
): StreamSource<unknown, LogFrame> {
  let lastSentId: number | null = null
  let timer: Timer | null = clock.after(0, flush)
  function flush(): void {
    timer = null
    notify()
  }
  const unsubscribe = logBuffer.subscribe(() => {
    timer ??= clock.after(logBatchMs, flush)
  })
  return {
    nextValue: () => {
      const { lastId, ...frame } = logBuffer.since(lastSentId ?? 0)
      // Always send the first frame, even if the log is empty.
      if (lastSentId !== null && frame.lines.length === 0) return undefined
      lastSentId = lastId
      return frame
    },
    update: () => undefined,
    close: () => {
      unsubscribe()
      timer?.cancel()
    },
  }
}

function openTimingsStream(
  sources: DiagnosticsSources,
  context: ContextId | null,
  notify: () => void,
): StreamSource<unknown, Timings> {
  const { clock, processMonitor } = sources
  let isDue = false
  processMonitor.start()
  const ticker = runEverySecond(clock, () => {
    isDue = true
    notify()
  })
  return {
    nextValue: () => {
      if (!isDue) return undefined
      isDue = false
      return getTimings(sources, context, processMonitor.read())
    },
    update: () => undefined,
    close: () => {
      processMonitor.stop()
      ticker.cancel()
    },
  }
}

function getTimings(
  { recorder, connectionStats }: DiagnosticsSources,
  context: ContextId | null,
  process: ProcessStats,
): Timings {
  const openContexts = new Set(connectionStats().map(item => item.context))
  const { contexts } = recorder
  return {
    process,
    contexts: contexts.map(item => ({
      context: item,
      isOpen: openContexts.has(item),
      ...recorder.getTotals(item),
    })),
    detail:
      context !== null && contexts.includes(context)
        ? recorder.getTimings(context, openContexts.has(context))
        : null,
  }
}

/** Runs immediately and then every second until canceled. */
function runEverySecond(clock: Clock, run: () => void): Timer {
  let timer: Timer
  const tick = (): void => {
    timer = clock.after(pollIntervalMs, tick)
    run()
  }
  timer = clock.after(0, tick)
  return { cancel: () => timer.cancel() }
}
