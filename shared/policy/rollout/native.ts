import { readRules } from '#shared/admission/model/rules.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { appError } from '#shared/errors/index.ts'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { admissionGroup } from '../audit/clusterState.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import { createLabelSwitch } from './actionLabel.ts'
import {
  type ActionFields,
  ActionPair,
  describeRebuiltCopies,
  isSameSpec,
  validationActionFields,
} from './denyCopy.ts'
import { matchesNamespaces, narrowToNamespaces } from './namespaceRules.ts'
import { exemptFromNative } from './nativeException.ts'
import { addItem, findOriginal, listAll, listNamespaces, selectsNamespace, setField } from './objects.ts'
import type { Changes, Rollout, RolloutPolicy } from './types.ts'

const matchPath = ['spec', 'matchResources']
const anyRequest = { apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'] }

const rulesOf = (policy: KubeObject): readonly unknown[] =>
  listAt(policy, 'spec', 'matchConstraints', 'resourceRules')

export function createBindingFields(policy: KubeObject): ActionFields {
  return {
    ...validationActionFields,
    matchPath,
    withoutClusterScope: binding => {
      const ownRules = listAt(binding, ...matchPath, 'resourceRules')
      const rules = ownRules.length > 0 ? ownRules : [anyRequest]
      return rulesOf(policy).some(matchesNamespaces) && rules.some(matchesNamespaces)
        ? setField(binding, [...matchPath, 'resourceRules'], narrowToNamespaces(rules))
        : addItem(binding, [...matchPath, 'excludeResourceRules'], { ...anyRequest, scope: 'Cluster' })
    },
  }
}

/** Bindings have the action. Exceptions go in the policy, so that they apply to every binding. */
export function createNativeRollout({ kind, name }: RolloutPolicy, cluster: ClusterState): Rollout {
  const policy = findOriginal(listAll(cluster, admissionGroup, kind), name)
  const bindings = listAll(cluster, admissionGroup, `${kind}Binding`).filter(
    binding => textAt(binding, 'spec', 'policyName') === name,
  )
  if (bindings.length === 0) throw appError('invalid', `Policy ${name} has no binding. Create one first.`)
  const pairs = bindings
    .filter(binding => findOriginal(bindings, binding.metadata.name) === binding)
    .sort((a, b) => a.metadata.name.localeCompare(b.metadata.name))
    .map(binding => new ActionPair(binding, bindings, createBindingFields(policy)))
  const groups = Map.groupBy(pairs, pair => pairs.find(other => isSameCheck(pair, other)) ?? pair)
  const isMatched = (namespace: CatalogNamespace): boolean =>
    selectsNamespace(at(policy, 'spec', 'matchConstraints', 'namespaceSelector'), namespace)
  return {
    names: [name],
    spec: policy.spec,
    rules: readRules(rulesOf(policy)),
    getChecks: namespace =>
      [...groups]
        .filter(([, group]) => isMatched(namespace) && group.some(pair => pair.selects(namespace)))
        .map(([first, group]) => ({
          name: `violations of binding ${first.original.metadata.name}`,
          isDenied: group.some(pair => pair.denies(namespace)),
        })),
    getWarnings: changes => [
      ...describeRebuiltCopies(
        pairs.flatMap(pair => pair.refresh()),
        changes,
      ),
      ...(changes.some(({ after }) => after?.kind === 'Namespace')
        ? [
            'The policy already has a Deny binding. This change sets the namespace label that the binding selects. No other admission policy, webhook or network policy uses the label. Other tools were not checked.',
          ]
        : []),
    ],
    setAction: action => pairs.flatMap(pair => pair.setAction(action)),
    denyIn: names => {
      const namespaces = listNamespaces(cluster).filter(item => names.includes(item.name) && isMatched(item))
      // Each Namespace can have only one change.
      return [...groups.values()].flatMap(group =>
        denyIn(group, namespaces, groups.size === 1 ? cluster : null),
      )
    },
    exempt: exemption => {
      const { changes, warnings } = exemptFromNative(policy, exemption, cluster)
      const names = pairs.map(({ original }) => original.metadata.name).join(', ')
      const shared = `The exception applies to all bindings and their parameters, including those that the workload passes: ${names}.`
      const hasSeveralChecks =
        groups.size > 1 || bindings.some(item => at(item, 'spec', 'paramRef', 'selector'))
      return { changes, warnings: hasSeveralChecks ? [...warnings, shared] : warnings }
    },
  }
}

/** Whether two bindings differ only in their actions and namespaces. */
function isSameCheck(first: ActionPair, second: ActionPair): boolean {
  const toCheck = ({ original }: ActionPair): KubeObject =>
    setField(
      setField(original, ['spec', 'validationActions'], undefined),
      [...matchPath, 'namespaceSelector'],
      undefined,
    )
  return isSameSpec(toCheck(first), toCheck(second))
}

/** @param cluster null if namespace labels must stay as they are */
function denyIn(
  group: readonly ActionPair[],
  namespaces: readonly CatalogNamespace[],
  cluster: ClusterState | null,
): Changes {
  const pending = namespaces.filter(
    item => group.some(pair => pair.selects(item)) && !group.some(pair => pair.denies(item)),
  )
  const relabeled = cluster === null ? [] : pending.flatMap(createLabelSwitch(group, cluster))
  const remaining = pending.filter(
    ({ name }) => !relabeled.some(({ after }) => after?.metadata.name === name),
  )
  const copies = group.flatMap(pair =>
    pair.denyIn(remaining.filter(item => pair.selects(item)).map(({ name }) => name)),
  )
  return [...copies, ...relabeled]
}
