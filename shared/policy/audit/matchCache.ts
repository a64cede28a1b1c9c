import { matchPolicies, type PolicyMatchItem } from '#shared/admission/trace/invocations.ts'
import { TraceRun, type TraceRunOptions } from '#shared/admission/trace/traceRun.ts'
import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { at, itemsOf } from '#shared/kube/index.ts'
import { admissionKindQuery } from './clusterState.ts'

/**
 * Matches validating policies once for all objects that they cannot tell apart: objects of one resource and
 * namespace, with the same values for the names and labels that any policy or binding selects.
 */
export class MatchCache {
  readonly #cluster: ClusterState
  readonly #options: TraceRunOptions
  readonly #labelKeys: readonly string[]
  readonly #names: ReadonlySet<string>
  readonly #matches = new Map<string, readonly PolicyMatchItem[]>()

  constructor(cluster: ClusterState, options: TraceRunOptions) {
    this.#cluster = cluster
    this.#options = options
    const [policies = [], bindings = []] = [
      'ValidatingAdmissionPolicy',
      'ValidatingAdmissionPolicyBinding',
    ].map(kind => itemsOf(cluster.objects(admissionKindQuery(kind))))
    const criteria = [
      ...options.policyCache.policies(policies, cluster.minor).map(({ policy }) => policy.match),
      ...[...options.policyCache.bindings(bindings).values()].flat().flatMap(({ match }) => match ?? []),
    ]
    const keys = criteria.flatMap(({ objectSelector }) => objectSelector.requirements.map(({ key }) => key))
    const rules = criteria.flatMap(({ rules, excludeRules }) => [...rules, ...excludeRules])
    this.#labelKeys = [...new Set(keys)]
    this.#names = new Set(rules.flatMap(({ resourceNames }) => resourceNames))
  }

  /** Leaves out the policies that do not match. All requests must have the same operation. */
  match(request: TraceRequest): readonly PolicyMatchItem[] {
    const { resource, namespace, name, object } = request
    const labels = this.#labelKeys.map(key => at(object, 'metadata', 'labels', key))
    const key = JSON.stringify([resource, namespace, this.#names.has(name) ? name : '', labels])
    return getOrCreate(this.#matches, key, () =>
      matchPolicies('validating', new TraceRun(request, this.#cluster, this.#options)).filter(
        item => item.type !== 'step' || item.step.outcome === 'unknown',
      ),
    )
  }
}
