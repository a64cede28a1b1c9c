import { mapStream, type ViewDependencies } from '#main/cluster/live/index.ts'
import {
  describeUnpreviewed,
  type ImpactPredictor,
  noImpact,
  type PredictionInput,
} from '#main/features/writes/predictor.ts'
import type { Impact, ImpactObject, StreamSource } from '#shared/ipc/index.ts'
import { getSourceWarnings, isEqual, parseApiVersion, toRef } from '#shared/kube/index.ts'
import { isNetworkPolicy, policyKinds } from '#shared/network/model.ts'
import type { NetworkRef } from '#shared/network/refs.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { NetworkChanges } from './changes.ts'
import { type NetworkOptions, openNetworkStream } from './session.ts'

/** Namespace labels affect reachability, because policies can select peers by them. */
function changesNamespaceLabels({ before, after }: ObjectChange): boolean {
  return (
    before?.kind === 'Namespace' && after !== null && !isEqual(before.metadata.labels, after.metadata.labels)
  )
}

/** Predicts the connections that changes to network policies and namespace labels allow or block. */
export function createNetworkImpact(deps: ViewDependencies): ImpactPredictor {
  return (input, notify) => openImpact(deps, input, notify)
}

function openImpact(
  deps: ViewDependencies,
  { context, overlay, unpreviewed, getSources }: PredictionInput,
  notify: () => void,
): StreamSource<unknown, Impact> | null {
  const policyChanges = overlay.changes.filter(({ before, after }) =>
    [before, after].some(object => object !== null && isNetworkPolicy(object)),
  )
  const changes = [...policyChanges, ...overlay.changes.filter(changesNamespaceLabels)]
  const dryRunGaps = unpreviewed
    .filter(step => policyKinds.some(({ kind }) => kind === step.kind))
    .map(describeUnpreviewed)
  if (changes.length + dryRunGaps.length === 0) return null
  const api = deps.contexts.get(context)
  const toImpactObject = ({ apiVersion, kind, namespace, name }: NetworkRef): ImpactObject | [] => {
    const info = api.findKind(parseApiVersion(apiVersion).group, kind)
    return info === null ? [] : { kind, ref: toRef(info, namespace, name) }
  }
  const options: NetworkOptions = { ...deps, sourcesFor: (_context, sources) => getSources(sources) }
  const stream = openNetworkStream<NetworkChanges>(options, context, { changes }, notify)
  return mapStream(stream, (state): Impact => {
    const { effects = [], gaps = [], workloadCount = 0 }: Partial<NetworkChanges> = state.result ?? {}
    const sourceWarnings = getSourceWarnings(state.sources.filter(source => source.state !== 'loading'))
    const allGaps = [...dryRunGaps, ...sourceWarnings, ...gaps]
    // Most label changes have nothing to do with the network.
    const isUnrelated = policyChanges.length + effects.length + allGaps.length === 0
    return {
      ...noImpact,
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
