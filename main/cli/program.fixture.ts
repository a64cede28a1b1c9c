import { spawn } from 'node:child_process'

/** Starts the built CLI, with a home of its own. */
export function spawnProgram(
  args: readonly string[],
  home: string,
  env: Readonly<Record<string, string>> = {},
) {
  const { PATH, NODE_COMPILE_CACHE } = process.env
  return spawn(process.execPath, ['--disable-warning=ExperimentalWarning', 'dist/main/cli.js', ...args], {
    env: { PATH, NODE_COMPILE_CACHE, HOME: home, XDG_CONFIG_HOME: home, TMPDIR: home, ...env },
  })
}
