import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { acquireHost, runInHost } from '../reusedProcess.ts'
import type { Forecast } from './score.ts'

/** Runs the built `gatehouse plan` in a reused process. It forces conflicts, as the oracle does. */
export async function forecastWithPlan(flags: readonly string[]): Promise<Forecast> {
  const home = await mkdtemp(join(tmpdir(), 'gatehouse-forecast-'))
  try {
    const args = ['plan', ...flags, '--force-conflicts', '-o', 'json']
    const { stdout, stderr } = await runInHost(acquireHost(home), args, { home })
    assert(stdout !== '', `gatehouse ${args.join(' ')} failed: ${stderr}`)
    return JSON.parse(stdout)
  } finally {
    await rm(home, { recursive: true, force: true })
  }
}
