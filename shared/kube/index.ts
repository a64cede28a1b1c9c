/** Core Kubernetes types and pure helpers shared by all processes. */

export * from './access.ts'
export { formatAge, parseAge, parseAgo } from './age.ts'
export { type FieldSelector, fieldText, matchesFields, parseFieldSelector } from './fieldSelector.ts'
export { type FieldOwner, ownersAt, parseElement, readOwnedFields, readOwnership } from './fields.ts'
export { parseJsonExact, tryParseJson, tryParseJsonExact } from './json.ts'
export * from './listState.ts'
export * from './lookups.ts'
export * from './meta.ts'
export { matchesContextName, matchesName } from './namePattern.ts'
export { kindNames, maxNameLengths } from './names.ts'
export * from './nameValidation.ts'
export type { KubeObject, ManagedFieldsEntry, ObjectMeta, OwnerReference } from './object.ts'

export {
  elementKey,
  type FieldPath,
  formatPath,
  getItemKey,
  isScalar,
  type KeyElement,
  type PathElement,
  type Scalar,
} from './path.ts'
export { guessResourceName, pluralOf } from './plural.ts'
export { formatPointer, parsePointer } from './pointer.ts'
export { quantityToNumber } from './quantity.ts'
export { isAllReady } from './readiness.ts'
export { type ContextId, type ObjectRef, refKey, type Target, toObjectKey, toRef, toResource } from './ref.ts'
export * from './resource.ts'
export {
  type LabelSelector,
  type LabelSelectorObject,
  type Labels,
  matchesLabels,
  parseLabelSelector,
  printLabelSelector,
  requirementErrors,
  toLabelSelector,
} from './selector.ts'
export * from './stringFormats.ts'
export * from './users.ts'
export { getMinorOrNewest, newestMinor, parseMinorVersion } from './version.ts'
export { escapeHidden, hasHiddenCharacters, hiddenCharPlaceholder, invisibleCharPattern } from './visible.ts'
