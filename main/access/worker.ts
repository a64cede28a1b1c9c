import type { KubeObject } from '../../shared/kube/index.ts'
import { AccessModel, type AccountUses, escalationPaths } from '../../shared/rbac/index.ts'
import { serveJobs } from '../workers/index.ts'
import { accessEffects } from './changes.ts'

export type EscalationJob = { objects: readonly KubeObject[]; uses: AccountUses; minor: number | null }

serveJobs<EscalationJob | Parameters<typeof accessEffects>>(job =>
  'uses' in job ? escalationPaths(new AccessModel(job.objects), job.uses, job.minor) : accessEffects(...job),
)
