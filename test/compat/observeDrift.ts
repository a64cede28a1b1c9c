import { join } from 'node:path'
import type { connectClient } from '../client/index.ts'

/** What the `expectedDrift` setting stores if every difference between two snapshots is marked as expected. */
export async function readDriftFingerprints(
  client: Awaited<ReturnType<typeof connectClient>>,
): Promise<string[]> {
  const contexts: string[] = []
  for (const name of ['staging.yaml', 'production.yaml']) {
    const { context } = await client.call('snapshots.add', {
      paths: [join(import.meta.dirname, 'inputs', name)],
    })
    await client.call('snapshots.assumeComplete', { context, assumeComplete: true })
    await client.call('contexts.open', { context })
    contexts.push(context)
  }
  const { items } = await client
    .open('drift.matrix', { contexts, includeSame: false })
    .until(({ isLoading }) => !isLoading)
  return items.flatMap(({ cells }) => cells.flatMap(({ fingerprint }) => fingerprint || []))
}
