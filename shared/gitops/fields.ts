/** Infers from the live object which fields its source declares. The source itself is never read. */

import type { FieldSet } from '#shared/apiserver/apply/fieldSet.ts'
import { lastAppliedPath, parseLastApplied } from '#shared/apiserver/apply/kubectl.ts'
import { unionFields } from '#shared/apiserver/apply/owners.ts'
import { diffFields } from '#shared/apiserver/apply/walk.ts'
import { type MergeSchema, valueAt } from '#shared/diff/index.ts'
import { type ManagedBy, toolFieldManagers } from '#shared/kinds/index.ts'
import { type FieldPath, formatPath, type KubeObject } from '#shared/kube/index.ts'

export interface FieldOrigin {
  /** Null if unknown, such as after another client has taken over the field. */
  readonly isDeclared: boolean | null
  /** The live value comes from another client. */
  readonly isEdited: boolean
}

/** These annotations ask a controller to act, or are written by one. */
const bookkeepingPattern = /^(reconcile\.fluxcd\.io\/|argocd\.argoproj\.io\/refresh$|deprecated\.daemonset\.)/

function childrenAt(set: FieldSet, path: FieldPath): FieldSet | undefined {
  return path.reduce<FieldSet | undefined>((inner, element) => inner?.child(element)?.children, set)
}

/** The changed leaf fields that a manifest could declare. */
export function listChangedFields(
  before: KubeObject,
  after: KubeObject,
  schema: MergeSchema,
): readonly FieldPath[] {
  const { added, modified, removed } = diffFields(toContent(before), toContent(after), schema)
  const changed = modified.union(removed).union(added)
  return changed.paths().filter(path => childrenAt(changed, path)?.isEmpty)
}

export function toContent({
  apiVersion: _apiVersion,
  status: _status,
  metadata,
  ...content
}: KubeObject): object {
  const annotations = Object.entries(metadata.annotations ?? {}).filter(
    ([key]) => key !== lastAppliedPath[2] && !bookkeepingPattern.test(key),
  )
  return {
    ...content,
    ...(content.kind === 'Application' && { operation: undefined }),
    metadata: { labels: metadata.labels ?? {}, annotations: Object.fromEntries(annotations) },
  }
}

export function createOriginLookup(
  object: KubeObject,
  kind: ManagedBy['kind'],
): (path: FieldPath) => FieldOrigin {
  const { own = [], others = [] } = Object.groupBy(object.metadata.managedFields ?? [], ({ manager = '' }) =>
    toolFieldManagers[kind].includes(manager) ? 'own' : 'others',
  )
  const applies = own.filter(({ operation }) => operation === 'Apply')
  const [ownFields, otherFields] = [unionFields(applies.length > 0 ? applies : own), unionFields(others)]
  // A client-side apply also owns the defaults, so its annotation is more exact.
  const manifest = kind === 'Application' && applies.length === 0 ? parseLastApplied(object) : null
  return path => {
    const value = valueAt(object, path)
    const isOwned = childrenAt(ownFields, path) !== undefined
    // Scaling to zero leaves the field without any manager.
    const hasOtherWriter =
      childrenAt(otherFields, path) !== undefined || (value === 0 && formatPath(path) === 'spec.replicas')
    const isEdited = own.length > 0 && !isOwned && hasOtherWriter
    if (manifest !== null) {
      const paths = path[0] === 'data' ? [path, path.with(0, 'stringData')] : [path]
      const isDeclared = paths.some(item => valueAt(manifest, item) !== undefined)
      return { isDeclared, isEdited: isEdited || (isDeclared && value === undefined) }
    }
    if (isOwned || (path[0] === 'data' && ownFields.has(path.with(0, 'stringData')))) {
      // Without a schema, a list is compared as a whole, although its items have their own managers.
      const isWholeList = Array.isArray(value) && childrenAt(ownFields, path)?.isEmpty === false
      return { isDeclared: isWholeList ? null : true, isEdited }
    }
    return { isDeclared: isEdited || (own.length === 0 && value !== undefined) ? null : false, isEdited }
  }
}
