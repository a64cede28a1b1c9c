import type { FoundFailures, Side } from '#main/cluster/forecast/index.ts'
import type { Sources } from '#main/cluster/live/index.ts'
import type { Steps } from '#shared/async/index.ts'
import type { Failure } from '#shared/kinds/index.ts'
import { itemsOf, type KubeObject, resourceKey } from '#shared/kube/index.ts'
import { getCrdResources, Overlay } from '#shared/overlay/index.ts'
import type { FailingWebhooks } from '../findings/failingWebhooks.ts'
import type { FailureOptions } from './failureChecks.ts'
import { type CrdPair, checkPlannedBackends } from './plannedBackends.ts'
import { checkPlannedPolicies } from './plannedPolicies.ts'
import { checkPlannedWebhooks } from './plannedWebhooks.ts'
import { ReadCache } from './readCache.ts'

interface FinderOptions extends FailureOptions {
  readonly expressions: FailureOptions['expressions'] & { readonly completedCount: number }
  readonly getFailingWebhooks: () => FailingWebhooks
  readonly getCrdSummaries: () => readonly KubeObject[]
}

/** Certificates expire without a change to any object. */
const maxAgeMs = 60_000
const noChanges = new Overlay([])

/** Finds the failures of a planned state. Each group of checks runs again only if what it read has changed. */
export class FailureFinder {
  readonly #options: FinderOptions
  readonly #webhooks = new ReadCache<FoundFailures>()
  readonly #backends = new ReadCache<FoundFailures>()
  readonly #policies = new ReadCache<readonly Failure[]>()

  constructor(options: FinderOptions) {
    this.#options = options
  }

  *find(current: Sources, planned: Sources, side: Side): Steps<FoundFailures> {
    const options = this.#options
    // The TLS checks read planned Secrets from the overlay, so that they need not watch any.
    const tlsOptions = side === 'before' ? { ...options, overlay: noChanges } : options
    const secretSide = options.overlay.changes.some(({ after }) => after?.kind === 'Secret') && side
    const summaries = new Map(options.getCrdSummaries().map(crd => [crd.metadata.name, crd]))
    const crds = { current: readCrds(current, summaries), planned: readCrds(planned, summaries) }
    const sources = { current, planned: withoutRemovedKinds(planned, crds) }
    const failing = options.getFailingWebhooks()
    const inputs = [sources.planned.servedApis, Math.floor(planned.now / maxAgeMs)]
    const webhooks = yield* this.#webhooks.get(sources, [inputs, failing, secretSide], pair =>
      checkPlannedWebhooks(pair, tlsOptions, failing),
    )
    const backends = yield* this.#backends.get(sources, [inputs, crds, secretSide], pair =>
      checkPlannedBackends(pair, tlsOptions, crds),
    )
    const policies = yield* this.#policies.get(sources, [inputs, options.expressions.completedCount], pair =>
      checkPlannedPolicies(pair.planned, options),
    )
    return {
      failures: [...webhooks.failures, ...backends.failures, ...policies],
      gaps: [...webhooks.gaps, ...backends.gaps],
    }
  }
}

/** The metadata list says which CRDs exist in a state. Planned CRDs are whole, and the others have summaries. */
function readCrds(sources: Sources, summaries: ReadonlyMap<string, KubeObject>): readonly KubeObject[] {
  const list = sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition', { format: 'metadata' })
  return itemsOf(list).map(crd => (crd.spec === undefined ? (summaries.get(crd.metadata.name) ?? crd) : crd))
}

function withoutRemovedKinds(sources: Sources, { current, planned }: CrdPair): Sources {
  const getOwnKeys = (crds: readonly KubeObject[], others: readonly KubeObject[]): ReadonlySet<string> =>
    new Set([...new Set(crds).difference(new Set(others))].flatMap(getCrdResources).map(resourceKey))
  const removed = getOwnKeys(current, planned).difference(getOwnKeys(planned, current))
  if (removed.size === 0) return sources
  const resources = sources.servedApis.resources.filter(info => !removed.has(resourceKey(info)))
  return { ...sources, servedApis: { ...sources.servedApis, resources } }
}
