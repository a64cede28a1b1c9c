import type { RequestRecorder } from '#main/platform/diagnostics/requestRecorder.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import type { Unsubscribe } from '#shared/async/index.ts'
import { AppError, type AppErrorBody } from '#shared/errors/index.ts'
import { type ConnectOptions, connect } from './connect.ts'
import type { Transport } from './transport.ts'
import type { ChannelRequest, ChannelSocket } from './types.ts'
import { assertChannelAllowed } from './writeGuard.ts'

interface ChannelsOptions extends Omit<ConnectOptions, 'transport' | 'closeSignal' | 'recording'> {
  readonly settings: SettingsStore
  readonly recorder: RequestRecorder | undefined
  readonly isReadOnly: () => boolean
}

/** Opens a session's WebSockets. Closes them if the context is closed, changed or made read-only. */
export class Channels {
  readonly #options: ChannelsOptions
  readonly #unsubscribe: Unsubscribe
  #controller = new AbortController()

  constructor(options: ChannelsOptions) {
    this.#options = options
    this.#unsubscribe = options.settings.value.subscribe(() => {
      // `ProtectedContext` is the public error reason for a read-only context.
      if (options.isReadOnly()) this.#abortAll('invalid', 'ProtectedContext', 'The context is now read-only')
    })
  }

  /** @throws AppError */
  async connect(request: ChannelRequest, transport: Transport): Promise<ChannelSocket> {
    const { recorder, isReadOnly, ...rest } = this.#options
    assertChannelAllowed(request, isReadOnly())
    const { context } = rest
    // Do not record the command, which may be sensitive.
    const query = Object.fromEntries(request.query.filter(([name]) => name !== 'command'))
    const recording = recorder?.begin({ context, method: 'GET', path: request.path, query, isStream: true })
    return connect(request, { ...rest, transport, recording, closeSignal: this.#controller.signal })
  }

  abortOnContextChange(): void {
    this.#abortAll('cancelled', 'ContextChanged', 'The context changed in the kubeconfig')
  }

  close(): void {
    this.#unsubscribe()
    this.#abortAll('cancelled', 'ContextClosed', 'The context was closed')
  }

  #abortAll(kind: AppErrorBody['kind'], reason: string, cause: string): void {
    const controller = this.#controller
    this.#controller = new AbortController()
    const message = `${cause}, so the connection was closed.`
    controller.abort(new AppError({ kind, reason, message, context: this.#options.context }))
  }
}
