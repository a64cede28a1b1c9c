import { toResourceRules } from '#shared/admission/engines/kyverno/legacy.ts'
import { getNamespaceScope } from '#shared/admission/engines/kyverno/match.ts'
import { allOperations, type Rule } from '#shared/admission/model/rules.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { valueAt } from '#shared/diff/index.ts'
import { at, type KubeObject, listAt, listOf, textAt } from '#shared/kube/index.ts'
import { mayMatchNamespace } from '../catalog/coverage.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import {
  type ActionRule,
  addEnforceOverrides,
  deniesUpdatesByOverride,
  isRuleDenying,
  readActionRules,
  setActionEverywhere,
} from './kyvernoActions.ts'
import { exemptFromClassic } from './kyvernoClassicException.ts'
import { matchesNamespaces } from './namespaceRules.ts'
import { findOriginal, listAll, listNamespaces, toChanges } from './objects.ts'
import type { PolicyCheck, Rollout, RolloutPolicy } from './types.ts'

/** Kyverno matches overrides against the namespace that contains an object, and a Namespace is in none. */
const noNamespace: CatalogNamespace = { name: '', labels: {} }

/** For ClusterPolicy and Policy. */
export function createClassicRollout(target: RolloutPolicy, cluster: ClusterState): Rollout {
  const policy = findOriginal(listAll(cluster, 'kyverno.io', target.kind, target.namespace), target.name)
  const rules = readActionRules(policy)
  return {
    names: [target.name],
    spec: policy.spec,
    rules: rules.flatMap(getRequestRules),
    getChecks: namespace =>
      ['', namespace.name].includes(target.namespace) ? getChecks(policy, rules, namespace) : [],
    getWarnings: changes =>
      rules
        .filter(rule => deniesUpdatesByOverride(policy, rule))
        .filter(({ path }) =>
          changes.some(
            ({ after }) => valueAt(after, [...path, 'validate', 'allowExistingViolations']) === false,
          ),
        )
        .map(
          ({ name }) =>
            `The overrides of rule ${name} also deny updates to objects that already violate it. To keep that, allowExistingViolations becomes false in all namespaces.`,
        ),
    setAction: action => toChanges(policy, setActionEverywhere(policy, action)),
    denyIn: names => {
      const known = new Map(listNamespaces(cluster).map(item => [item.name, item]))
      return toChanges(
        policy,
        addEnforceOverrides(
          policy,
          names.map(name => known.get(name) ?? { name, labels: null }),
        ),
      )
    },
    exempt: exemption => exemptFromClassic(policy, exemption, cluster),
  }
}

function getChecks(
  policy: KubeObject,
  rules: readonly ActionRule[],
  namespace: CatalogNamespace,
): readonly PolicyCheck[] {
  const isDenying = (rule: ActionRule, scope: CatalogNamespace): boolean =>
    at(policy, 'spec', 'admission') !== false && isRuleDenying(policy, rule, scope)
  const matching = rules.filter(({ spec }) => mayMatchNamespace(getNamespaceScope(spec, ''), namespace))
  return matching.flatMap((rule, index) => {
    // With `applyRules: One`, enforcing an earlier rule hides this one.
    const earlier = at(policy, 'spec', 'applyRules') === 'One' ? matching.slice(0, index) : []
    const order = [rule, ...earlier.filter(item => isDenying(item, namespace))].map(({ name }) => name)
    const check = {
      name: `violations of rule ${order.join(' after ')}`,
      isDenied: isDenying(rule, namespace),
    }
    if (policy.kind === 'Policy' || !getRequestRules(rule).some(matchesNamespaces)) return [check]
    return [
      check,
      {
        name: `violations of rule ${rule.name} by the Namespace itself`,
        isDenied: isDenying(rule, noNamespace),
      },
    ]
  })
}

/** A rule without `operations` receives all of them, but only `deny` conditions and CEL can reject a deletion. */
function getRequestRules({ spec, images }: ActionRule): readonly Rule[] {
  const conditions = [...listOf(spec.preconditions), ...listAt(spec, 'preconditions', 'all')]
  const skipsDelete = conditions.some(
    item =>
      textAt(item, 'key').includes('request.operation') &&
      textAt(item, 'operator') === 'NotEquals' &&
      at(item, 'value') === 'DELETE',
  )
  const canDenyDelete = /"(deny|cel)":|DELETE|request\.operation/.test(JSON.stringify(spec))
  const operations = ['CREATE', 'UPDATE', ...(canDenyDelete && !skipsDelete ? ['DELETE'] : [])]
  return toResourceRules(spec, images.length > 0 ? 'verifyImages' : 'validate', []).map(rule =>
    rule.operations === allOperations ? { ...rule, operations } : rule,
  )
}
