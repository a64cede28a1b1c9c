import { toNamespaceConditions, toResourceRules } from '#shared/admission/engines/gatekeeper/match.ts'
import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { appError } from '#shared/errors/index.ts'
import { constraintGroup } from '#shared/kinds/index.ts'
import { type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { mayMatchNamespace } from '../catalog/coverage.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import { type ActionFields, ActionPair, describeRebuiltCopies } from './denyCopy.ts'
import { excludedPath, NamespaceCopies } from './gatekeeperCopies.ts'
import { createConstraintFields, matchesNamespaceObjects, matchOf } from './gatekeeperFields.ts'
import { findUniqueLabels } from './gatekeeperLabels.ts'
import { addItem, describeValidations, findOriginal, listAll, toChanges, withReason } from './objects.ts'
import type { Exemption, PolicyCheck, Rollout, RolloutChange, RolloutPolicy } from './types.ts'

/** A constraint with all its copies. */
interface Constraint {
  readonly pair: ActionPair
  readonly copies: NamespaceCopies
  readonly fields: ActionFields
}

export function createGatekeeperRollout(target: RolloutPolicy, source: EngineObjects): Rollout {
  const template = findOriginal(listAll(source, 'templates.gatekeeper.sh', target.kind), target.name)
  const all = listAll(source, constraintGroup, textAt(template, 'spec', 'crd', 'spec', 'names', 'kind'))
  const original = findOriginal(all, target.constraint ?? '')
  const fields = createConstraintFields(source.servedApis)
  const pair = new ActionPair(original, all, fields)
  const copies = new NamespaceCopies(original, all, fields)
  const match = matchOf(original)
  // Gatekeeper's webhook can be configured to receive these operations too.
  const operations = ['DELETE', 'CONNECT'].filter(name => JSON.stringify(template.spec).includes(name))
  return {
    names: [original, pair.copy, ...copies.byNamespace.values()].flatMap(item => item?.metadata.name ?? []),
    spec: template.spec,
    rules: toResourceRules(match.kinds, match).map(rule => ({
      ...rule,
      operations: [...rule.operations, ...operations],
    })),
    getChecks: namespace => getChecks({ pair, copies, fields }, namespace),
    getWarnings: changes => describeRebuiltCopies([...pair.refresh(), ...copies.refresh()], changes),
    setAction: action => [...copies.refresh(() => action), ...pair.setAction(action)],
    denyIn: names => {
      assertCanCopy(original, fields)
      return [
        ...pair.denyIn(names.filter(name => !copies.byNamespace.has(name))),
        ...copies.refresh(name => (names.includes(name) ? 'Deny' : null)),
      ]
    },
    exempt: exemption => {
      const { changes, warnings } = exempt({ pair, copies, fields }, exemption, source)
      return { changes, warnings: [describeLifted(template), ...warnings] }
    },
  }
}

function assertCanCopy(original: KubeObject, fields: ActionFields): void {
  if (matchOf(original).scope === 'Cluster' && !matchesNamespaceObjects(fields.withoutClusterScope(original)))
    throw appError('invalid', 'The constraint has cluster scope, and cannot be limited to a namespace.')
}

function getChecks(
  { pair, copies, fields }: Constraint,
  namespace: CatalogNamespace,
): readonly PolicyCheck[] {
  const isMatch = (item: KubeObject | null | undefined): item is KubeObject =>
    item != null && mayMatchNamespace(toNamespaceConditions(matchOf(item)), namespace)
  const copy = copies.byNamespace.get(namespace.name)
  if (![pair.original, copy && copies.build(namespace.name, null, [])].some(isMatch)) return []
  const denying = [pair.original, pair.copy, copy].filter(isMatch).filter(fields.isDenying)
  const check = { name: `violations of ${pair.original.metadata.name}`, isDenied: denying.length > 0 }
  const coversNamespace = matchesNamespaceObjects(
    copy ? fields.withoutClusterScope(pair.original) : pair.original,
  )
  if (!coversNamespace) return [check]
  return [
    check,
    { name: 'violations by the Namespace itself', isDenied: denying.some(matchesNamespaceObjects) },
  ]
}

function exempt(
  { pair, copies, fields }: Constraint,
  exemption: Exemption,
  source: EngineObjects,
): RolloutChange {
  const { namespace, scope } = exemption
  if (namespace === '') throw appError('invalid', 'Gatekeeper cannot exempt a cluster-scoped object by name.')
  const existing = copies.byNamespace.get(namespace) ?? null
  const excluded = addItem(pair.original, excludedPath, namespace)
  if (scope === 'namespace')
    return {
      changes: [...pair.update(withReason(excluded, exemption)), ...toChanges(existing, null)],
      warnings: [],
    }
  assertCanCopy(pair.original, fields)
  const labels = findUniqueLabels(exemption, matchOf(pair.original), source).map(label => label.join('='))
  const copy = copies.build(namespace, pair.denied.includes(namespace) ? 'Deny' : null, labels)
  if (copy === null) throw appError('invalid', `The constraint does not apply in namespace ${namespace}.`)
  const liftsNamespace = matchesNamespaceObjects(pair.original) && !matchesNamespaceObjects(copy)
  return {
    changes: [...toChanges(existing, withReason(copy, exemption)), ...pair.update(excluded)],
    warnings: [
      `Gatekeeper cannot exempt an object by name. Every object in ${namespace} with the label ${labels.join(' or ')} is exempt, including future ones.`,
      ...(liftsNamespace ? [`The Namespace object ${namespace} is exempt too.`] : []),
    ],
  }
}

function describeLifted(template: KubeObject): string {
  const validations = listAt(template, 'spec', 'targets')
    .flatMap(target => listAt(target, 'code'))
    .flatMap(code => listAt(code, 'source', 'validations'))
  return validations.length > 0
    ? `The exception lifts the whole constraint: ${describeValidations(validations)}`
    : `The exception lifts the whole constraint: every violation that the Rego of ${template.metadata.name} reports.`
}
