import { type ManifestRef, toManifestRef } from '#shared/kube/index.ts'
import type { FilePosition } from '#shared/printing/results.ts'
import type { Omission, OmissionCode, Rendering } from './types.ts'

export interface NotChecked {
  readonly code: OmissionCode | 'missingCrd'
  readonly object: ManifestRef
  readonly reason: string
  readonly position: FilePosition | undefined
  /** It is reported, but does not make the result incomplete. */
  readonly isNote?: boolean
  readonly isElsewhere?: Omission['isElsewhere']
}

export interface Coverage extends Pick<Rendering, 'cluster' | 'skipped' | 'assumptions'> {
  readonly checkedCount: number
  /** With --base, the objects that are the same on both sides. */
  readonly unchangedCount?: number
  readonly notChecked: readonly NotChecked[]
  /** The objects were built from the files. */
  readonly isRendered: boolean
}

export function fromOmission({ code, deployer, message, position, isElsewhere }: Omission): NotChecked {
  const folder = { apiVersion: '', kind: 'Folder', namespace: '', name: deployer.id }
  return {
    code,
    object: deployer.delivery ? toManifestRef(deployer.delivery) : folder,
    reason: message,
    isElsewhere,
    position,
  }
}

export const isBuildError = (code: NotChecked['code']): boolean =>
  code === 'buildFailed' || code === 'refused' || code === 'missingTool'
