import type { ResourceInfo } from '#shared/kube/index.ts'

/** The result of API discovery. */
export interface ServedResources {
  readonly resources: readonly ResourceInfo[]
  /** Groups whose discovery failed, so their kinds are unknown. */
  readonly failedGroups: ReadonlySet<string>
  /** A snapshot may be missing some of the cluster's CRDs. */
  readonly mayLackCrds?: boolean
  /** Treats the loaded objects as the whole cluster. */
  readonly assumeComplete?: boolean
}

// Built-in groups have no dot or are listed here. The `.k8s.io` suffix is not enough, because SIG projects
// use it for CRDs.
export function isCustomGroup(group: string): boolean {
  if (!group.includes('.')) return false
  return !/^(admissionregistration|apiextensions|apiregistration|authentication|authorization|certificates|coordination|discovery|events|flowcontrol\.apiserver|imagepolicy|internal\.apiserver|networking|node|rbac\.authorization|resource|scheduling|storage|storagemigration)\.k8s\.io$/.test(
    group,
  )
}
