import { createContext, use } from 'react'
import type { Discovery } from '#shared/ipc/index.ts'
import type { KindName } from '#shared/kinds/index.ts'
import type { ContextId, KubeObject, ObjectRef, ResourceInfo } from '#shared/kube/index.ts'

/** The object shown on the page. */
export interface Subject {
  readonly context: ContextId
  readonly ref: ObjectRef
  readonly object: KubeObject
  /** Null until loaded. */
  readonly discovery: Discovery | null
}

const SubjectContext = createContext<Subject | null>(null)
export const SubjectProvider = SubjectContext.Provider

/** Returns the enclosing page's object. */
export function useSubject(): Subject {
  const subject = use(SubjectContext)
  if (subject === null) throw new Error('useCurrentObject must be used inside CurrentObjectProvider')
  return subject
}

/** Finds a kind in discovery, in the server's preferred version if possible. */
function findKind(discovery: Discovery | null, { group, kind }: KindName): ResourceInfo | null {
  const matches = discovery?.resources.filter(info => info.group === group && info.kind === kind) ?? []
  return matches.find(info => info.preferred) ?? matches[0] ?? null
}

/** Returns an object reference, or null if the kind is not served or discovery has not loaded. */
export function resolveObjectRef(
  discovery: Discovery | null,
  kind: KindName,
  namespace: string,
  name: string,
): ObjectRef | null {
  const info = findKind(discovery, kind)
  if (info === null || name === '') return null
  const { group, version, resource } = info
  return { resource: { group, version, resource }, namespace: info.namespaced ? namespace : '', name }
}
