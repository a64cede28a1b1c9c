import type { CrdChange } from '#shared/apiserver/crd/types.ts'
import { type CrdVersions, getCrdVersions } from '#shared/kinds/index.ts'
import { at, type KubeObject, objectsAt, textAt } from '#shared/kube/index.ts'

/** What a CRD change takes away from the API. */
export interface Removals {
  readonly group: string
  readonly kind: string
  readonly resource: string
  /** Whether the current CRD has changed since its creation, so that another version may have been preferred. */
  readonly wasEdited: boolean
  readonly before: CrdVersions
  readonly after: CrdVersions
  /** The versions that are removed or no longer served. */
  readonly versions: readonly string[]
  readonly fields: readonly CrdChange[]
  readonly retypedFields: readonly CrdChange[]
  /** The subresources that no served version has anymore. */
  readonly subresources: readonly string[]
}

function hasSubresource(crd: KubeObject, name: string): boolean {
  return objectsAt(crd, 'spec', 'versions').some(entry => entry.served && at(entry, 'subresources', name))
}

export function getRemovals(before: KubeObject, after: KubeObject, changes: readonly CrdChange[]): Removals {
  return {
    group: textAt(before, 'spec', 'group'),
    kind: textAt(before, 'spec', 'names', 'kind'),
    resource: textAt(before, 'spec', 'names', 'plural'),
    wasEdited: before.metadata.generation !== 1,
    before: getCrdVersions(before),
    after: getCrdVersions(after),
    versions: changes.flatMap(({ type, version }) =>
      type === 'versionRemoved' || type === 'versionUnserved' ? version : [],
    ),
    fields: changes.filter(({ type }) => type === 'fieldRemoved'),
    retypedFields: changes.filter(({ type }) => type === 'typeChanged'),
    subresources: ['status', 'scale'].filter(
      name => hasSubresource(before, name) && !hasSubresource(after, name),
    ),
  }
}
