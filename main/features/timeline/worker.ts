/** Parses responses and writes files, so that the main thread never holds whole objects. */
import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import { appError } from '#shared/errors/index.ts'
import { readFacts } from './facts.ts'
import { prune, readIndex, readVersion, setAsideIfDamaged } from './files.ts'
import { commit, findOutdated, savePage } from './history.ts'

const readRecorded = (folder: string, from: number) => {
  const { changes, watched } = readIndex(folder)
  return { changes: changes.filter(({ foundAt }) => foundAt >= from), watched }
}
const jobs = {
  readFacts,
  prune,
  readVersion,
  readRecorded,
  commit,
  findOutdated,
  savePage,
  setAsideIfDamaged,
}

type Jobs = typeof jobs
export type Job = readonly [name: keyof Jobs, args: readonly unknown[]]
export type RunJob = <N extends keyof Jobs>(
  name: N,
  ...args: Parameters<Jobs[N]>
) => Promise<ReturnType<Jobs[N]>>

serveJobs<Job>(([name, args]) => {
  try {
    return Reflect.apply(jobs[name], undefined, args)
  } catch (error) {
    // A full disk and a read-only folder are expected failures.
    throw error instanceof Error && 'syscall' in error ? appError('badConfig', error.message) : error
  }
})
