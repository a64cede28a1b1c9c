import type { CrdChange, FieldEffect } from '#shared/apiserver/crd/types.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { maxNameLengths } from '#shared/kube/index.ts'
import { stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

/** An object that needs attention before an upgrade. */
export interface UpgradeIssue {
  /** A stable identifier, such as `helm-removed-api`. */
  readonly code: string
  readonly object: LinkedObject
  readonly reason: string
  /** False for a warning. */
  readonly isBreaking: boolean
}

export interface UpgradeVerdict {
  readonly isDone: boolean
  /** For example `Breaks 14 of 230 objects`. */
  readonly headline: string
  /** `bad` if anything breaks, otherwise `unknown` if the check is unfinished or incomplete. */
  readonly tone: 'bad' | 'unknown' | 'warning' | 'good'
  /** What could not be checked. */
  readonly incomplete: readonly string[]
}

export interface ReportedChange extends CrdChange {
  readonly crd: string
  /** The lines of the schema that differ, as YAML. */
  readonly before: string
  readonly after: string
}

export interface AffectedObject {
  readonly object: LinkedObject
  readonly effects: readonly FieldEffect[]
}

export interface CrdFindings {
  /** Existing objects evaluated so far. `total` grows as each CRD's objects are listed. */
  readonly checked: number
  readonly total: number
  /** The CRDs that the cluster does not have yet. */
  readonly newCrds: readonly string[]
  readonly changes: readonly ReportedChange[]
  readonly objects: readonly AffectedObject[]
  readonly dependents: readonly UpgradeIssue[]
  /** `message` is the API server's. `advice` can be empty. */
  readonly rejections: readonly Readonly<Record<'crd' | 'message' | 'advice', string>>[]
}

/** The lists are empty until `isDone`. */
export interface CrdReport extends UpgradeVerdict, CrdFindings {}

export interface KubernetesReport extends UpgradeVerdict {
  /** Minor versions. `from` is null if the cluster's version is unknown. */
  readonly from: number | null
  readonly to: number
  readonly issues: readonly UpgradeIssue[]
}

/** Empty for the whole cluster. */
const namespace = z.string().max(maxNameLengths.namespace)
const crdInput = z.union([
  z.strictObject({ path: z.string().min(1) }),
  z.strictObject({ files: z.array(z.strictObject({ file: z.string(), text: z.string() })) }),
])

/** Each stream runs its check once. Open it again for a new result. */
export const upgrade = {
  /** What the CRDs in a manifest would do to the cluster. Other documents are ignored. */
  'upgrade.crds': stateStream<CrdReport>()(
    z.strictObject({ context: contextId, namespace, input: crdInput }),
    noParams,
  ),
  /** `to` is a version such as `1.37`. */
  'upgrade.kubernetes': stateStream<KubernetesReport>()(
    z.strictObject({ context: contextId, namespace, to: z.string().max(100) }),
    noParams,
  ),
}
