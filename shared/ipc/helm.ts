import type { DiffRow } from '#shared/diff/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { Failure, Health, LinkedObject } from '#shared/kinds/index.ts'
import { maxNameLengths, type ObjectRef } from '#shared/kube/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, objectRef, z } from './schemas.ts'

/** Revision fields that require decoding the release. */
export interface HelmDetails {
  /** Name and version, as `helm history` prints them. */
  readonly chart: string
  readonly appVersion: string
  readonly description: string
  /** Milliseconds since the epoch, or 0. */
  readonly updatedAt: number
  /** The APIs that the manifest uses, such as `apps/v1 Deployment`. */
  readonly apis: readonly string[]
}

export interface HelmRevision extends HelmDetails {
  readonly namespace: string
  readonly name: string
  readonly revision: number
  /** For example `deployed`, `failed` or `pending-upgrade`. */
  readonly status: string
  /** The Secret or ConfigMap that stores the revision. */
  readonly storage: ObjectRef
  /** False while the details are loading. */
  readonly isLoaded: boolean
  /** Why the details could not be read. */
  readonly error: AppErrorBody | null
  /** The problem to report for a failed or stuck release. */
  readonly failure: Failure | null
  /** Why `helm upgrade` would fail from this revision and how to fix it. Empty if not blocked. */
  readonly upgradeBlocker: string
}

export interface HelmRevisions {
  readonly isLoading: boolean
  readonly revisions: readonly HelmRevision[]
  /** Why revisions may be missing from the result. */
  readonly gap: AppErrorBody | null
  /** Namespaces whose revisions are complete despite `gap`. */
  readonly readIn?: readonly string[]
  readonly isStale: boolean
}

/** Each field matches the output of the corresponding `helm get` command, except for hidden values. */
export interface HelmContent {
  readonly values: string
  /** `helm get values --all` */
  readonly computedValues: string
  readonly manifest: string
  readonly hooks: string
  /** Null unless `reveal` is set. */
  readonly notes: string | null
}

export interface HelmChange {
  /** For example `Deployment web`, or `User-supplied values`. */
  readonly title: string
  /** `kept`: removed from the manifest, but retained by `helm.sh/resource-policy: keep`. */
  readonly change: 'added' | 'removed' | 'kept' | 'changed'
  readonly rows: readonly DiffRow[]
}

export interface HelmDiff {
  readonly changes: readonly HelmChange[]
  readonly unchangedCount: number
  /** The number of manifest documents that could not be parsed, and so were not compared. */
  readonly invalidDocumentCount: number
}

export type HelmDrift =
  | { readonly state: 'loading' | 'inSync' | 'missing' }
  | { readonly state: 'drifted'; readonly rows: readonly DiffRow[] }
  | { readonly state: 'unknown'; readonly reason: string }

export interface HelmResource extends LinkedObject {
  /** Null unless the live object was read. */
  readonly health: Health | null
  readonly drift: HelmDrift
}

export interface HelmResources {
  readonly isLoading: boolean
  readonly error: AppErrorBody | null
  readonly resources: readonly HelmResource[]
  readonly invalidDocumentCount: number
}

const namespace = z.string().min(1).max(maxNameLengths.namespace)
const name = z.string().min(1).max(maxNameLengths.name)
const storage = objectRef
/** Unless `reveal` is true, results contain no values, notes or Secret data. */
const reveal = z.boolean()

export const helm = {
  /** The YAML of a CRD in the chart's `crds/` folder. */
  'helm.crd': method<string>()(z.strictObject({ context: contextId, storage, name: z.string().max(253) })),
  /** The latest revision of each release. */
  'helm.releases': stateStream<HelmRevisions>()(z.strictObject({ context: contextId }), noParams),
  /** All revisions of a release, newest first. */
  'helm.history': stateStream<HelmRevisions>()(
    z.strictObject({ context: contextId, namespace, name }),
    noParams,
  ),
  'helm.content': method<HelmContent>()(z.strictObject({ context: contextId, storage, reveal })),
  /** If `before` is null, everything in `after` counts as added. */
  'helm.diff': method<HelmDiff>()(
    z.strictObject({ context: contextId, before: storage.nullable(), after: storage, reveal }),
  ),
  /** The objects in a revision's manifest, with their live health and drift. */
  'helm.resources': stateStream<HelmResources>()(
    z.strictObject({ context: contextId, storage, reveal }),
    noParams,
  ),
}
