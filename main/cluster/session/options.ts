import type { Log } from '#main/platform/diagnostics/log.ts'
import type { RequestRecorder } from '#main/platform/diagnostics/requestRecorder.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import type { Clock } from '#shared/async/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import type { RequestLimit } from './requestLimit.ts'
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
  /** Returns a number in [0, 1) for retry jitter. Defaults to `Math.random`. */
  readonly random?: () => number
  readonly env: Readonly<Record<string, string | undefined>>
  /** The fallback PATH for exec plugins. Defaults to the login shell's. */
  readonly pluginPath?: () => Promise<string>
  /** Also makes the context read-only. */
  readonly requestLimit?: RequestLimit | undefined
  /** Runs exec plugins. */
  readonly signIns?: SignIns
  /** Records requests, certificates and credentials for diagnostics and log redaction. */
  readonly recorder?: RequestRecorder
  /** Called after each successful request. */
  readonly onSuccess?: (request: ApiRequest) => void
}
