import { matchesGlob, matchesKinds } from '#shared/admission/engines/gatekeeper/match.ts'
import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { appError } from '#shared/errors/index.ts'
import { constraintGroup } from '#shared/kinds/index.ts'
import { at, type Fields, fieldsOf, type KubeObject, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { getOriginalName } from '../audit/copies.ts'
import { type ActionFields, ActionPair, createCopy } from './denyCopy.ts'
import { findUniqueLabels } from './gatekeeperLabels.ts'
import { addItem, findOriginal, listAll, setField, toChanges, withReason } from './objects.ts'
import type { Changes, Exemption, Rollout, RolloutPolicy } from './types.ts'

const matchPath = ['spec', 'match']
const actionPath = ['spec', 'enforcementAction']
const scopedPath = ['spec', 'scopedEnforcementActions']
const withoutNative = [{ name: 'validation.gatekeeper.sh' }, { name: 'audit.gatekeeper.sh' }]

const matchOf = (constraint: KubeObject): Fields => fieldsOf(at(constraint, ...matchPath))
const actionOf = (constraint: KubeObject): string => textAt(constraint, ...actionPath) || 'deny'

const createFields = ({ servedApis }: EngineObjects): ActionFields => ({
  matchPath,
  isDenying: constraint => actionOf(constraint) === 'deny',
  withAction: (constraint, name) => {
    const action = name.toLowerCase()
    if (actionOf(constraint) !== 'scoped') return setField(constraint, actionPath, action)
    const entries = listAt(constraint, ...scopedPath).map(entry => ({ ...fieldsOf(entry), action }))
    return setField(constraint, scopedPath, entries)
  },
  withoutClusterScope: constraint => {
    const [match, action] = [matchOf(constraint), actionOf(constraint)]
    if (match.scope === 'Cluster') throw appError('invalid', 'The constraint applies to no namespace.')
    if (!servedApis.resources.some(info => !info.namespaced && matchesKinds(match, info))) return constraint
    const narrowed = setField(constraint, [...matchPath, 'scope'], 'Namespaced')
    if (action === 'scoped') return narrowed
    // A native policy that Gatekeeper generates ignores `match.scope`, so it must not run the copy.
    const entries = [{ action, enforcementPoints: withoutNative }]
    return setField(setField(narrowed, actionPath, 'scoped'), scopedPath, entries)
  },
})

/**
 * A constraint can exclude a namespace or a label, but not a label in one namespace. To exempt a workload, it
 * therefore excludes the namespace, and one copy for that namespace excludes the workload's labels.
 */
export function createGatekeeperRollout(target: RolloutPolicy, source: EngineObjects): Rollout {
  const template = findOriginal(listAll(source, 'templates.gatekeeper.sh', target.kind), target.name)
  const all = listAll(source, constraintGroup, textAt(template, 'spec', 'crd', 'spec', 'names', 'kind'))
  const original = findOriginal(all, target.constraint ?? '')
  const { name } = original.metadata
  const fields = createFields(source)
  const pair = new ActionPair(original, all, fields)
  const copies = all.filter(item => item !== original && getOriginalName(item) === name)
  const findCopy = (namespace: string): KubeObject | null =>
    copies.find(({ metadata }) => metadata.name === `${name}-in-${namespace}`) ?? null
  const setCopies = (items: readonly (KubeObject | null)[], action: 'Deny' | 'Warn'): Changes =>
    items.flatMap(copy =>
      copy && copy !== pair.copy ? toChanges(copy, fields.withAction(copy, action)) : [],
    )
  return {
    names: [original, ...copies].map(({ metadata }) => metadata.name),
    spec: template.spec,
    setAction: action => [...setCopies(copies, action), ...pair.setAction(action)],
    denyIn: names => [
      ...pair.denyIn(names.filter(item => !findCopy(item))),
      ...setCopies(names.map(findCopy), 'Deny'),
    ],
    exempt: exemption => {
      const { namespace, scope } = exemption
      if (namespace === '')
        throw appError('invalid', 'Gatekeeper cannot exempt a cluster-scoped object by name.')
      const copy = findCopy(namespace)
      const excluded = addItem(original, [...matchPath, 'excludedNamespaces'], namespace)
      if (scope === 'namespace')
        return { changes: [...pair.update(withReason(excluded, exemption)), ...toChanges(copy, null)] }
      const labels = findUniqueLabels(exemption, matchOf(original), source)
      const base = withReason(copy ?? createNamespaceCopy(pair, fields, exemption), exemption)
      const path = [...matchPath, 'labelSelector', 'matchExpressions']
      const after = labels.reduce(
        (item, [key, value]) => addItem(item, path, { key, operator: 'NotIn', values: [value] }),
        base,
      )
      return {
        changes: [...toChanges(copy, after), ...pair.update(excluded)],
        warning: `Gatekeeper cannot exempt an object by name. Every object in ${namespace} with the label ${labels.map(label => label.join('=')).join(' or ')} is exempt, including future ones.`,
      }
    },
  }
}

function createNamespaceCopy(pair: ActionPair, fields: ActionFields, { namespace }: Exemption): KubeObject {
  const { namespaces, excludedNamespaces } = matchOf(pair.original)
  const isListed = (list: unknown): boolean => stringsOf(list).some(item => matchesGlob(item, namespace))
  if (isListed(excludedNamespaces) || (stringsOf(namespaces).length > 0 && !isListed(namespaces)))
    throw appError('invalid', `The constraint does not apply in namespace ${namespace}.`)
  const base = createCopy(pair.original, `${pair.original.metadata.name}-in-${namespace}`)
  const copy = setField(base, [...matchPath, 'namespaces'], [namespace])
  return fields.withoutClusterScope(pair.denied.includes(namespace) ? fields.withAction(copy, 'Deny') : copy)
}
