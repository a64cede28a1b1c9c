import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { afterAll } from 'vitest'
import { builtCli, type CliOptions, type CliResult, isolatedEnv, runCli, withoutProgress } from './cli.ts'
import type { HostRequest } from './cliHost.ts'
import { isSoak } from './soak.ts'

const endMarker = '--- end of the command, exit code '
const endPattern = new RegExp(`${endMarker}(\\d+)\n$`)

/**
 * A cheaper `runCli` that reuses its processes until the test file ends. Call it at the top level of the file.
 * Concurrent commands each start a process, so run them in sequence. Use `runCli` for variables that are read
 * once per process, such as `NODE_EXTRA_CA_CERTS`. The soak starts a new process for every command.
 */
export function warmCli(): typeof runCli {
  if (isSoak) return runCli
  const running = new Set<ChildProcess>()
  const idle: ChildProcess[] = []
  afterAll(async () => {
    const exits = [...running].map(host => once(host, 'exit'))
    for (const host of running)
      if (idle.includes(host)) host.disconnect()
      else host.kill('SIGKILL')
    await Promise.all(exits)
  })

  function start(home: string): ChildProcess {
    const host = fork(join(import.meta.dirname, 'cliHost.ts'), {
      env: isolatedEnv(home),
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    })
    running.add(host)
    return host.once('exit', () => running.delete(host))
  }

  return async (args, options) => {
    const host = idle.pop() ?? start(options.home)
    const result = await runIn(host, args, options)
    if (running.has(host)) idle.push(host)
    return result
  }
}

async function runIn(host: ChildProcess, args: readonly string[], options: CliOptions): Promise<CliResult> {
  host.send({
    cli: options.cli ?? builtCli,
    args,
    env: { ...isolatedEnv(options.home), ...options.env },
    cwd: options.cwd ?? process.cwd(),
    input: Buffer.from(options.input ?? ''),
    endMarker,
  } satisfies HostRequest)
  const [stdout, stderr] = await Promise.all([read(host.stdout as Readable), read(host.stderr as Readable)])
  // Without the marker, the command crashed or called `process.exit`.
  if (stdout.code === null && host.exitCode === null && host.signalCode === null) await once(host, 'exit')
  return { code: stdout.code ?? host.exitCode, stdout: stdout.text, stderr: withoutProgress(stderr.text) }
}

/** Reads up to the end marker, or to the end of the stream. */
async function read(stream: Readable): Promise<{ text: string; code: number | null }> {
  let text = ''
  for await (const chunk of stream.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    text += chunk
    const end = endPattern.exec(text)
    if (end !== null) return { text: text.slice(0, end.index), code: Number(end[1]) }
  }
  return { text, code: null }
}
