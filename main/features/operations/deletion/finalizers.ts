import { nameOf } from '#main/features/writes/plan/place.ts'
import { isAppError } from '#shared/errors/index.ts'
import { at, formatAge, numberAt, ownersAt, readOwnership, textAt } from '#shared/kube/index.ts'
import { type Listing, listIfReadable } from '../listing.ts'
import type { Setup, Target } from '../targets.ts'
import { knownFinalizer, type Runner } from './knownFinalizers.ts'

/** A finalizer, the controller that removes it, and that controller's status. */
export interface HoldingFinalizer {
  readonly name: string
  readonly owner: string
  readonly state: string
  /** Whether the controller appears to be running, or null if unknown. */
  readonly isAlive: boolean | null
  readonly waitsFor: string
  readonly leftBehind: string
}

/** Leaders renew their Lease within 10 s, so an older Lease means that the controller is down. */
const deadLeaseMillis = 60_000

/** Identifies the controllers responsible for finalizers. Caches Lease and workload lookups. */
export class FinalizerOwners {
  readonly #setup: Setup
  readonly #leases = new Map<string, Promise<Liveness>>()
  #workloads: Promise<readonly Target[]> | null = null

  constructor(setup: Setup) {
    this.#setup = setup
  }

  async read(name: string, target: Target): Promise<HoldingFinalizer> {
    const known = knownFinalizer(name)
    if (known !== null) return { name, ...known, ...(await this.#liveness(known.runsIn)) }
    const writers = this.#writersOf(name, target)
    const setBy = writers.length === 0 ? '' : `; field manager: ${writers.join(', ')}`
    return {
      name,
      owner: `an unknown controller${setBy}`,
      waitsFor: 'Gatehouse has no information about this finalizer.',
      leftBehind:
        'Resources that the controller would clean up may be left behind, inside or outside the cluster.',
      ...(await this.#guess([...writers, ...wordsOf(name)])),
    }
  }

  /** Returns the field managers that own the finalizer entry. */
  #writersOf(name: string, { object }: Target): readonly string[] {
    const index = (object.metadata.finalizers ?? []).indexOf(name)
    if (index < 0) return []
    const managers = ownersAt(readOwnership(object), ['metadata', 'finalizers', index])
    return [...new Set(managers.map(({ manager }) => manager))]
  }

  #liveness(runner: Runner): Promise<Liveness> {
    switch (runner.type) {
      case 'server':
        return Promise.resolve({ state: 'responding', isAlive: true })
      case 'lease': {
        const asked = this.#leases.get(runner.name) ?? this.#readLease(runner.name)
        this.#leases.set(runner.name, asked)
        return asked
      }
      case 'workload':
        return this.#guess([runner.name])
    }
  }

  async #readLease(name: string): Promise<Liveness> {
    const { api, signal, clock } = this.#setup
    const leases = api.findKind('coordination.k8s.io', 'Lease')
    try {
      if (leases === null) return untold
      const lease = await api.get({ resource: leases, namespace: 'kube-system', name }, signal)
      const age = clock.now() - Date.parse(textAt(lease, 'spec', 'renewTime'))
      if (Number.isNaN(age)) return untold
      return age < deadLeaseMillis
        ? { state: `running, Lease renewed ${formatAge(age)} ago`, isAlive: true }
        : { state: `probably not running, Lease last renewed ${formatAge(age)} ago`, isAlive: false }
    } catch (error) {
      if (!isAppError(error) || signal.aborted) throw error
      return untold
    }
  }

  /** Guesses the controller from workloads whose name contains a keyword. */
  async #guess(words: readonly string[]): Promise<Liveness> {
    this.#workloads ??= this.#readWorkloads()
    const workloads = await this.#workloads
    const found = workloads.filter(({ ref }) => words.some(word => ref.name.includes(word)))
    if (found.length === 0) return { state: 'controller not found', isAlive: null }
    const isReady = found.some(isRunning)
    const said = found.slice(0, 3).map(one => `${nameOf(one.kind, one.ref)} (${readinessOf(one)})`)
    const more = found.length > 3 ? ` and ${found.length - 3} more` : ''
    return { state: `possible controller: ${said.join(', ')}${more}`, isAlive: isReady }
  }

  async #readWorkloads(): Promise<readonly Target[]> {
    const kinds = ['Deployment', 'StatefulSet', 'DaemonSet']
    const lists: readonly Listing[] = await Promise.all(
      kinds.map(kind => listIfReadable(this.#setup, { group: 'apps', kind }, { most: 2000 })),
    )
    return lists.flatMap(({ found }) => found)
  }
}

type Liveness = Pick<HoldingFinalizer, 'state' | 'isAlive'>
const untold: Liveness = { state: 'controller status unknown', isAlive: null }

const wantedOf = ({ object }: Target): number =>
  numberAt(object, 'status', 'desiredNumberScheduled') ?? numberAt(object, 'spec', 'replicas') ?? 1
const readyOf = ({ object }: Target): number =>
  numberAt(object, 'status', 'numberReady') ?? numberAt(object, 'status', 'readyReplicas') ?? 0

const isRunning = (target: Target): boolean => readyOf(target) > 0
const readinessOf = (target: Target): string =>
  at(target.object, 'status') === undefined
    ? 'state unknown'
    : `${readyOf(target)} of ${wantedOf(target)} ready`

/** Name segments too generic to identify a controller. */
const common = new Set([
  'com',
  'dev',
  'finalizer',
  'finalizers',
  'k8s',
  'kubernetes',
  'net',
  'org',
  'sigs',
  'controller',
])

/** Extracts keywords that may appear in the controller's name, such as `example` from `foo.example.com/x`. */
export function wordsOf(finalizer: string): readonly string[] {
  return finalizer.split(/[./]/).filter(word => word.length >= 4 && !common.has(word.toLowerCase()))
}
