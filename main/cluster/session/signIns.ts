import { PassThrough } from 'node:stream'
import { isatty } from 'node:tty'
import { type Clock, Observable, observeState, pause } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { HandlersOf, RunningSignIn } from '#shared/ipc/index.ts'
import { parsePluginOutput } from './pluginOutput.ts'
import { type ProcessOptions, type ProcessOutcome, runProcess } from './process.ts'

interface PluginRun extends Pick<ProcessOptions, 'command' | 'args' | 'env' | 'signal'> {
  readonly context: string
  readonly isInteractive: boolean
  readonly clock: Clock
}

/** `stderr` is empty when the output already went to the terminal. */
export type PluginOutcome = ProcessOutcome & { readonly stderr: string }

const maxOutputLength = 16_000
/** On Ctrl+C the plugin may exit before this process gets SIGINT, so wait before reporting a failure. */
const interruptGraceMs = 500

/** Runs exec plugins and relays their prompts and input through the app window or the terminal. */
export class SignIns {
  readonly running = new Observable<readonly RunningSignIn[]>([])
  readonly #controls = new Map<number, { send(line: string): void; cancel(): void }>()
  readonly #usesTerminal: boolean
  readonly #hideOutput: boolean
  #terminalQueue: Promise<unknown> = Promise.resolve()
  #nextId = 1

  constructor(usesTerminal = false, hideOutput = false) {
    this.#hideOutput = hideOutput
    this.#usesTerminal = usesTerminal
  }

  readonly handlers: HandlersOf<'signIns'> = {
    'signIns.running': (_params, notify) => observeState(this.running, notify),
    'signIns.input': async ({ id, line }) => {
      const controls = this.#controls.get(id)
      if (controls === undefined) throw appError('gone', 'The exec plugin has already exited.')
      controls.send(line)
      return null
    },
    'signIns.cancel': async ({ id }) => this.#controls.get(id)?.cancel(),
  }

  get canPrompt(): boolean {
    return !this.#usesTerminal || isatty(0)
  }

  /** Whether a plugin that is still running printed this link. */
  hasLink(url: string): boolean {
    return this.running.get().some(({ output }) => output.some(part => part.url === url))
  }

  async run(plugin: PluginRun): Promise<PluginOutcome> {
    const id = this.#nextId++
    const { context, command, isInteractive } = plugin
    this.running.set([...this.running.get(), { id, context, command, isInteractive, output: [] }])
    try {
      return await (this.#usesTerminal ? this.#runInTerminal(plugin) : this.#runInWindow(id, plugin))
    } finally {
      this.#controls.delete(id)
      this.running.set(this.running.get().filter(signIn => signIn.id !== id))
    }
  }

  async #runInWindow(id: number, plugin: PluginRun): Promise<PluginOutcome> {
    const input = new PassThrough()
    const controller = new AbortController()
    let stderr = ''
    const append = (text: string): void => {
      stderr = (stderr + text).slice(-maxOutputLength)
      const output = parsePluginOutput(stderr)
      this.running.set(this.running.get().map(signIn => (signIn.id === id ? { ...signIn, output } : signIn)))
    }
    this.#controls.set(id, {
      send: line => {
        input.write(`${line}\n`)
        // Input may be a password, so it is not echoed.
        append(line === '' ? '\n' : '[redacted]\n')
      },
      cancel: () => controller.abort(),
    })
    const outcome = await runProcess({
      ...plugin,
      signal: AbortSignal.any([plugin.signal, controller.signal]),
      stdin: plugin.isInteractive ? input : 'ignore',
      stderr: append,
    })
    return { ...outcome, stderr }
  }

  async #runInTerminal(plugin: PluginRun): Promise<PluginOutcome> {
    const outcome = this.#terminalQueue.then(() =>
      runProcess({
        ...plugin,
        shareTerminal: true,
        stdin: plugin.isInteractive ? 'inherit' : 'ignore',
        stderr: this.#hideOutput ? 'ignore' : isatty(2) ? 'inherit' : writeMasked,
      }),
    )
    // Two plugins must not read the same terminal at once.
    if (plugin.isInteractive) this.#terminalQueue = outcome
    const result = await outcome
    if (result.type === 'ended' && result.code !== 0)
      await pause(plugin.clock, interruptGraceMs, plugin.signal)
    return { ...result, stderr: '' }
  }
}

/** Masks credentials, because redirected output often ends up in a CI log. */
function writeMasked(chunk: string): void {
  const texts = parsePluginOutput(chunk).map(({ text }) => text)
  process.stderr.write(texts.join(''))
}
