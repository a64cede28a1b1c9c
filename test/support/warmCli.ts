import type { ChildProcess } from 'node:child_process'
import { afterAll } from 'vitest'
import { runCli } from './cli.ts'
import { acquireHost, runInHost } from './reusedProcess.ts'
import { isSoak } from './soak.ts'

/**
 * A cheaper `runCli` that reuses its processes. Call it at the top level of the file.
 * Concurrent commands each start a process, so run them in sequence. Use `runCli` for variables that are read
 * once per process, such as `NODE_EXTRA_CA_CERTS`. The soak starts a new process for every command.
 */
export function warmCli(): typeof runCli {
  if (isSoak) return runCli
  const busy = new Set<ChildProcess>()
  afterAll(() => {
    for (const host of busy) host.kill('SIGKILL')
  })
  return (args, options) => {
    const host = acquireHost(options.home)
    busy.add(host)
    return runInHost(host, args, options).finally(() => busy.delete(host))
  }
}
