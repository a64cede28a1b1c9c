import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { acquireHost, runInHost } from '../reusedProcess.ts'
import type { Forecast } from './score.ts'

/** Forces conflicts, as the oracle does. */
export function forecastWithPlan(flags: readonly string[]): Promise<Forecast> {
  return readJsonOutput(['plan', ...flags, '--force-conflicts'])
}

/** Runs the built CLI in a reused process. */
export async function readJsonOutput<Output>(command: readonly string[]): Promise<Output> {
  const home = await mkdtemp(join(tmpdir(), 'gatehouse-forecast-'))
  try {
    const args = [...command, '-o', 'json']
    const { stdout, stderr } = await runInHost(acquireHost(home), args, { home })
    assert(stdout !== '', `gatehouse ${args.join(' ')} failed: ${stderr}`)
    return JSON.parse(stdout)
  } finally {
    await rm(home, { recursive: true, force: true })
  }
}
