import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Readable, Writable } from 'node:stream'
import { isSoak } from '../../support/soak.ts'
import { type CommandOptions, type CommandResult, runCommand } from './command.ts'

/** These commands stream, start other programs or call `os.Exit`, so each gets a process. */
const unpooledCommands = /^(attach|auth|cp|debug|diff|edit|exec|logs|port-forward|proxy|run)$/

interface Host {
  readonly child: ChildProcessByStdio<Writable, Readable, null>
  readonly lines: AsyncIterator<string>
}

/** Runs the real kubectl in reusable host processes. Soak runs start a new process for every command. */
export class KubectlPool {
  readonly #binary: string
  readonly #env: Readonly<Record<string, string>>
  readonly #idleHosts: Host[] = []
  #isClosed = false

  constructor(binary: string, cacheFolder: string) {
    this.#binary = binary
    this.#env = { KUBECACHEDIR: cacheFolder }
  }

  async run(args: readonly string[], options: Omit<CommandOptions, 'env'>): Promise<CommandResult> {
    if (isSoak || options.signal !== undefined || args.some(arg => unpooledCommands.test(arg)))
      return runCommand(this.#binary, ['kubectl', ...args], { ...options, env: this.#env })
    const host = this.#idleHosts.pop() ?? this.#start()
    host.child.stdin.write(`${JSON.stringify({ args, input: options.input })}\n`)
    const line = await host.lines.next()
    if (line.done) throw new Error(`kubectl ${args.join(' ')} ended its host process.`)
    if (this.#isClosed) host.child.stdin.end()
    else this.#idleHosts.push(host)
    return JSON.parse(line.value) as CommandResult
  }

  /** Ends the idle processes now, and the others after their command. */
  close(): void {
    this.#isClosed = true
    for (const { child } of this.#idleHosts.splice(0)) child.stdin.end()
  }

  #start(): Host {
    const child = spawn(this.#binary, ['kubectl-host'], {
      env: { ...process.env, ...this.#env },
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    // If the process has ended, `run` reports it.
    child.stdin.on('error', () => undefined)
    return { child, lines: createInterface({ input: child.stdout })[Symbol.asyncIterator]() }
  }
}
