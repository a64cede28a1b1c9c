import type { CrdVersions, Health, ManagedBy } from '#shared/kinds/index.ts'
import type { ObjectRef, Resource, SourceLoadState } from '#shared/kube/index.ts'
import type { ExtraFindings } from '#shared/policy/findings/view.ts'
import { stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

export interface ApiEntry {
  readonly type: 'CRD' | 'APIService'
  readonly ref: ObjectRef
  readonly versions: CrdVersions
  /** The resource for listing a CRD's objects. Null if no version is served. */
  readonly resource: Resource | null
  /** Whether the API server calls a conversion webhook or an aggregated API server. */
  readonly hasBackend: boolean
  readonly health: Health
  readonly owner: ManagedBy | null
  /** The namespace of `owner`, if that is a Helm release. */
  readonly releaseNamespace: string
}

export interface ApiList {
  readonly sources: readonly SourceLoadState[]
  readonly entries: readonly ApiEntry[]
}

export interface CrdUsage {
  readonly name: string
  /** Null if unknown. */
  readonly count: number | null
  /** Why the objects were not all read, or ''. */
  readonly gap: string
  /** Versions in managedFields that are not served. */
  readonly staleVersions: readonly string[]
}

/** A CRD in the `crds/` folder of a deployed Helm release. */
export interface ChartCrd {
  readonly name: string
  readonly release: string
  readonly storage: ObjectRef
  /** How the installed CRD compares. `different` means that the order is unknown. */
  readonly installed: 'same' | 'older' | 'newer' | 'different'
  /** What applying the chart's CRD would change. */
  readonly changes: string
}

export interface ChartCrds extends Omit<ExtraFindings, 'findings'> {
  readonly chartCrds: readonly ChartCrd[]
}

export interface CrdScan extends ExtraFindings, ChartCrds {
  readonly usage: readonly CrdUsage[]
}

export const apis = {
  'apis.list': stateStream<ApiList>()(z.strictObject({ context: contextId }), noParams),
  /**
   * Reads custom resources and Helm releases, which costs too much for the background findings. Objects are
   * read again when their CRD or `refreshCount` changes.
   */
  'apis.scan': stateStream<CrdScan>()(
    z.strictObject({ context: contextId, withCounts: z.boolean(), refreshCount: z.number().optional() }),
    noParams,
  ),
}
