import { ReviewCache } from '#main/cluster/api/index.ts'
import { LiveView, type ViewDependencies } from '#main/cluster/live/index.ts'
import { findEffectOrigin } from '#main/features/writes/effects.ts'
import {
  describeUnpreviewed,
  type ImpactPredictor,
  noImpact,
  type PredictionInput,
} from '#main/features/writes/predictor.ts'
import type { Impact, StreamSource } from '#shared/ipc/index.ts'
import {
  getSourceWarnings,
  isEqual,
  isLoading,
  type KubeObject,
  parseApiVersion,
  textAt,
} from '#shared/kube/index.ts'
import type { computeAccessEffects } from './changes.ts'
import { createAccessWorker, RbacReader, rbacGroup, rbacKinds } from './inputs.ts'
import { getCurrentUser } from './queryInput.ts'

const isRbac = (object: KubeObject | null): boolean =>
  object !== null &&
  rbacKinds.includes(object.kind) &&
  parseApiVersion(textAt(object, 'apiVersion')).group === rbacGroup

type ImpactJob = Parameters<typeof computeAccessEffects>
const pendingImpact: Impact = { ...noImpact, state: 'running' }

/** Predicts the permissions that changes to roles and bindings grant and revoke. */
export function createAccessImpact(deps: ViewDependencies): ImpactPredictor {
  return (input, notify) => openImpact(deps, input, notify)
}

function openImpact(
  { contexts, watches, clock }: ViewDependencies,
  { context, isSnapshot, overlay, unpreviewed, getSources }: PredictionInput,
  notify: () => void,
): StreamSource<unknown, Impact> | null {
  const changes = overlay.changes.filter(({ before, after }) => isRbac(before) || isRbac(after))
  const dryRunGaps = unpreviewed.filter(({ kind }) => rbacKinds.includes(kind)).map(describeUnpreviewed)
  if (changes.length + dryRunGaps.length === 0) return null
  const api = contexts.get(context)
  const view = new LiveView({ api, watches, clock, notify, debounceMs: 200 })
  const { onChange } = view
  const reviews = view.register(new ReviewCache(api.session, { isEnabled: !isSnapshot, clock, onChange }))
  const reader = new RbacReader()
  const worker = view.register(createAccessWorker<ImpactJob, ReturnType<typeof computeAccessEffects>>())
  return view.start((sources): Impact => {
    const { loadStates, objects } = reader.read(getSources(sources))
    const user = getCurrentUser(reviews)
    reviews.flush()
    if (isLoading(loadStates) || user === undefined) return pendingImpact
    const unreadable = loadStates.filter(({ state }) => state === 'unreadable')
    const forbidden = unreadable.filter(({ error }) => error?.reason === 'Forbidden')
    const job: ImpactJob = [objects, changes, user, unreadable.map(status => status.kind)]
    if (!isEqual(worker.last?.job, job)) void worker.start(job, onChange)
    if (worker.last === undefined) return pendingImpact
    const { effects, gaps: analysisGaps } = worker.last.result
    const gaps = [
      ...dryRunGaps,
      ...(forbidden.length > 0
        ? ['You cannot read all roles and bindings, so some effects may be missing.']
        : []),
      ...getSourceWarnings(loadStates.filter(status => !forbidden.includes(status))),
      ...analysisGaps,
      ...(user === null && !isSnapshot ? ['The current user is unknown, so a lockout was not checked.'] : []),
    ]
    const assumptions = [
      'Only RBAC is evaluated. Users may keep a permission through a group or another authorizer.',
      'Escalation paths that need an existing Pod or token Secret are not checked.',
    ]
    return {
      ...noImpact,
      state: 'done',
      checked: objects.length,
      total: objects.length,
      effects: effects.map(effect => ({ ...effect, origin: findEffectOrigin(api, changes) })),
      gaps,
      assumptions,
    }
  })
}
