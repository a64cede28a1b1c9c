import { isMapping, type KubeObject, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'
import type { GroupKind } from './lookup.ts'

export interface Owner {
  readonly kind: GroupKind
  readonly name: string
  readonly uid: string
  readonly isController: boolean
}

/** Owners are either in the object's namespace or cluster-scoped. */
export function ownersOf(object: KubeObject): readonly Owner[] {
  return listAt(object, 'metadata', 'ownerReferences')
    .filter(isMapping)
    .map(owner => ({
      kind: { group: parseApiVersion(textAt(owner, 'apiVersion')).group, kind: textAt(owner, 'kind') },
      name: textAt(owner, 'name'),
      uid: textAt(owner, 'uid'),
      isController: owner.controller === true,
    }))
}

/** Returns the controller, falling back to the first owner. */
export function mainOwner(object: KubeObject): Owner | null {
  const owners = ownersOf(object)
  return owners.find(owner => owner.isController) ?? owners[0] ?? null
}

/** An object's finalizers, including `spec.finalizers` of a Namespace. */
export function finalizersOf(object: unknown): readonly string[] {
  const specFinalizers = textAt(object, 'kind') === 'Namespace' ? listAt(object, 'spec', 'finalizers') : []
  return [...listAt(object, 'metadata', 'finalizers'), ...specFinalizers].filter(
    name => typeof name === 'string',
  )
}

/** Name segments too generic to identify a controller. */
const genericSegments = new Set([
  'com',
  'dev',
  'finalizer',
  'finalizers',
  'k8s',
  'kubernetes',
  'net',
  'org',
  'sigs',
  'controller',
])

/** Extracts keywords that may appear in the controller's name, such as `example` from `foo.example.com/x`. */
export function extractKeywords(finalizer: string): readonly string[] {
  return finalizer
    .split(/[./]/)
    .filter(keyword => keyword.length >= 4 && !genericSegments.has(keyword.toLowerCase()))
}
