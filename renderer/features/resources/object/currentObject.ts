import { createContext, use } from 'react'
import type { Discovery } from '#shared/ipc/index.ts'
import type { GroupKind } from '#shared/kinds/index.ts'
import type { ContextId, KubeObject, ObjectRef, ResourceInfo } from '#shared/kube/index.ts'

/** The object shown on the page. */
export interface CurrentObject {
  readonly context: ContextId
  readonly ref: ObjectRef
  readonly object: KubeObject
  /** Null until loaded. */
  readonly discovery: Discovery | null
}

const CurrentObjectContext = createContext<CurrentObject | null>(null)
export const CurrentObjectProvider = CurrentObjectContext.Provider

/** Returns the enclosing page's object. */
export function useCurrentObject(): CurrentObject {
  const current = use(CurrentObjectContext)
  if (current === null) throw new Error('useCurrentObject must be used inside CurrentObjectProvider')
  return current
}

/** Finds a kind in discovery, in the server's preferred version if possible. */
function findKind(discovery: Discovery | null, { group, kind }: GroupKind): ResourceInfo | null {
  const matches = discovery?.resources.filter(info => info.group === group && info.kind === kind) ?? []
  return matches.find(info => info.preferred) ?? matches[0] ?? null
}

/** Returns an object reference, or null if the kind is not served or discovery has not loaded. */
export function resolveObjectRef(
  discovery: Discovery | null,
  kind: GroupKind,
  namespace: string,
  name: string,
): ObjectRef | null {
  const info = findKind(discovery, kind)
  if (info === null || name === '') return null
  const { group, version, resource } = info
  return { resource: { group, version, resource }, namespace: info.namespaced ? namespace : '', name }
}
