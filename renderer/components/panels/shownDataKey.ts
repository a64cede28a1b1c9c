import { useEffect } from 'react'
import type { ContextId, ObjectRef } from '#shared/kube/index.ts'

const shownKeys = new Map<string, string>()

const toObjectId = (context: ContextId, { resource, namespace, name }: ObjectRef): string =>
  JSON.stringify([context, resource.resource, namespace, name])

/** Records the ConfigMap or Secret key that a view shows, so that the Keys dialog opens on it. */
export function useShownDataKey(context: ContextId, ref: ObjectRef, key: string | undefined): void {
  const id = toObjectId(context, ref)
  useEffect(() => {
    if (key === undefined) return
    shownKeys.set(id, key)
    return () => void shownKeys.delete(id)
  }, [id, key])
}

export function getShownDataKey(context: ContextId, ref: ObjectRef): string | null {
  return shownKeys.get(toObjectId(context, ref)) ?? null
}
