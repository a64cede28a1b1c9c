import { expect, it, onTestFinished } from 'vitest'
import { isEqual } from '#shared/kube/index.ts'
import { inParallel } from '../../admission/objectWriter.ts'
import { ApiServer } from '../../admission/server.ts'
import { isSoak } from '../../support/soak.ts'
import { SeededRandom } from '../patchRandom.ts'
import { sharedCluster } from '../sharedCluster.ts'
import { allEffects, createObjects, expectAgreement, measureChange, type Outcome } from './differential.ts'
import { InstalledCrd, versionsWith } from './installedCrd.ts'
import { compareValues } from './oracle.ts'
import { changeVersions, randomObject, randomVersions, toCrd, type Version } from './randomChanges.ts'

const seed = Number(process.env.GATEHOUSE_SOAK_SEED ?? 1)
const changeCount = isSoak ? 2000 : 100

/**
 * Leaves out the objects from which `change` prunes a field. The value stays in etcd and a later change can
 * bring it back, which no client can predict.
 */
async function withoutHiddenData(
  crd: InstalledCrd,
  names: readonly string[],
  change: () => Promise<void>,
): Promise<readonly string[]> {
  const readAll = (): Promise<readonly unknown[]> =>
    Promise.all(
      names.map(name => crd.server.read(crd.pathOf(versionsWith(crd.live, 'served')[0] ?? '', name))),
    )
  const before = await readAll()
  await change()
  const after = await readAll()
  return names.filter(
    (_, index) => ![...compareValues(before[index], after[index])].some(([effect]) => effect === 'losesData'),
  )
}

async function runCase(server: ApiServer, index: number, attempt = 0): Promise<readonly Outcome[]> {
  const random = new SeededRandom(seed * 1_000_003 + index * 101 + attempt)
  const crd = new InstalledCrd(server, `random-${index}-${attempt}`)
  let versions: readonly Version[] = []
  const writeValid = async (generate: () => readonly Version[], mustServe: boolean): Promise<void> => {
    for (let remaining = 200; remaining > 0; remaining--) {
      const next = generate()
      if (isEqual(next, versions) || (mustServe && !next.some(({ served }) => served))) continue
      if ((await crd.write(toCrd(next))) !== '') continue
      versions = next
      return
    }
    throw new Error(`The API server rejected every CRD for ${crd.group}`)
  }
  try {
    await writeValid(() => randomVersions(random), true)
    let names = await createObjects(
      crd,
      Array.from({ length: 4 }, () => randomObject(random, versions)),
    )
    // An earlier change leaves ratcheted errors, defaults that are not stored, and several stored versions.
    if (random.isOneIn(4))
      names = await withoutHiddenData(crd, names, () =>
        writeValid(() => changeVersions(random, versions), true),
      )
    if (names.length === 0) return await runCase(server, index, attempt + 1)
    return await measureChange(crd, names, async () => {
      await writeValid(() => changeVersions(random, versions), false)
      return toCrd(versions)
    })
  } finally {
    await crd.remove()
  }
}

const outcomes: Outcome[] = []
const batchSize = 20

// In batches, so that the timeout detects a hang and does not assert the speed of the machine.
it.each([...Array(changeCount / batchSize).keys()])(
  'makes batch %i of the random CRD changes',
  async batch => {
    const server = new ApiServer(sharedCluster())
    onTestFinished(() => server.close())
    const results = await inParallel([...Array(batchSize).keys()], 8, index =>
      runCase(server, batch * batchSize + index),
    )
    expect(results.flat()).not.toEqual([])
    outcomes.push(...results.flat())
  },
)

it(`predicts the effects of ${changeCount} random CRD changes`, () => {
  expectAgreement('crdChanges.random', outcomes)
  expect(allEffects.filter(effect => !outcomes.some(({ caused }) => caused.has(effect)))).toEqual([])
})
