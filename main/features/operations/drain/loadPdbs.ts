import { getPdbStatus, type PdbState } from '#shared/apiserver/eviction/pdb.ts'
import { kinds } from '#shared/kinds/index.ts'
import { listInNamespaces } from '../listing.ts'
import type { OperationContext, Target } from '../targets.ts'

/** Loads the PDBs in the Pods' namespaces. */
export async function loadPdbs(ctx: OperationContext, pods: readonly Target[]): Promise<PdbState> {
  const kind = { group: 'policy', kind: 'PodDisruptionBudget' }
  const { items: all, listError } = await listInNamespaces(ctx, kind, pods, {
    gapText: 'Could not list PodDisruptionBudgets. They still apply to evictions.',
  })
  const degraded = all.filter(pdb => {
    const { allowed, healthy, expected } = getPdbStatus(pdb)
    return allowed === 0 && healthy < expected
  })
  const options = { fieldSelector: 'status.phase=Pending', limit: 500 }
  return { all, pendingPods: (await listInNamespaces(ctx, kinds.pod, degraded, options)).items, listError }
}
