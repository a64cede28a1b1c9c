import type { Socket } from 'node:net'
import type { ApiClient } from '#main/cluster/api/index.ts'
import { openPort } from '#main/cluster/channels/portforward.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import { type Clock, pause, type Unsubscribe } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { Forward, ForwardedPort } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type CandidatePod, selectPod } from './candidates.ts'
import { Connections } from './connections.ts'
import { type Listener, listen } from './listen.ts'
import { getForwardPhase, podTerminatedError, podTimeoutError } from './phase.ts'
import type { ForwardTarget } from './target.ts'
import { TargetPods } from './targetPods.ts'

export interface ForwardOptions {
  readonly id: string
  readonly api: ApiClient
  readonly target: ForwardTarget
  readonly address: string
  /** A `local` of 0 picks any free port. `remote` is a fallback until a Pod is selected. */
  readonly ports: readonly ForwardedPort[]
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly onChange: () => void
  readonly onInternalError: (error: unknown) => void
  /** Describes the port forward that uses a local port, or returns null. */
  readonly describeForwardOnPort: (port: number) => string | null
}

/** How long a connection waits for a ready Pod, initially and after a failed attempt. */
const podTimeoutMs = 30_000
const retryPodTimeoutMs = 3000

/** An active port forward, with its listeners, target Pods and connections. */
export class RunningForward {
  readonly #options: ForwardOptions
  readonly #pods: TargetPods
  readonly #connections: Connections
  readonly #unsubscribe: Unsubscribe
  readonly #startedAt: number
  #listeners: readonly Listener[] = []
  #pod: CandidatePod | null = null
  /** UID of the last selected Pod, kept even while no Pod is ready. */
  #lastPodUid = ''
  #podChanges = -1 // Selecting the first Pod is not a change.
  #isClosed = false

  constructor(options: ForwardOptions) {
    const { api, watches, target, clock, onChange, onInternalError } = options
    this.#options = options
    this.#startedAt = clock.now()
    this.#pods = new TargetPods(api, watches, target)
    this.#connections = new Connections({
      clock,
      onChange,
      onInternalError,
      waitForPod: (excludedUids, signal) => this.#waitForPod(excludedUids, signal),
      open: (pod, port, signal) =>
        openPort(api.session, { namespace: pod.namespace, pod: pod.name, port }, signal),
    })
    this.#unsubscribe = this.#pods.subscribe(() => this.#handlePodsChanged())
  }

  /**
   * Listens on all local ports, and closes them all if any fails.
   * @throws AppError
   */
  async listen(): Promise<void> {
    const { address, ports, describeForwardOnPort } = this.#options
    const listeners: Listener[] = []
    try {
      for (const { requested, local } of ports) {
        const onConnection = (socket: Socket): void => void this.#connections.accept(socket, requested)
        const onAcceptError = (error: Error): void => this.#connections.recordAcceptError(error)
        listeners.push(
          await listen({ address, port: local, describeForwardOnPort, onConnection, onAcceptError }),
        )
      }
    } catch (error) {
      for (const listener of listeners) listener.close()
      throw error
    }
    this.#listeners = listeners
    if (this.#isClosed) this.#closeListeners()
    this.#handlePodsChanged()
  }

  state(): Forward {
    const { id, api, target, address } = this.#options
    const { watchStatus, candidates } = this.#pods
    const { phase, reason } = getForwardPhase(watchStatus, this.#pod, candidates, target)
    return {
      id,
      context: api.context,
      ref: target.ref,
      kind: target.kind,
      address,
      ports: this.#resolvePorts(),
      phase,
      ...(reason === undefined ? {} : { reason }),
      pod: this.#pod?.name ?? '',
      podChanges: Math.max(this.#podChanges, 0),
      ...this.#connections.stats,
      startedAt: this.#startedAt,
    }
  }

  get target(): ForwardTarget {
    return this.#options.target
  }

  get context(): ContextId {
    return this.#options.api.context
  }

  get isReadOnly(): boolean {
    return this.#options.api.session.isReadOnly
  }

  listensOn(port: number): boolean {
    return this.#listeners.some(listener => listener.port === port)
  }

  close(): void {
    this.#isClosed = true
    this.#unsubscribe()
    this.#closeListeners()
    this.#connections.close()
    this.#pods.close()
  }

  #closeListeners(): void {
    for (const listener of this.#listeners) listener.close()
  }

  #resolvePorts(): readonly ForwardedPort[] {
    return this.#options.ports.map(({ requested, local, remote, scheme }, index) => ({
      requested,
      scheme,
      remote: this.#pod?.resolvePort(requested) ?? remote,
      local: this.#listeners[index]?.port ?? local,
    }))
  }

  /** Reselects the Pod and closes connections to terminated Pods. */
  #handlePodsChanged(): void {
    const { candidates } = this.#pods
    const previous = this.#pod
    this.#pod = selectPod(candidates, previous?.uid ?? '')
    if (this.#pod !== null && this.#pod.uid !== previous?.uid && this.#pod.uid !== this.#lastPodUid) {
      this.#lastPodUid = this.#pod.uid
      this.#podChanges += 1
    }
    if (this.#pods.watchStatus.state === 'synced') this.#closeDeadConnections(candidates)
    this.#options.onChange()
  }

  #closeDeadConnections(candidates: readonly CandidatePod[]): void {
    const liveUids = new Set(candidates.filter(({ isTerminated }) => !isTerminated).map(({ uid }) => uid))
    for (const uid of this.#connections.podUids)
      if (!liveUids.has(uid)) this.#connections.closeForPod(uid, podTerminatedError(this.#options.target))
  }

  async #waitForPod(excludedUids: ReadonlySet<string>, signal: AbortSignal): Promise<CandidatePod> {
    const { clock, target } = this.#options
    const timeoutMs = excludedUids.size === 0 ? podTimeoutMs : retryPodTimeoutMs
    const deadline = clock.elapsed() + timeoutMs
    for (;;) {
      signal.throwIfAborted()
      const pod = selectPod(this.#pods.candidates, this.#pod?.uid ?? '', excludedUids)
      if (pod !== null) return pod
      const { watchStatus } = this.#pods
      if (watchStatus.state === 'failed') throw new AppError(watchStatus.reason)
      const remainingMs = deadline - clock.elapsed()
      if (remainingMs <= 0) throw new AppError(podTimeoutError(target, this.#pods.candidates, timeoutMs))
      await pause(clock, remainingMs, signal, wake => this.#pods.subscribe(wake))
    }
  }
}
