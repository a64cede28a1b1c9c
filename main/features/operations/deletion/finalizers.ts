import { byId, type GraphResource, internKind, refOf } from '#main/cluster/model/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import { extractKeywords, longRunningWorkloads } from '#shared/kinds/index.ts'
import { formatAge, ownersAt, readOwnership, textAt } from '#shared/kube/index.ts'
import { askModel } from '../consumers.ts'
import type { OperationContext, Target } from '../targets.ts'
import { type ControllerHealthCheck, findKnownFinalizer, type KnownFinalizer } from './knownFinalizers.ts'

/** A finalizer, the controller that removes it, and that controller's status. */
export interface FinalizerStatus extends Omit<KnownFinalizer, 'healthCheck'> {
  readonly name: string
  readonly state: string
  /** Whether the controller appears to be running, or null if unknown. */
  readonly isOwnerRunning: boolean | null
}

/** Leaders renew their Lease within 10 s, so an older Lease means that the controller is down. */
const staleLeaseMs = 60_000

/** Identifies the controllers responsible for finalizers. Caches Lease and workload lookups. */
export class FinalizerInspector {
  readonly #ctx: OperationContext
  readonly #leases = new Map<string, Promise<Liveness>>()
  #workloads: Promise<readonly GraphResource[]> | null = null

  constructor(ctx: OperationContext) {
    this.#ctx = ctx
  }

  async getStatus(name: string, target: Target): Promise<FinalizerStatus> {
    const known = findKnownFinalizer(name)
    if (known !== null) return { name, ...known, ...(await this.#checkLiveness(known.healthCheck)) }
    const fieldManagers = this.#getFieldManagers(name, target)
    const managerNote = fieldManagers.length === 0 ? '' : `; field manager: ${fieldManagers.join(', ')}`
    return {
      name,
      controller: `an unknown controller${managerNote}`,
      waitsFor: 'Gatehouse has no information about this finalizer.',
      removalRisk:
        'Resources that the controller would clean up may be left behind, inside or outside the cluster.',
      ...(await this.#guessController([...fieldManagers, ...extractKeywords(name)])),
    }
  }

  /** Returns the field managers that own the finalizer entry. */
  #getFieldManagers(name: string, { object }: Target): readonly string[] {
    const index = (object.metadata.finalizers ?? []).indexOf(name)
    if (index < 0) return []
    const managers = ownersAt(readOwnership(object), ['metadata', 'finalizers', index])
    return [...new Set(managers.map(({ manager }) => manager))]
  }

  #checkLiveness(source: ControllerHealthCheck): Promise<Liveness> {
    switch (source.type) {
      case 'server':
        return Promise.resolve({ state: 'responding', isOwnerRunning: true })
      case 'lease': {
        return getOrCreate(this.#leases, source.name, () => this.#readLease(source.name))
      }
      case 'workload':
        return this.#guessController([source.name])
    }
  }

  async #readLease(name: string): Promise<Liveness> {
    const { api, signal, clock } = this.#ctx
    const leaseInfo = api.findKind('coordination.k8s.io', 'Lease')
    try {
      if (leaseInfo === null) return unknownLiveness
      const lease = await api.get({ resource: leaseInfo, namespace: 'kube-system', name }, signal)
      const ageMs = clock.now() - Date.parse(textAt(lease, 'spec', 'renewTime'))
      if (Number.isNaN(ageMs)) return unknownLiveness
      return ageMs < staleLeaseMs
        ? { state: `running, Lease renewed ${formatAge(ageMs)} ago`, isOwnerRunning: true }
        : { state: `probably not running, Lease last renewed ${formatAge(ageMs)} ago`, isOwnerRunning: false }
    } catch (error) {
      if (!isAppError(error) || signal.aborted) throw error
      return unknownLiveness
    }
  }

  /** Guesses the controller from workloads whose name contains a keyword. */
  async #guessController(keywords: readonly string[]): Promise<Liveness> {
    this.#workloads ??= this.#readWorkloads()
    const workloads = await this.#workloads
    const matches = workloads.filter(({ name }) => keywords.some(keyword => name.includes(keyword)))
    if (matches.length === 0) return { state: 'controller not found', isOwnerRunning: null }
    const isUnknown = matches.some(({ health }) => health.ready === '')
    const isReady = matches.some(hasReadyReplicas) || (isUnknown ? null : false)
    const descriptions = matches
      .slice(0, 3)
      .map(
        workload => `${formatObjectName(workload.kind.kind, refOf(workload))} (${formatReadiness(workload)})`,
      )
    const suffix = matches.length > 3 ? ` and ${matches.length - 3} more` : ''
    return { state: `possible controller: ${descriptions.join(', ')}${suffix}`, isOwnerRunning: isReady }
  }

  #readWorkloads(): Promise<readonly GraphResource[]> {
    return askModel(this.#ctx, 'Could not look for the controllers of the finalizers.', model =>
      longRunningWorkloads.flatMap(kind => model.list(internKind(kind), '').resources.toSorted(byId)),
    )
  }
}

type Liveness = Pick<FinalizerStatus, 'state' | 'isOwnerRunning'>
const unknownLiveness: Liveness = { state: 'controller status unknown', isOwnerRunning: null }

const hasReadyReplicas = ({ health }: GraphResource): boolean => Number.parseInt(health.ready, 10) > 0
const formatReadiness = ({ health }: GraphResource): string =>
  health.ready === '' ? 'state unknown' : `${health.ready.replace('/', ' of ')} ready`
