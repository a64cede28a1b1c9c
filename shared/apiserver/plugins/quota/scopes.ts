import {
  isSet,
  type JsonObject,
  type KubeObject,
  objectAt,
  objectsAt,
  ownValue,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { resourceListAt } from '#shared/quantity/resourceList.ts'
import { integerAt } from '../json.ts'

export interface Scope {
  readonly name: string
  readonly operator: string
  readonly values: readonly string[]
  /** The scope's field path in the ResourceQuota. */
  readonly field: string
}

export function readScopes(quota: KubeObject): readonly Scope[] {
  const spec = objectAt(quota, 'spec')
  const listedScopes = stringsOf(ownValue(spec, 'scopes')).map((name, index) => ({
    name,
    operator: 'Exists',
    values: [],
    field: `spec.scopes[${index}]`,
  }))
  const selectorScopes = objectsAt(spec, 'scopeSelector', 'matchExpressions').map((expression, index) => ({
    name: textAt(expression, 'scopeName'),
    operator: textAt(expression, 'operator'),
    values: stringsOf(ownValue(expression, 'values')),
    field: `spec.scopeSelector.matchExpressions[${index}]`,
  }))
  return [...listedScopes, ...selectorScopes]
}

/** Whether a pod is in a scope. Source: kubernetes, pkg/quota/v1/evaluator/core/pods.go. */
export function isPodInScope(scope: Scope, pod: JsonObject, minorVersion: number): boolean {
  const spec = objectAt(pod, 'spec')
  switch (scope.name) {
    case 'Terminating':
      return hasActiveDeadline(pod)
    case 'NotTerminating':
      return !hasActiveDeadline(pod)
    case 'BestEffort':
      return isBestEffort(pod, minorVersion)
    case 'NotBestEffort':
      return !isBestEffort(pod, minorVersion)
    case 'PriorityClass': {
      const name = textAt(spec, 'priorityClassName')
      return matchesScope(scope, name === '' ? [] : [name])
    }
    case 'CrossNamespacePodAffinity':
      return hasCrossNamespaceAffinity(spec)
    default:
      return false
  }
}

/** VolumeAttributesClass is the only scope that applies to PVCs. */
export function isPvcInScope(scope: Scope, pvc: JsonObject): boolean {
  if (scope.name !== 'VolumeAttributesClass') return false
  const names = [
    textAt(pvc, 'spec', 'volumeAttributesClassName'),
    textAt(pvc, 'status', 'currentVolumeAttributesClassName'),
    textAt(pvc, 'status', 'modifyVolumeStatus', 'targetVolumeAttributesClassName'),
  ]
  return matchesScope(
    scope,
    names.filter(name => name !== ''),
  )
}

/** Evaluates the scope's operator against the object's PriorityClass or VolumeAttributesClass names. */
function matchesScope({ operator, values }: Scope, names: readonly string[]): boolean {
  switch (operator) {
    case 'Exists':
      return names.length > 0
    case 'DoesNotExist':
      return names.length === 0
    case 'In':
      return names.some(name => values.includes(name))
    case 'NotIn':
      return names.length === 0 || names.some(name => !values.includes(name))
    default:
      return false
  }
}

export function hasActiveDeadline(pod: JsonObject): boolean {
  const seconds = integerAt(objectAt(pod, 'spec'), 'activeDeadlineSeconds')
  return seconds !== null && seconds >= 0
}

/** A Pod is BestEffort if it has no CPU or memory requests or limits. */
function isBestEffort(pod: JsonObject, minorVersion: number): boolean {
  const qosClass = textAt(pod, 'status', 'qosClass')
  if (qosClass !== '') return qosClass === 'BestEffort'
  const spec = objectAt(pod, 'spec')
  const hasResources = (specOrContainer: JsonObject): boolean => {
    const resources = objectAt(specOrContainer, 'resources')
    return ['requests', 'limits'].some(field => {
      const quantities = resourceListAt(resources, field)
      return ['cpu', 'memory'].some(name => (quantities.get(name)?.unscaled ?? 0n) > 0n)
    })
  }
  // Since 1.34, pod-level resources take precedence over container resources.
  if (minorVersion >= 34 && isSet(spec, 'resources')) return !hasResources(spec)
  return ![...objectsAt(spec, 'containers'), ...objectsAt(spec, 'initContainers')].some(hasResources)
}

function hasCrossNamespaceAffinity(spec: JsonObject): boolean {
  const isCrossNamespace = (term: JsonObject): boolean =>
    stringsOf(ownValue(term, 'namespaces')).length > 0 || isSet(term, 'namespaceSelector')
  return ['podAffinity', 'podAntiAffinity'].some(affinityType => {
    const terms = objectAt(spec, 'affinity', affinityType)
    return (
      objectsAt(terms, 'requiredDuringSchedulingIgnoredDuringExecution').some(isCrossNamespace) ||
      objectsAt(terms, 'preferredDuringSchedulingIgnoredDuringExecution').some(weightedTerm =>
        isCrossNamespace(objectAt(weightedTerm, 'podAffinityTerm')),
      )
    )
  })
}
