import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { builtCli, type CliResult, isolatedEnv, withoutProgress } from './cli.ts'

/** Starts the built CLI in a new process, for tests that send signals or close pipes. */
export function spawnProgram(
  args: readonly string[],
  home: string,
  env: Readonly<Record<string, string>> = {},
) {
  const child = spawn(process.execPath, [builtCli, ...args], {
    env: { ...isolatedEnv(home), TMPDIR: home, TEMP: home, ...env },
  })
  const output = { stdout: '', stderr: '' }
  for (const stream of ['stdout', 'stderr'] as const)
    child[stream].on('data', chunk => {
      output[stream] += String(chunk)
    })
  const exited = once(child, 'close').then(
    ([code]): CliResult => ({ code, stdout: output.stdout, stderr: withoutProgress(output.stderr) }),
  )
  return { child, exited }
}
