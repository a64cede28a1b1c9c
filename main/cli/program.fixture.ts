import { spawn } from 'node:child_process'
import { builtCli, isolatedEnv } from '../../test/support/cli.ts'

/** Starts the built CLI, with a home of its own. */
export function spawnProgram(
  args: readonly string[],
  home: string,
  env: Readonly<Record<string, string>> = {},
) {
  return spawn(process.execPath, ['--disable-warning=ExperimentalWarning', builtCli, ...args], {
    env: { ...isolatedEnv(home), TMPDIR: home, TEMP: home, ...env },
  })
}
