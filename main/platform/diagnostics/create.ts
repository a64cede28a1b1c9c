import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'
import type { Clock } from '#shared/async/index.ts'
import type { AppInfo, ConnectionStats, HandlersOf, KubeconfigFile } from '#shared/ipc/index.ts'
import { SupportBundles } from './bundle.ts'
import { type BundleContext, buildBundleEntries } from './bundleContent.ts'
import { createDiagnosticsHandlers } from './handlers.ts'
import { KnownSecrets } from './knownSecrets.ts'
import { createLog, type Log } from './log.ts'
import { LogBuffer } from './logBuffer.ts'
import { ProcessMonitor } from './processMonitor.ts'
import { RequestRecorder } from './requestRecorder.ts'
import { findSecretsInEnv } from './secretDetection.ts'

/** Accessors through which diagnostics read the engine's current state. */
export interface DiagnosticsProviders {
  readonly info: AppInfo
  readonly connectionStats: () => readonly ConnectionStats[]
  readonly openWatchCount: () => number
  readonly settings: () => unknown
  readonly contexts: () => readonly BundleContext[]
  readonly files: () => readonly KubeconfigFile[]
}

export interface Diagnostics {
  readonly log: Log
  /** Credentials added here are masked in all later log lines and support bundles. */
  readonly secrets: KnownSecrets
  readonly recorder: RequestRecorder
  handlers(providers: DiagnosticsProviders): HandlersOf<'diagnostics'>
}

/** @param logFile created on the first write */
export function createDiagnostics(options: {
  readonly logFile: string
  readonly clock: Clock
  readonly env: Readonly<Record<string, string | undefined>>
}): Diagnostics {
  const { logFile, clock } = options
  const secrets = new KnownSecrets()
  secrets.add(...findSecretsInEnv(options.env))
  const logBuffer = new LogBuffer()
  const log = createLog(logFile, { secrets, extraSink: logBuffer })
  const recorder = new RequestRecorder(clock, secrets)
  const handlers = (providers: DiagnosticsProviders): HandlersOf<'diagnostics'> => {
    const { info, connectionStats } = providers
    const processMonitor = new ProcessMonitor(providers.openWatchCount)
    const collectBundleEntries = (hideNames: boolean) => {
      const openContexts = new Set(connectionStats().map(({ context }) => context))
      const sources = {
        info,
        settings: providers.settings(),
        contexts: providers.contexts(),
        files: providers.files(),
        timings: recorder.contexts.map(context => recorder.getTimings(context, openContexts.has(context))),
        process: processMonitor.read(),
        secrets,
      }
      return buildBundleEntries(sources, hideNames)
    }
    const bundles = new SupportBundles(defaultBundleFolder(), () => clock.now(), collectBundleEntries)
    return createDiagnosticsHandlers({
      log,
      clock,
      info,
      connectionStats,
      logBuffer,
      recorder,
      processMonitor,
      bundles,
    })
  }
  return { log, secrets, recorder, handlers }
}

/** A visible folder, so that the user can easily find the bundle. */
function defaultBundleFolder(): string {
  const downloads = path.join(homedir(), 'Downloads')
  return existsSync(downloads) ? downloads : homedir()
}
