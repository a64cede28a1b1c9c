import type { RemoteProcess } from '#main/cluster/channels/remoteProcess.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, errorBody, isAppError } from '#shared/errors/index.ts'
import type { Terminal } from '#shared/ipc/index.ts'
import { OutputRing } from './outputRing.ts'
import type { Size, TerminalSource } from './terminalSource.ts'

interface LiveTerminalOptions {
  readonly id: string
  readonly source: TerminalSource
  readonly size: Size
  readonly clock: Clock
  /** Called whenever `terminal` changes. */
  readonly onChange: () => void
  readonly onInternalError: (error: unknown) => void
}

const outputBufferBytes = 1024 * 1024
const maxPendingInputBytes = 16 * 1024 * 1024

/** A terminal session. After its process exits, it may be reopened with a new one. */
export class LiveTerminal {
  readonly output: OutputRing
  readonly #options: LiveTerminalOptions
  #terminal: Terminal
  #size: Size
  #abortController = new AbortController()
  /** Resolves once the current connection is open. */
  #processResolvers = Promise.withResolvers<RemoteProcess>()
  #inputQueue: Promise<void> = Promise.resolve()
  #pendingBytes = 0

  constructor(options: LiveTerminalOptions) {
    const { id, source, clock, size } = options
    const { context, kind, namespace, pod, container, node, command, isTty } = source
    this.#options = options
    this.#size = size
    this.output = new OutputRing(clock, outputBufferBytes)
    this.#terminal = {
      ...{ id, context, kind, namespace, pod, container, node, command, isTty },
      phase: 'connecting',
      canReopen: false,
    }
    this.#connect()
  }

  get terminal(): Terminal {
    return this.#terminal
  }

  get hasEnded(): boolean {
    return this.#terminal.phase !== 'connecting' && this.#terminal.phase !== 'open'
  }

  /**
   * Sends bytes in call order and resolves once they are passed to the connection.
   * @throws AppError
   */
  async write(bytes: Uint8Array): Promise<void> {
    this.#assertNotEnded()
    if (this.#pendingBytes + bytes.byteLength > maxPendingInputBytes)
      throw this.#invalidStateError(
        'InputBufferFull',
        'The input buffer is full because the process is not reading its input.',
      )
    this.#pendingBytes += bytes.byteLength
    try {
      await this.#enqueue(process => process.write(bytes))
    } finally {
      this.#pendingBytes -= bytes.byteLength
    }
  }

  /** @throws AppError */
  async endInput(): Promise<void> {
    this.#assertNotEnded()
    await this.#enqueue(process => process.endInput())
  }

  resize(size: Size): void {
    const { columns, rows } = this.#size
    if (columns === size.columns && rows === size.rows) return
    this.#size = size
    const { isTty, phase } = this.#terminal
    if (isTty && phase === 'open')
      void this.#processResolvers.promise.then(process => process.resize(size.columns, size.rows))
  }

  /** @throws AppError if the terminal is still open or cannot be reopened */
  reopen(size: Size): void {
    if (!this.hasEnded) throw this.#invalidStateError('StillOpen', 'This terminal is still open.')
    if (!this.#terminal.canReopen)
      throw this.#invalidStateError(
        'CannotReopen',
        "Cannot reconnect: the terminal's container has terminated.",
      )
    this.#size = size
    this.#abortController = new AbortController()
    this.#processResolvers = Promise.withResolvers()
    this.#inputQueue = Promise.resolve()
    const { exitCode: _code, reason: _reason, endedAt: _at, ...rest } = this.#terminal
    this.output.setEnded(false)
    this.#setTerminal({ ...rest, phase: 'connecting', canReopen: false })
    this.#connect()
  }

  /** Describes what remains in the cluster after the terminal ends. An empty string clears it. */
  setDebugPod(debugPod: string): void {
    const { debugPod: _debugPod, ...rest } = this.#terminal
    this.#setTerminal(debugPod === '' ? rest : { ...rest, debugPod })
  }

  close(): void {
    this.#abortController.abort()
    this.output.close()
  }

  #connect(): void {
    // Avoid an unhandled rejection if nothing awaits the process.
    this.#processResolvers.promise.catch(() => undefined)
    this.#run(this.#abortController.signal).catch(this.#options.onInternalError)
  }

  async #run(signal: AbortSignal): Promise<void> {
    const processResolvers = this.#processResolvers
    const { source } = this.#options
    const initialSize = this.#size
    try {
      const reportProgress = (progress: string): void => this.#setTerminal({ ...this.#terminal, progress })
      const { process, fetchExitCode, ...details } = await source.connect(initialSize, reportProgress, signal)
      const { progress: _progress, ...rest } = this.#terminal
      this.#setTerminal({ ...rest, ...details, phase: 'open' })
      if (details.isTty && this.#size !== initialSize) process.resize(this.#size.columns, this.#size.rows)
      processResolvers.resolve(process)
      await Promise.all([this.#pipeToOutput(process.output), this.#pipeToOutput(process.errors)])
      const { code: exitCode } = await process.exit
      const finalExitCode = fetchExitCode === undefined ? exitCode : await fetchExitCode()
      const exit = finalExitCode === null ? {} : { exitCode: finalExitCode }
      this.#finish({ phase: 'ended', ...exit }, source.canReopen(null))
    } catch (error) {
      const appError = isAppError(error) ? error : new AppError(errorBody(error))
      if (!isAppError(error) && !signal.aborted) this.#options.onInternalError(error)
      const wasOpen = this.#terminal.phase === 'open'
      processResolvers.reject(appError)
      const phase = wasOpen && appError.body.reason === 'OutcomeUnknown' ? 'lost' : 'failed'
      this.#finish({ phase, reason: appError.body }, source.canReopen(appError.body))
    }
  }

  async #pipeToOutput(source: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const bytes of source) await this.output.push(bytes)
  }

  #finish(result: Pick<Terminal, 'phase' | 'exitCode' | 'reason'>, canReopen: boolean): void {
    const { progress: _progress, ...rest } = this.#terminal
    this.#setTerminal({ ...rest, ...result, canReopen, endedAt: this.#options.clock.now() })
    this.output.setEnded(true)
  }

  #enqueue(work: (process: RemoteProcess) => Promise<void>): Promise<void> {
    const { promise } = this.#processResolvers
    const done = this.#inputQueue.then(async () => work(await promise))
    this.#inputQueue = done.catch(() => undefined)
    return done
  }

  #setTerminal(terminal: Terminal): void {
    this.#terminal = terminal
    this.#options.onChange()
  }

  #assertNotEnded(): void {
    if (this.hasEnded) throw this.#invalidStateError('NotOpen', "The terminal's process has exited.")
  }

  #invalidStateError(reason: string, message: string): AppError {
    return new AppError({ kind: 'invalid', reason, message, context: this.#terminal.context })
  }
}
