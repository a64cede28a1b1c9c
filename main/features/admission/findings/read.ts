import { mapSources, type Sources } from '#main/cluster/live/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import { detectEngines } from '#shared/admission/engines/detectEngines.ts'
import type { Engine } from '#shared/admission/engines/types.ts'
import type { CertificateBundle } from '#shared/admission/model/certificates.ts'
import type { Steps } from '#shared/async/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import { itemsOf, type ObjectListState, type SourceLoadState, toSourceLoadState } from '#shared/kube/index.ts'
import type { CheckInput, FindingSources } from '#shared/policy/findings/checkInput.ts'
import type { ExpressionProvider } from '#shared/policy/findings/expressions.ts'
import { runChecksInSteps } from '#shared/policy/findings/runChecks.ts'
import type { FindingsView } from '#shared/policy/findings/view.ts'
import { findOutdatedCopies } from '#shared/policy/rollout/outdatedCopies.ts'
import { readEngineState } from '../engines.ts'
import { readPolicySnapshot } from '../policies.ts'
import { readWebhookInputs } from '../webhooks.ts'
import type { BackgroundSources } from './backgroundSources.ts'

export interface CheckOptions {
  readonly decodeCaBundle: (caBundle: string) => CertificateBundle
  readonly expressions: ExpressionProvider & { readonly pendingCount: number }
  readonly minor: number
}

export type FindingsResult = Pick<
  FindingsView,
  'findings' | 'omitted' | 'sources' | 'notes' | 'engineGaps' | 'webhookGaps' | 'engines' | 'pendingCount'
> & { readonly checkInput: CheckInput }

/**
 * Runs the admission checks, yielding between stages so that the caller can time-slice the work.
 * @param background if omitted, only the configuration of webhooks and native policies is checked
 */
export function* computeFindings(
  baseSources: Sources,
  options: CheckOptions,
  background?: BackgroundSources,
): Steps<FindingsResult> {
  let loadingCount = 0
  const sources = mapSources(baseSources, list => {
    if (list.state === 'loading') loadingCount += 1
    return list
  })
  const isFullCheck = background !== undefined
  const crds = isFullCheck
    ? sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition')
    : notRequested
  const apiServices = isFullCheck ? sources.readKind('apiregistration.k8s.io', 'APIService') : notRequested
  const policies = readPolicySnapshot(sources)
  const webhooks = readWebhookInputs(sources, options.decodeCaBundle)
  const unreadableStates: SourceLoadState[] = []
  const trackUnreadable = (kind: string, list: ObjectListState): ObjectListState => {
    if (list.state === 'unreadable' && !isNotInSnapshot(list.error))
      unreadableStates.push(toSourceLoadState(kind, list))
    return list
  }
  const engines = isFullCheck ? readEngineState(sources).state : undefined
  const input: FindingSources = {
    ...policies,
    ...webhooks,
    parameters: lookup => trackUnreadable(lookup.resource.kind, policies.parameters(lookup)),
    services: namespace => trackUnreadable('Service', webhooks.services(namespace)),
    slices: namespace => trackUnreadable('EndpointSlice', webhooks.slices(namespace)),
    minor: options.minor,
    crds,
    loadCrd: name =>
      sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition', {
        fieldSelector: nameSelector(name),
      }),
    apiServices,
    ...(engines && { engines }),
    outdatedCopies: findOutdatedCopies(policies, engines),
    expressions: options.expressions,
    sampleRuns: background?.sampleRunner.results ?? [],
    getServingCertificate: entry => background?.getServingCertificate(entry) ?? { state: 'notChecked' },
    calls: background?.calls,
  }
  yield
  const result = yield* runChecksInSteps(input)
  const { checkInput } = result
  yield
  yield background?.update(checkInput)
  const backendStates = isFullCheck
    ? [toSourceLoadState('CustomResourceDefinition', crds), toSourceLoadState('APIService', apiServices)]
    : []
  const loadStates = [
    ...checkInput.webhooks.sources,
    ...checkInput.policies.sources,
    ...unreadableStates,
    ...backendStates,
  ]
  return {
    ...result,
    engines: isFullCheck ? yield* findEngines(sources, input) : [],
    sources: [...new Map(loadStates.map(state => [state.kind, state])).values()],
    notes: [...(background?.notes ?? []), ...result.notes].slice(0, maxNotes),
    pendingCount: loadingCount + (background?.pendingCount ?? 0) + options.expressions.pendingCount,
  }
}

/** Skipped kinds are treated as still loading, so they produce no findings. */
const notRequested: ObjectListState = { state: 'loading' }

const maxNotes = 100

function findEngines(sources: Sources, input: FindingSources): Steps<readonly Engine[]> {
  const lists = [input.configurations, input.policies, input.bindings].flatMap(byPhase =>
    Object.values(byPhase),
  )
  return detectEngines({
    objects: lists.flatMap(itemsOf),
    servedApis: sources.servedApis,
    listObjects: info => sources.read({ info, format: 'metadata' }),
  })
}
