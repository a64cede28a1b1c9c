/**
 * The impact of planned writes on admission. `scope.ts` finds the policies and webhooks that the writes affect,
 * an audit evaluates existing objects before and after the writes, and `findings.ts` compares the findings.
 */

import { LiveView, withOverlay } from '#main/cluster/live/index.ts'
import {
  describeUnpreviewed,
  type ImpactPredictor,
  noImpact,
  type PredictionInput,
} from '#main/features/writes/predictor.ts'
import { runSteps } from '#shared/async/index.ts'
import type { Impact, StreamSource } from '#shared/ipc/index.ts'
import { getMinorOrNewest, type ResourceInfo } from '#shared/kube/index.ts'
import { isEngineObject } from '#shared/policy/audit/engines.ts'
import { AuditSession } from '../audit/auditSession.ts'
import { stripServerMetadata } from '../audit/draft.ts'
import type { AuditDependencies } from '../audit/handlers.ts'
import { createBundleDecoder } from '../bundle.ts'
import { computeFindings, WorkerExpressions } from '../findings/index.ts'
import { OwnerIndex } from '../owners.ts'
import { isAdmissionKind } from '../policies.ts'
import { AdmissionWorker } from '../trace/admissionWorker.ts'
import { toUpdateBreak } from './breaks.ts'
import {
  getConfigurationEffects,
  getFindingEffects,
  getObjectEffects,
  getStaleCacheEffects,
} from './effects.ts'
import { createScopedProvider, diffFindings, type FindingChanges } from './findings.ts'
import { computeImpactScope, getEngineKinds, type ImpactScope } from './scope.ts'

export function createAdmissionImpact(deps: AuditDependencies): ImpactPredictor {
  const worker = new AdmissionWorker()
  return (input, notify) => openImpact(deps, worker, input, notify)
}

const debounceMs = 150

function openImpact(
  deps: AuditDependencies,
  worker: AdmissionWorker,
  { context, isSnapshot, overlay, unpreviewed, getSources }: PredictionInput,
  notify: () => void,
): StreamSource<unknown, Impact> {
  const { watches, clock } = deps
  const api = deps.contexts.get(context)
  const { changes } = overlay
  const engineKinds = getEngineKinds(changes, api.discovery.get().resources)
  const dryRunGaps = unpreviewed
    .filter(({ kind }) => isAdmissionKind(kind) || kind === 'Namespace' || engineKinds.has(kind))
    .map(describeUnpreviewed)
  const isAdmissionChange = changes
    .flatMap(({ before, after }) => after ?? before ?? [])
    .some(object => isAdmissionKind(object.kind) || isEngineObject(object))
  const view = new LiveView({ api, watches, clock, notify, debounceMs })
  const { onChange } = view
  const expressions = view.register(new WorkerExpressions(worker, onChange))
  const owners = view.register(new OwnerIndex({ api, watches, clock }))
  const decodeCaBundle = createBundleDecoder()
  const minor = getMinorOrNewest(api.session.state.get().serverVersion)
  let scope: ImpactScope | null = null
  let audit: AuditSession | null = null
  let findings: FindingChanges | null = null
  view.register({ close: () => audit?.close() })
  return view.start((liveSources): Impact => {
    const sources = getSources(liveSources)
    const plannedSources = withOverlay(sources, overlay, { keepPlanned: true })
    scope ??= computeImpactScope(changes, plannedSources)
    if (scope === null) return { ...noImpact, state: isAdmissionChange ? 'running' : 'pending' }
    const gaps = [...dryRunGaps, ...scope.gaps]
    if (scope.changes.length === 0) return gaps.length === 0 ? noImpact : { ...noImpact, state: 'done', gaps }
    const review = {
      changes: scope.changes.map(({ before, after }) => ({
        before,
        after: after && stripServerMetadata(after),
      })),
      webhooks: scope.webhooks,
    }
    audit ??= new AuditSession(
      { ...deps, api, isSnapshot, onChange, owners, review },
      {
        context,
        namespaces: [...scope.namespaces],
        ...(scope.policies === null ? {} : { policies: [...scope.policies] }),
      },
    )
    const checkOptions = { decodeCaBundle, minor, expressions: createScopedProvider(scope, expressions) }
    if (findings === null || findings.isLoading)
      findings = diffFindings(sources, plannedSources, candidate =>
        runSteps(computeFindings(candidate, checkOptions)),
      )
    return buildImpact({ ...scope, gaps }, audit, findings, plannedSources.servedApis.resources)
  })
}

function buildImpact(
  scope: ImpactScope,
  audit: AuditSession,
  findings: FindingChanges,
  resources: readonly ResourceInfo[],
): Impact {
  const { state, done, total, gaps, error, assumptions, engines } = audit.view()
  const { impact, skipsSecrets, deniedUpdates } = audit.impact()
  const configEffects = getConfigurationEffects(scope.changes)
  const effects = [
    ...getObjectEffects(impact, deniedUpdates),
    ...configEffects,
    ...getStaleCacheEffects(findings.unboundKinds),
    ...getFindingEffects(findings.added, findings.resolved),
  ]
  return {
    ...noImpact,
    state: state === 'loading' || state === 'running' || findings.isLoading ? 'running' : 'done',
    checked: done,
    total,
    breaks: deniedUpdates.map(group => toUpdateBreak(group, scope.changes, resources)),
    effects,
    gaps: [
      ...new Set([
        ...(error === undefined ? [] : [`The evaluation stopped early. ${error.message}`]),
        ...gaps.map(({ message }) => message),
        ...(engines?.gaps ?? []),
        ...findings.gaps,
        ...scope.gaps,
        ...(skipsSecrets
          ? ['The rules match Secrets, which a review does not read. Run an audit to check them.']
          : []),
      ]),
    ],
    assumptions: [
      'Each object is evaluated as a CREATE request and as an unchanged UPDATE request from its built-in controller, Flux, Argo CD or an ordinary user.',
      'Existing objects stay as they are until they are next written. Webhooks are not called.',
      'Objects that do not exist yet, Events and Leases are not evaluated.',
      ...(configEffects.some(({ id }) => id === 'podSecurity')
        ? ['The API server is assumed to have no Pod Security defaults or exemptions.']
        : []),
      // Drop the audit's first assumption, which describes the simulated requests. The first entry above
      // replaces it.
      ...assumptions.slice(1),
    ],
  }
}
