import type { CrdChange } from '#shared/apiserver/crd/types.ts'
import { type KubeObject, objectsAt, stringOf, textAt } from '#shared/kube/index.ts'

interface VersionNames {
  readonly all: readonly string[]
  readonly served: readonly string[]
}

/** What a CRD change takes away from the API. */
export interface Removals {
  readonly group: string
  readonly kind: string
  readonly resource: string
  readonly before: VersionNames
  readonly after: VersionNames
  /** The versions that are removed or no longer served. */
  readonly versions: readonly string[]
  readonly fields: readonly CrdChange[]
}

function getVersionNames(crd: KubeObject): VersionNames {
  const versions = objectsAt(crd, 'spec', 'versions')
  return {
    all: versions.map(({ name }) => stringOf(name)),
    served: versions.flatMap(({ name, served }) => (served === true ? stringOf(name) : [])),
  }
}

export function getRemovals(before: KubeObject, after: KubeObject, changes: readonly CrdChange[]): Removals {
  return {
    group: textAt(before, 'spec', 'group'),
    kind: textAt(before, 'spec', 'names', 'kind'),
    resource: textAt(before, 'spec', 'names', 'plural'),
    before: getVersionNames(before),
    after: getVersionNames(after),
    versions: changes.flatMap(({ type, version }) =>
      type === 'versionRemoved' || type === 'versionUnserved' ? version : [],
    ),
    fields: changes.filter(({ type }) => type === 'fieldRemoved'),
  }
}
