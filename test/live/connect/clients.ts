import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { once } from 'node:events'
import { ensureBinary } from '../../cluster/harness/binary.ts'
import { builtCli, isolatedEnv } from '../../support/cli.ts'

export type Client = 'kubectl' | 'gatehouse'

export interface RunOptions {
  readonly env?: Readonly<Record<string, string>>
  /** Runs in a pseudo-terminal, through util-linux's `script`. */
  readonly terminal?: boolean
  /** Called with the process as soon as it starts. */
  readonly onStart?: (child: ChildProcessWithoutNullStreams) => void
  /** Called once, when the output contains the text. */
  readonly onOutput?: readonly [string, (child: ChildProcessWithoutNullStreams) => unknown]
}

/** Runs kubectl or Gatehouse and lets the test react while it is running. */
export async function runClient(
  client: Client,
  args: readonly string[],
  home: string,
  options: RunOptions,
): Promise<{ readonly code: number | null; readonly output: string }> {
  const argv = [
    ...(client === 'kubectl' ? [await ensureBinary(), 'kubectl'] : [process.execPath, builtCli]),
    ...args,
  ]
  const shellCommand = argv.map(word => `'${word.replaceAll("'", "'\\''")}'`).join(' ')
  const [command = '', ...commandArgs] = options.terminal
    ? ['script', '-qec', `exec ${shellCommand}`, '/dev/null']
    : argv
  const child = spawn(command, commandArgs, {
    env: { ...isolatedEnv(home), ...options.env },
    timeout: 100_000,
  })
  options.onStart?.(child)
  let output = ''
  let { onOutput } = options
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', chunk => {
      output += chunk
      if (onOutput === undefined || !output.includes(onOutput[0])) return
      onOutput[1](child)
      onOutput = undefined
    })
  }
  const [code] = await once(child, 'close')
  return { code, output }
}
