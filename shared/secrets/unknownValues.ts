import { at, type KubeObject, namespacedName } from '#shared/kube/index.ts'

/** Marks a Secret of a repository snapshot whose values are placeholders. */
export const placeholderAnnotation = 'gatehouse/placeholder-values'

/** Why the objects cannot be compared, or null if their values are known. */
export function describeUnknownValues(objects: readonly KubeObject[]): string | null {
  const secret = objects.find(
    object =>
      object.kind === 'Secret' &&
      (at(object, 'metadata', 'annotations', placeholderAnnotation) || at(object, 'sops', 'mac')),
  )
  if (secret === undefined) return null
  const { namespace = '', name } = secret.metadata
  return `Cannot compare Secret ${namespacedName({ namespace, name })}, because its values are encrypted with SOPS. Compare the deployed Secrets instead.`
}
