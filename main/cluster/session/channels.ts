import type { Recorder } from '#main/platform/diagnostics/recorder.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import type { Clock, Unsubscribe } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { connect } from './connect.ts'
import type { Link, Way } from './link.ts'
import type { ChannelRequest, ChannelSocket } from './types.ts'
import { refuseChannels } from './writes.ts'

interface ChannelsOptions {
  readonly context: string
  readonly clock: Clock
  readonly settings: SettingsStore
  readonly recorder: Recorder | undefined
  readonly isProtected: () => boolean
  /** Converts a rejected upgrade to a user-facing error. */
  readonly refusal: (error: AppError, way: Way) => AppError
  readonly isServerThere: () => Promise<boolean>
}

/**
 * Opens a session's WebSocket channels. Closes them when the session closes, or the context changes or
 * becomes read-only.
 */
export class Channels {
  readonly #options: ChannelsOptions
  readonly #unsubscribe: Unsubscribe
  #ending = new AbortController()

  constructor(options: ChannelsOptions) {
    this.#options = options
    this.#unsubscribe = options.settings.value.subscribe(() => {
      if (options.isProtected()) this.#end('invalid', 'ProtectedContext', 'The context is now read-only')
    })
  }

  /** @throws AppError */
  async connect(request: ChannelRequest, link: Link): Promise<ChannelSocket> {
    const { recorder, isProtected, ...rest } = this.#options
    refuseChannels(request, isProtected())
    const { context, path } = { ...request, context: rest.context }
    // Do not record the command, which may be sensitive.
    const query = Object.fromEntries(request.query.filter(([name]) => name !== 'command'))
    const recording = recorder?.begin({ context, method: 'GET', path, query, isStream: true })
    return connect(request, { ...rest, link, recording, ended: this.#ending.signal })
  }

  endForChange(): void {
    this.#end('cancelled', 'ContextChanged', 'The context changed in the kubeconfig')
  }

  close(): void {
    this.#unsubscribe()
    this.#end('cancelled', 'ContextClosed', 'The context was closed')
  }

  #end(kind: AppErrorBody['kind'], reason: string, why: string): void {
    const ending = this.#ending
    this.#ending = new AbortController()
    const message = `${why}, so the connection was closed.`
    ending.abort(new AppError({ kind, reason, message, context: this.#options.context }))
  }
}
