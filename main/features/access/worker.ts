import { serveJobs } from '#main/platform/workers/serveJobs.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { type AccountUses, escalationPaths } from '#shared/rbac/escalation.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { accessEffects } from './changes.ts'

export type EscalationJob = { objects: readonly KubeObject[]; uses: AccountUses; minor: number | null }

serveJobs<EscalationJob | Parameters<typeof accessEffects>>(job =>
  'uses' in job ? escalationPaths(new AccessModel(job.objects), job.uses, job.minor) : accessEffects(...job),
)
