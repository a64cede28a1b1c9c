import { mapStream } from '#main/cluster/live/index.ts'
import type { Impact, ImpactObject, StreamSource } from '#shared/ipc/index.ts'
import { getSourceWarnings, isEqual, parseApiVersion, toRef } from '#shared/kube/index.ts'
import { isNetworkPolicy, policyKinds } from '#shared/network/model.ts'
import type { NetworkRef } from '#shared/network/refs.ts'
import type { PlannedChanges } from '#shared/policy/audit/types.ts'
import type { NetworkChanges, PlannedChange } from './changes.ts'
import { type NetworkOptions, openNetworkStream } from './session.ts'

/** Namespace labels affect reachability, because policies can select peers by them. */
function changesNamespaceLabels({ before, after }: PlannedChange): boolean {
  return (
    before?.kind === 'Namespace' && after !== null && !isEqual(before.metadata.labels, after.metadata.labels)
  )
}

/**
 * Streams the connections that a plan would allow or block. Returns null if the plan changes no network
 * policy or namespace label.
 */
export function watchNetworkImpact(
  options: NetworkOptions,
  planned: PlannedChanges,
  notify: () => void,
): StreamSource<unknown, Impact> | null {
  const { context } = planned
  const policyChanges = planned.changes.filter(({ before, after }) =>
    [before, after].some(object => object !== null && isNetworkPolicy(object)),
  )
  const changes = [...policyChanges, ...planned.changes.filter(changesNamespaceLabels)]
  const dryRunGaps = planned.unpreviewed
    .filter(step => policyKinds.some(({ kind }) => kind === step.kind))
    .map(({ title }) => `The request “${title}” has no dry run result, so its impact is unknown.`)
  if (changes.length + dryRunGaps.length === 0) return null
  const api = options.contexts.get(context)
  const toImpactObject = ({ apiVersion, kind, namespace, name }: NetworkRef): ImpactObject | [] => {
    const info = api.findKind(parseApiVersion(apiVersion).group, kind)
    return info === null ? [] : { kind, ref: toRef(info, namespace, name) }
  }
  const stream = openNetworkStream<NetworkChanges>(options, context, { changes }, notify)
  return mapStream(stream, (state): Impact => {
    const { effects = [], gaps = [], workloadCount = 0 }: Partial<NetworkChanges> = state.result ?? {}
    const sourceWarnings = getSourceWarnings(state.sources.filter(source => source.state !== 'loading'))
    const allGaps = [...dryRunGaps, ...sourceWarnings, ...gaps]
    // Most label changes have nothing to do with the network.
    const isUnrelated = policyChanges.length + effects.length + allGaps.length === 0
    return {
      state: state.result === null ? 'running' : isUnrelated ? 'none' : 'done',
      checked: isUnrelated ? 0 : workloadCount,
      total: isUnrelated ? 0 : workloadCount,
      effects: effects.map(effect => ({
        ...effect,
        causes: effect.causes.map(cause => ({
          ...cause,
          examples: cause.examples.flatMap(toImpactObject),
        })),
      })),
      gaps: allGaps,
      assumptions: isUnrelated
        ? []
        : ['Network policies take effect only if the network plugin enforces them.'],
    }
  })
}
