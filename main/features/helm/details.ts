import { maskSecretsIn } from '#main/platform/secrets/index.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { HelmDetails } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { describesFailure } from './failure.ts'
import { type HelmViewOptions, readStoredRelease } from './storage.ts'

const secretsResource = { group: '', version: 'v1', resource: 'secrets' }
const maxParallelReads = 4

/** A policy that denies a change to a Secret can quote its live values, which the revision does not contain. */
export async function readDetails(
  { api, runInWorker }: HelmViewOptions,
  storage: ObjectRef,
  signal: AbortSignal,
): Promise<HelmDetails> {
  const stored = await readStoredRelease(api, storage, signal)
  const details = await runInWorker(signal, 'details', stored)
  if (!describesFailure(details.description)) return details
  const { objects } = await runInWorker(signal, 'objects', stored)
  const named = objects.filter(
    ({ kind, metadata }) => kind === 'Secret' && details.description.includes(metadata.name),
  )
  const liveSecrets = await mapConcurrent(named, maxParallelReads, ({ metadata: { namespace, name } }) =>
    api
      .get({ resource: secretsResource, namespace: namespace || storage.namespace, name }, signal)
      .catch((error: unknown) => {
        if (isAppError(error) && (error.body.kind === 'gone' || error.body.kind === 'denied')) return null
        throw error
      }),
  )
  return { ...details, description: maskSecretsIn(details.description, liveSecrets) }
}
