import { findMutations } from '#main/cluster/diagnosis/index.ts'
import { mapSources } from '#main/cluster/live/index.ts'
import type { CauseTarget, DenialCause } from '#shared/ipc/index.ts'
import type { ObjectListState } from '#shared/kube/index.ts'
import { toLookupResult, toObjectTarget } from './lookup.ts'
import { createKindResolver, type ErrorInput } from './namedObjects.ts'
import { toWebhookTarget } from './policiesAndWebhooks.ts'

/** Validation runs after mutation, so an invalid field may not be in the manifest. */
export function explainInvalid(
  { sources, namespace }: ErrorInput,
  [kind = '', , field, reason = '']: readonly string[],
): DenialCause {
  const resolve = createKindResolver(sources)
  const info = resolve(kind)
  const lists: ObjectListState[] = []
  const tracked = mapSources(sources, list => {
    lists.push(list)
    return list
  })
  const mutations = info === undefined ? [] : findMutations(tracked, { info, namespace })
  const detail = `Can change a ${info?.kind} before validation`
  const targets = mutations.flatMap(({ kind, name, webhook }): CauseTarget | [] => {
    if (webhook !== '') return toWebhookTarget({ phase: 'Mutating', name, webhook }, detail)
    const { group = '', version = '', resource = '' } = resolve(kind) ?? {}
    return toObjectTarget(kind, { resource: { group, version, resource }, namespace: '', name }, detail)
  })
  const cause = toLookupResult('mutating webhooks and policies', lists, targets)
  const error = `Validation rejected ${field}: ${reason.trim()}.`
  if (cause.state === 'loading') return cause
  if (cause.state === 'unknown') return { ...cause, note: `${error} ${cause.note}` }
  const note =
    targets.length === 0
      ? `${error} Correct this field in the manifest.`
      : `${error} If the manifest does not have this value, one of these mutations added it. Trace the manifest to check.`
  return { ...cause, state: 'found', note }
}
