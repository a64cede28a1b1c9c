import type { Log } from '#main/platform/diagnostics/log.ts'
import type { Recorder } from '#main/platform/diagnostics/recorder.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import type { Clock } from '#shared/async/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { SignIns } from './signIns.ts'
import type { ApiRequest, SessionTarget } from './types.ts'

export interface SessionOptions {
  readonly entry: ContextEntry
  readonly target: SessionTarget
  readonly settings: SettingsStore
  /** The current value of `entry.aliases`. */
  readonly aliases?: () => readonly string[]
  readonly log: Log
  readonly clock: Clock
  /** Numbers in [0, 1), for the jitter of retries; `Math.random` by default. */
  readonly random?: () => number
  readonly env: Readonly<Record<string, string | undefined>>
  /** PATH for exec plugins that are not on that of `env`. Defaults to the login shell's. */
  readonly pluginPath?: () => Promise<string>
  /** Runs exec plugins. */
  readonly signIns?: SignIns
  /** Told of every request, of the certificates seen and of the credentials in use. */
  readonly recorder?: Recorder
  /** Told of every request that was answered with success. */
  readonly answered?: (request: ApiRequest) => void
}
