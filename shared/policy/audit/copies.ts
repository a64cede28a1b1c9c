import type { KubeObject } from '#shared/kube/index.ts'

/** Marks a binding, constraint or policy that a rollout copied. The value is the name of the original. */
export const copyOfAnnotation = 'gatehouse/copy-of'

/** Returns the object's own name unless it is a copy. */
export const getOriginalName = ({ metadata }: KubeObject): string =>
  metadata.annotations?.[copyOfAnnotation] ?? metadata.name
