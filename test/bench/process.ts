import { readFile } from 'node:fs/promises'

/** Returns a process's resident memory in bytes, or null if /proc is unavailable. */
export async function readResidentBytes(pid: number): Promise<number | null> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '')
  const match = /^VmRSS:\s+(\d+) kB$/m.exec(status)
  return match === null ? null : Number(match[1]) * 1024
}

/** Returns a process's total CPU time in seconds, or null if /proc is unavailable. */
export async function readCpuSeconds(pid: number): Promise<number | null> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '')
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  if (fields.length < 13) return null
  // utime and stime are in clock ticks, and USER_HZ is 100.
  return (Number(fields[11]) + Number(fields[12])) / 100
}
