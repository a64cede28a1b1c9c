import { CrdSummaryWatch, LiveView, type ViewDependencies, withOverlay } from '#main/cluster/live/index.ts'
import { findEffectOrigin, toImpactObject } from '#main/features/writes/effects.ts'
import {
  describeUnpreviewed,
  type ImpactPredictor,
  noImpact,
  type PredictionInput,
} from '#main/features/writes/predictor.ts'
import { once } from '#shared/async/index.ts'
import type { Impact, StreamSource } from '#shared/ipc/index.ts'
import { getSourceWarnings, isEqual } from '#shared/kube/index.ts'
import { isNetworkPolicy, policyKinds } from '#shared/network/model.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { NetworkChanges } from './changes.ts'
import { findCutOffCalls } from './cutOffCalls.ts'
import { changesBackend } from './isolatedPorts.ts'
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
  const options: NetworkOptions = { ...deps, sourcesFor: (_context, sources) => getSources(sources) }
  const view = new LiveView({ ...deps, api, notify, debounceMs: 20 })
  const request = { changes, backendChanges: overlay.changes.filter(changesBackend) }
  const stream = view.register(openNetworkStream<NetworkChanges>(options, context, request, view.onChange))
  const getCrds = once(() => view.register(new CrdSummaryWatch(view)))
  let state: NonNullable<ReturnType<typeof stream.nextValue>> = { sources: [], result: null }
  return view.start((sources): Impact => {
    state = stream.nextValue() ?? state
    const {
      effects = [],
      gaps = [],
      workloadCount = 0,
      isolatedPorts = [],
    }: Partial<NetworkChanges> = state.result ?? {}
    const { breaks, loadStates } =
      isolatedPorts.length === 0
        ? { breaks: [], loadStates: [] }
        : findCutOffCalls(
            api,
            withOverlay(getCrds().wrapSources(getSources(sources)), overlay),
            isolatedPorts,
            policyChanges,
          )
    const isRunning = state.result === null || loadStates.some(source => source.state === 'loading')
    const sourceWarnings = getSourceWarnings(
      [...state.sources, ...loadStates].filter(source => source.state !== 'loading'),
    )
    const allGaps = [...dryRunGaps, ...sourceWarnings, ...gaps]
    // Most label changes have nothing to do with the network.
    const isUnrelated = policyChanges.length + effects.length + allGaps.length === 0
    return {
      ...noImpact,
      breaks,
      state: isRunning ? 'running' : isUnrelated ? 'none' : 'done',
      checked: isUnrelated ? 0 : workloadCount,
      total: isUnrelated ? 0 : workloadCount,
      effects: effects.map(effect => ({
        ...effect,
        origin: findEffectOrigin(api, changes),
        ...(effect.id === 'connectionsLost' && breaks.length > 0 && { section: 'evidence' }),
        causes: effect.causes.map(cause => ({
          ...cause,
          examples: cause.examples.flatMap(example => toImpactObject(api, example) ?? []),
        })),
      })),
      gaps: allGaps,
      assumptions: isUnrelated
        ? []
        : ['Network policies take effect only if the network plugin enforces them.'],
    }
  })
}
