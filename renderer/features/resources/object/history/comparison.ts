import {
  compare,
  type DefaultRule,
  type DiffRow,
  diffLines,
  getDefaultRules,
  listChanges,
  type MergeSchema,
  withoutServerFields,
} from '#shared/diff/index.ts'
import type { Revision } from '#shared/ipc/index.ts'
import { at, isMapping, type KubeObject, withoutManagedFields } from '#shared/kube/index.ts'

export interface ComparisonOptions {
  /** Ignores the status and other fields set by the server or controllers. */
  readonly withoutServerFields: boolean
  /** Ignores default values that only one side has. */
  readonly withoutDefaults: boolean
  readonly schema: MergeSchema
}

export interface Comparison {
  readonly rows: readonly DiffRow[]
  readonly changeCount: number
}

/** Diffs two revisions. If either is only a Pod template, only the templates are compared. */
export function compareRevisions(
  before: { readonly revision: Revision; readonly object: KubeObject },
  after: { readonly revision: Revision; readonly object: KubeObject },
  options: ComparisonOptions,
): Comparison {
  const isTemplate = before.revision.part === 'template' || after.revision.part === 'template'
  const [earlier, later] = [before.object, after.object].map(object => {
    if (isTemplate) return extractTemplate(object)
    if (options.withoutServerFields) return withoutServerFields(object)
    return withoutManagedFields(object)
  })
  const defaults: { defaults?: readonly DefaultRule[] } = options.withoutDefaults
    ? { defaults: getDefaultRules(after.object.kind) }
    : {}
  const diff = compare(earlier, later, { schema: options.schema, ...defaults })
  return { rows: diffLines(diff), changeCount: listChanges(diff).length }
}

/** Extracts `spec.template`, without its `creationTimestamp`. */
function extractTemplate(object: KubeObject): unknown {
  const template = at(object, 'spec', 'template')
  const metadata = isMapping(template) && isMapping(template.metadata) ? template.metadata : null
  if (!isMapping(template) || metadata === null) return { spec: { template } }
  const { creationTimestamp: _creationTimestamp, ...rest } = metadata
  return { spec: { template: { ...template, metadata: rest } } }
}
