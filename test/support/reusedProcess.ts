// Runs one CLI command after another in the same process, which saves loading and compiling the bundle.
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { builtCli, type CliOptions, type CliResult, isolatedEnv, withoutProgress } from './cli.ts'
import type { HostRequest } from './cliHost.ts'

const endMarker = '--- end of the command, exit code '
const endPattern = new RegExp(`${endMarker}(\\d+)\n$`)

/** Shared by all test files of a worker. An idle process ends when the worker ends. */
const idleHosts: ChildProcess[] = []

/** Returns an idle or new process for one call of `runInHost`. */
export function acquireHost(home: string): ChildProcess {
  const host = idleHosts.pop()
  return host?.connected ? host : startHost(home)
}

/** Lets a script exit, which idle processes would prevent. */
export function stopIdleHosts(): void {
  for (const host of idleHosts.splice(0)) host.kill()
}

function startHost(home: string): ChildProcess {
  return fork(join(import.meta.dirname, 'cliHost.ts'), {
    env: isolatedEnv(home),
    execArgv: [],
    serialization: 'advanced',
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
  })
}

/** Runs one command. `onOutput` gets all of its standard output so far, whenever there is more. */
export async function runInHost(
  host: ChildProcess,
  args: readonly string[],
  options: CliOptions,
  onOutput?: (text: string) => void,
): Promise<CliResult> {
  host.send({
    cli: options.cli ?? builtCli,
    args,
    env: { ...isolatedEnv(options.home), ...options.env },
    cwd: options.cwd ?? process.cwd(),
    input: Buffer.from(options.input ?? ''),
    endMarker,
  } satisfies HostRequest)
  const [stdout, stderr] = await Promise.all([
    read(host.stdout as Readable, onOutput),
    read(host.stderr as Readable),
  ])
  // Without the marker, the command crashed or called `process.exit`.
  if (stdout.code === null && host.exitCode === null && host.signalCode === null) await once(host, 'exit')
  if (stdout.code !== null) idleHosts.push(host)
  return { code: stdout.code ?? host.exitCode, stdout: stdout.text, stderr: withoutProgress(stderr.text) }
}

/** Reads up to the end marker, or to the end of the stream. */
async function read(
  stream: Readable,
  onOutput?: (text: string) => void,
): Promise<{ text: string; code: number | null }> {
  let text = ''
  for await (const chunk of stream.setEncoding('utf8').iterator({ destroyOnReturn: false })) {
    text += chunk
    onOutput?.(text)
    const end = endPattern.exec(text)
    if (end !== null) return { text: text.slice(0, end.index), code: Number(end[1]) }
  }
  return { text, code: null }
}
