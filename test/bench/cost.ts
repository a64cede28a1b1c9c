/** The CPU time and peak memory of a whole command, including its workers, opa and kustomize. Needs Linux. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { builtCli, isolatedEnv } from '../support/cli.ts'

export interface Cost {
  readonly cpuSeconds: number
  readonly peakMb: number
  readonly output: string
}

/** VmHWM is used, because maxRSS starts at the size of the parent process. */
const exitProbe = `import fs from 'node:fs'
  import { isMainThread } from 'node:worker_threads'
  const read = name => fs.readFileSync('/proc/self/' + name)
  if (isMainThread) process.on('exit', () => fs.writeSync(2, '\\0' + read('stat') + '\\0' + read('status')))`

export async function measureCommand(args: readonly string[], home: string, sampleMs = 2): Promise<Cost> {
  const probe = `--import=data:text/javascript,${encodeURIComponent(exitProbe)}`
  const child = spawn(process.execPath, [probe, builtCli, ...args], { env: isolatedEnv(home), cwd: home })
  // opa is paused before it is killed, which leaves time to read its peak.
  let childrenPeakMb = 0
  const timer = setInterval(() => {
    const pids = readProc(`${child.pid}/task/${child.pid}/children`).match(/\d+/g) ?? []
    // Until a child runs its own program, it shares the memory of its parent.
    const statuses = pids
      .map(pid => readProc(`${pid}/status`))
      .filter(status => /^Name:\s+(?:opa|kustomize)$/m.test(status))
    childrenPeakMb = Math.max(
      childrenPeakMb,
      statuses.reduce((sum, status) => sum + (parsePeakMb(status) || 0), 0),
    )
  }, sampleMs)
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  clearInterval(timer)
  const [messages = '', stat = '', status = ''] = stderr.split('\0')
  return {
    cpuSeconds: parseCpuSeconds(stat),
    peakMb: parsePeakMb(status) + childrenPeakMb,
    output: stdout + messages,
  }
}

/** Returns a running process's cumulative cost. */
export function measureProcess(pid: number, output: string): Cost {
  return {
    cpuSeconds: parseCpuSeconds(readProc(`${pid}/stat`)),
    peakMb: parsePeakMb(readProc(`${pid}/status`)),
    output,
  }
}

function readProc(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'utf8')
  } catch {
    return '' // The process has exited.
  }
}

function parsePeakMb(status: string): number {
  return Number(/^VmHWM:\s*(\d+)/m.exec(status)?.[1]) * 1024e-6
}

/** User and system time of the process and of its finished children, which Linux counts in 1/100 s. */
function parseCpuSeconds(stat: string): number {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  // The fields are utime, stime, cutime and cstime. See proc(5).
  return [11, 12, 13, 14].reduce((sum, index) => sum + Number(fields[index]), 0) / 100
}
