/** The paths of a policy's graph: binding, namespaces, parameter values and result. */

import type { Tone } from '#renderer/components/ui/index.ts'
import { describeResources } from '#shared/admission/model/format.ts'
import type { PolicyParameters } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import {
  canApply,
  computeCoverage,
  describeCondition,
  mayMatchNamespace,
} from '#shared/policy/catalog/coverage.ts'
import { getClusterState } from '#shared/policy/catalog/enforcement.ts'
import type {
  CatalogBinding,
  CatalogNamespace,
  CatalogPolicy,
  CoverageState,
  ParameterValues,
  PolicyCatalog,
} from '#shared/policy/catalog/types.ts'
import {
  formatMissingResults,
  formatViolations,
  getPolicyViolations,
  isAuditable,
  type PolicyResults,
  type ResultScope,
} from './violations.ts'

export interface PathParameter {
  readonly state: 'found' | 'missing' | 'unknown'
  /** One for each parameter object. Null if its values are hidden or not loaded. */
  readonly values: readonly (ParameterValues | null)[]
  readonly refs: readonly ObjectRef[]
}

export interface PathResult {
  readonly tone?: Tone
  readonly text: string
}

/** Namespaces with the same parameter values and the same kind of result. */
export interface PolicyPath {
  /** An empty name stands for cluster-scoped objects. Null if the namespaces could not be listed. */
  readonly namespaces: readonly string[] | null
  readonly parameter: PathParameter | null
  readonly result: PathResult
}

export interface BindingPaths {
  readonly binding: CatalogBinding
  /** Worst first. Empty if the binding selects nothing. */
  readonly paths: readonly PolicyPath[]
}

export interface PathInputs {
  readonly policy: CatalogPolicy
  readonly namespaces: PolicyCatalog['namespaces']
  readonly parameters: PolicyParameters
  /** With counts by namespace. */
  readonly results: PolicyResults
}

interface NamespaceState {
  readonly namespace: string
  readonly state: CoverageState
}

const tonesWorstFirst: readonly (Tone | undefined)[] = ['bad', 'warning', 'unknown', undefined, 'good']

function rank(path: PolicyPath | undefined): number {
  return path === undefined ? tonesWorstFirst.length : tonesWorstFirst.indexOf(path.result.tone)
}

export function formatBindingScope({ namespaces }: CatalogBinding): string {
  if (namespaces === null) return 'Cluster-scoped'
  return [...new Set(namespaces.map(describeCondition))].join(', ') || 'All namespaces'
}

export function buildPolicyPaths(inputs: PathInputs): readonly BindingPaths[] {
  return inputs.policy.bindings
    .map(binding => ({ binding, paths: getPaths(binding, inputs) }))
    .filter(({ paths }) => paths.length > 0 || inputs.policy.kind !== podSecurityKind)
    .sort((a, b) => rank(a.paths[0]) - rank(b.paths[0]))
}

function getPaths(binding: CatalogBinding, inputs: PathInputs): readonly PolicyPath[] {
  if (binding.outcomeOverride?.state === 'inactive') return []
  if (inputs.namespaces === null && binding.namespaces !== null)
    return [
      {
        namespaces: null,
        parameter: getParameter(binding, null, inputs),
        result: { tone: 'unknown', text: 'Unknown' },
      },
    ]
  const groups = Map.groupBy(findStates(binding, inputs), member => {
    const parameter = getParameter(binding, member.namespace, inputs)
    // Objects whose values are not known may differ.
    const values = parameter?.values.map((item, index) => item?.digest ?? parameter.refs[index])
    const violations = getViolations(binding, [member.namespace], inputs)
    return JSON.stringify([
      member.state,
      parameter?.state,
      values,
      Boolean(violations?.count),
      violations?.isPartial,
      violations?.hasObjects,
    ])
  })
  const paths = [...groups.values()].flatMap(members => {
    const namespaces = members.map(({ namespace }) => namespace)
    return members.slice(0, 1).map(({ namespace, state }) => {
      const parameter = getParameter(binding, namespace, inputs)
      return {
        namespaces,
        parameter,
        result: getResult(binding, state, getViolations(binding, namespaces, inputs), inputs),
      }
    })
  })
  return paths.sort((a, b) => rank(a) - rank(b) || b.namespaces.length - a.namespaces.length)
}

function findStates(binding: CatalogBinding, { policy, namespaces }: PathInputs): readonly NamespaceState[] {
  const { fallbackOutcome: _fallback, ...rest } = policy
  const bound = { ...rest, bindings: [binding] }
  const selects = ({ namespaces: conditions }: CatalogBinding, namespace: CatalogNamespace): boolean =>
    conditions !== null && mayMatchNamespace(conditions, namespace)
  // The audit reports a Pod only under the strictest mode of a Pod Security level.
  const stricterModes =
    policy.kind === podSecurityKind ? policy.bindings.slice(0, policy.bindings.indexOf(binding)) : []
  const selected = (namespaces ?? []).filter(
    item => selects(binding, item) && !stricterModes.some(mode => selects(mode, item)),
  )
  const clusterState = getClusterState(binding)
  return [
    ...selected.map(namespace => ({
      namespace: namespace.name,
      state: computeCoverage(bound, namespace).state,
    })),
    ...(canApply(clusterState) || binding.namespaces === null
      ? [{ namespace: '', state: clusterState }]
      : []),
  ]
}

function getParameter(
  { parameter, inlineValues }: CatalogBinding,
  namespace: string | null,
  { parameters }: PathInputs,
): PathParameter | null {
  if (parameter === null) return inlineValues ? { state: 'found', values: [inlineValues], refs: [] } : null
  if (parameter.state === 'unknown' || (parameter.isPerNamespace && !namespace))
    return { state: 'unknown', values: [], refs: [] }
  const refs = parameter.refs.filter(ref => !parameter.isPerNamespace || ref.namespace === namespace)
  const values = refs.map(
    ({ namespace, name }) =>
      parameters.find(({ ref }) => ref.namespace === namespace && ref.name === name)?.values ?? null,
  )
  if (refs.length > 0) return { state: 'found', values, refs }
  return { state: parameter.state === 'missing' ? 'missing' : 'unknown', values, refs }
}

function getViolations(
  binding: CatalogBinding,
  namespaces: readonly string[],
  { policy, results }: PathInputs,
): ReturnType<typeof getPolicyViolations> {
  const names = new Set(namespaces)
  // A result that names no listed binding may belong to any, unless each row is one Gatekeeper constraint.
  const isOwn = ({ binding: name }: ResultScope): boolean =>
    name === undefined ||
    name === binding.name ||
    (binding.caption !== 'Constraint' && !policy.bindings.some(other => other.name === name))
  const isHere = ({ objectNamespace }: ResultScope): boolean =>
    objectNamespace === undefined || names.has(objectNamespace)
  return getPolicyViolations(policy, results, count => isHere(count) && isOwn(count))
}

function describeDenial({ restrictions }: CatalogBinding, { resourceRules }: CatalogPolicy): string {
  const resources = describeResources(resourceRules)
  return restrictions.length === 0 && /^\w+s$/.test(resources)
    ? `Denies all ${resources}`
    : 'Denies all matching requests'
}

function getResult(
  binding: CatalogBinding,
  state: CoverageState,
  violations: ReturnType<typeof getPolicyViolations>,
  { policy, results }: PathInputs,
): PathResult {
  if (state === 'failing')
    return { tone: 'bad', text: binding.parameter ? describeDenial(binding, policy) : 'Not enforced' }
  if (!canApply(state)) return { tone: 'warning', text: 'Requests are not checked' }
  if (state === 'mutated')
    return { text: binding.actions.includes('Generate') ? 'Generates objects' : 'Changes matching objects' }
  if (violations?.count)
    return { ...(violations.byEffect.denied > 0 && { tone: 'warning' }), text: formatViolations(violations) }
  if (state === 'unknown' || violations?.isPartial) return { tone: 'unknown', text: 'Unknown' }
  if (binding.resourceRules.length > 0 && !binding.resourceRules.some(isAuditable))
    return { text: 'Not audited' }
  if (violations?.hasObjects === false) return { text: formatViolations(violations) }
  return violations?.isAudited
    ? { tone: 'good', text: 'No violations' }
    : { text: formatMissingResults(policy, results) }
}
