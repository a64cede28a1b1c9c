import type { ResourceInfo } from '#shared/kube/index.ts'

/** What discovery says, and which groups it could not tell about. */
export interface Served {
  readonly resources: readonly ResourceInfo[]
  /** Groups whose discovery failed: nothing can be said of their kinds. */
  readonly failedGroups: ReadonlySet<string>
  /** True for a dump, which may lack the definitions of kinds that the cluster has. */
  readonly isPartial?: boolean
  /** True for a snapshot that is assumed to be the whole cluster. */
  readonly isComplete?: boolean
}

// Groups of Kubernetes itself have no dot, or end in `.k8s.io` and are not those of SIG projects
// installed as custom resources; of the latter only the well-known ones matter here.
export function isCustomGroup(group: string): boolean {
  if (!group.includes('.')) return false
  return !/^(admissionregistration|apiextensions|apiregistration|apps|authentication|authorization|autoscaling|batch|certificates|coordination|discovery|events|flowcontrol\.apiserver|internal\.apiserver|networking|node|policy|rbac\.authorization|resource|scheduling|storage|storagemigration)\.k8s\.io$/.test(
    group,
  )
}
