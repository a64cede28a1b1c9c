import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { findEscalationPaths, type ServiceAccountUsages } from '#shared/rbac/escalation.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { computeAccessEffects } from './changes.ts'

export type EscalationJob = {
  objects: readonly KubeObject[]
  usages: ServiceAccountUsages // The Pods and token Secrets that use ServiceAccounts.
  minorVersion: number | null
}

serveJobs<EscalationJob | Parameters<typeof computeAccessEffects>>(job =>
  'usages' in job
    ? findEscalationPaths(new AccessModel(job.objects), job.usages, job.minorVersion)
    : computeAccessEffects(...job),
)
