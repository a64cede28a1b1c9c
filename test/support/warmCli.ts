import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { afterAll } from 'vitest'
import { runCli } from './cli.ts'
import { runIn, startHost } from './reusedProcess.ts'
import { isSoak } from './soak.ts'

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
    const host = startHost(home)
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
