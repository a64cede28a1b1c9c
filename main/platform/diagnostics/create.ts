import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'
import type { Clock } from '#shared/async/index.ts'
import type { AppInfo, ConnectionFigures, HandlersOf, KubeconfigFile } from '#shared/ipc/index.ts'
import { SupportBundles } from './bundle.ts'
import { type BundleContext, bundleEntries } from './bundleContent.ts'
import { diagnosticsHandlers } from './handlers.ts'
import { KnownSecrets } from './knownSecrets.ts'
import { createLog, type Log } from './log.ts'
import { LogMemory } from './logMemory.ts'
import { secretsOfEnvironment } from './looksSecret.ts'
import { ProcessWatch } from './processFigures.ts'
import { Recorder } from './recorder.ts'

/** Accessors through which diagnostics read the engine's current state. */
export interface DiagnosticsQuestions {
  readonly info: AppInfo
  readonly figures: () => readonly ConnectionFigures[]
  readonly openWatches: () => number
  readonly settings: () => unknown
  readonly contexts: () => readonly BundleContext[]
  readonly files: () => readonly KubeconfigFile[]
}

export interface Diagnostics {
  readonly log: Log
  /** Credentials added here are masked in all later log lines and support bundles. */
  readonly secrets: KnownSecrets
  readonly recorder: Recorder
  handlers(questions: DiagnosticsQuestions): HandlersOf<'diagnostics'>
}

/** @param logFile created on the first write */
export function createDiagnostics(options: {
  readonly logFile: string
  readonly clock: Clock
  readonly env: Readonly<Record<string, string | undefined>>
}): Diagnostics {
  const { logFile, clock } = options
  const secrets = new KnownSecrets()
  secrets.add(...secretsOfEnvironment(options.env))
  const memory = new LogMemory()
  const log = createLog(logFile, { secrets, also: memory })
  const recorder = new Recorder(clock, secrets)
  const handlers = (questions: DiagnosticsQuestions): HandlersOf<'diagnostics'> => {
    const { info, figures } = questions
    const process = new ProcessWatch(questions.openWatches)
    const gather = (hidesNames: boolean) => {
      const open = new Set(figures().map(({ context }) => context))
      const sources = {
        info,
        settings: questions.settings(),
        contexts: questions.contexts(),
        files: questions.files(),
        timings: recorder.contexts.map(context => recorder.timingsOf(context, open.has(context))),
        process: process.read(),
        secrets,
      }
      return bundleEntries(sources, hidesNames)
    }
    const bundles = new SupportBundles(proposedFolder(), () => clock.now(), gather)
    return diagnosticsHandlers({ log, clock, info, figures, memory, recorder, process, bundles })
  }
  return { log, secrets, recorder, handlers }
}

/** A visible folder, so that the user can easily find the bundle. */
function proposedFolder(): string {
  const downloads = path.join(homedir(), 'Downloads')
  return existsSync(downloads) ? downloads : homedir()
}
