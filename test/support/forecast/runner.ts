/** Runs generated cases on a control plane, or replays recorded ones. README.md describes the method. */
import { createHash } from 'node:crypto'
import { dirname, join } from 'node:path'
import { mapConcurrent } from '#shared/async/index.ts'
import { seededRandom } from '../random.ts'
import type { Case } from './case.ts'
import { type Copy, createCopy, selectOwnObjects } from './copy.ts'
import { drawChange } from './generator.ts'
import { startTenants } from './install.ts'
import { checkControl, observeChange } from './oracle.ts'
import {
  changeFlags,
  readCases,
  readObjects,
  snapshotPath,
  writeCase,
  writeChange,
  writeSnapshot,
} from './recording.ts'
import { type Forecast, type Result, summarize } from './score.ts'
import type { Tenant } from './tenant.ts'

/** @param flags The flags of `gatehouse plan` for the cluster or snapshot, and for the change. */
export type Forecaster = (flags: readonly string[]) => Promise<Forecast>

export interface BatchOptions {
  readonly seed: number
  /** The number of cases that share a cluster. At most 99. */
  readonly batchSize: number
  /** The index of the first case. */
  readonly start?: number
  readonly forecaster?: Forecaster | undefined
  readonly recordFolder?: string | undefined
}

export interface RunOptions extends BatchOptions {
  readonly minHarmful: number
  readonly minHarmless: number
  readonly onResult?: (result: Result) => void
}

const forecastConcurrency = 2
const selfDependentInterval = 4

export function createCopies(start: number, count: number): readonly Copy[] {
  return Array.from({ length: count }, (_, slot) =>
    createCopy(slot, (start + slot) % selfDependentInterval === 0),
  )
}

export async function drawCase(seed: number, index: number, tenant: Tenant): Promise<Omit<Case, 'harms'>> {
  const id = `${seed}-${String(index).padStart(4, '0')}`
  const random = seededRandom(createHash('sha256').update(id).digest().readInt32BE())
  return { id, ...(await drawChange(random, tenant)) }
}

/** A batch has a new cluster, which is faster and more certain than undoing its changes. */
export async function runBatch({
  seed,
  batchSize,
  start = 0,
  forecaster,
  recordFolder,
}: BatchOptions): Promise<readonly Result[]> {
  const copies = createCopies(start, batchSize + 1)
  const platform = await startTenants(copies)
  try {
    const { kubeconfig } = platform.cluster
    const objects = recordFolder ? await readObjects(platform) : []
    // All forecasts come before the first change, so each one sees a healthy cluster.
    const planned = await mapConcurrent(
      [...platform.tenants.slice(0, batchSize).entries()],
      forecastConcurrency,
      async ([slot, tenant]) => {
        const { id, ...drawn } = await drawCase(seed, start + slot, tenant)
        const folder = join(recordFolder ?? dirname(kubeconfig), id)
        await writeChange(folder, drawn.change)
        if (recordFolder) await writeSnapshot(folder, selectOwnObjects(objects, copies, tenant))
        const forecast = await forecaster?.([
          '--kubeconfig',
          kubeconfig,
          ...changeFlags(folder, drawn.change),
        ])
        return { tenant, folder, forecast, id, ...drawn }
      },
    )
    const [harms] = await Promise.all([
      Promise.all(planned.map(({ tenant, change }) => observeChange(tenant, change))),
      ...platform.tenants.slice(batchSize).map(checkControl),
    ])
    return await Promise.all(
      planned.map(async ({ folder, forecast, id, change, discardedDraws }, slot) => {
        const observed = { id, change, discardedDraws, harms: harms[slot] ?? null }
        if (recordFolder) await writeCase(folder, observed)
        return { ...observed, forecast }
      }),
    )
  } finally {
    await platform.stop()
  }
}

/** Runs whole batches until there are enough harmful and harmless cases. */
export async function runCases(options: RunOptions): Promise<readonly Result[]> {
  const results: Result[] = []
  for (let start = options.start ?? 0; ; start += options.batchSize) {
    for (const result of await runBatch({ ...options, start })) {
      results.push(result)
      options.onResult?.(result)
    }
    const { harmful = 0, harmless = 0 } = summarize(results)
    if (harmful >= options.minHarmful && harmless >= options.minHarmless) return results
  }
}

export interface ReplayOptions extends Pick<RunOptions, 'forecaster' | 'onResult'> {
  readonly filter?: (recorded: Case) => boolean
}

export async function replayCases(
  root: string,
  { forecaster, onResult, filter = () => true }: ReplayOptions = {},
): Promise<readonly Result[]> {
  return mapConcurrent((await readCases(root)).filter(filter), forecastConcurrency, async recorded => {
    const folder = join(root, recorded.id)
    const flags = [
      '--snapshot',
      snapshotPath(folder),
      '--assume-complete',
      ...changeFlags(folder, recorded.change),
    ]
    const result = { ...recorded, forecast: await forecaster?.(flags) }
    onResult?.(result)
    return result
  })
}
