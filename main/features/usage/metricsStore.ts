import { at, listAt, textAt } from '#shared/kube/index.ts'
import {
  addCpuMemory,
  type CpuMemory,
  parseMillicores,
  parseWholeUnits,
  unsetCpuMemory,
} from './quantities.ts'
import { Series, type Timeline } from './series.ts'

interface ContainerHistory {
  readonly series: Series
  latest: CpuMemory
  tick: number
}

/** The usage history of one Pod or node. */
export class MetricsHistory {
  readonly containers = new Map<string, ContainerHistory>()
  /** The sequence number of the last poll that included this object. */
  tick = -1

  /** @param usages keyed by container name, or by an empty string for a node */
  record(tick: number, usages: Iterable<readonly [string, unknown]>): void {
    this.tick = tick
    for (const [name, usage] of usages) {
      const cpu = parseMillicores(at(usage, 'cpu'))
      const memory = parseWholeUnits(at(usage, 'memory'))
      if (cpu === null || memory === null) continue
      const container = this.containers.get(name) ?? { series: new Series(), latest: unsetCpuMemory, tick }
      this.containers.set(name, container)
      container.series.write(tick, cpu, memory)
      container.latest = { cpu, memory }
      container.tick = tick
    }
  }

  /** The total of all containers in the last poll. */
  get latest(): CpuMemory {
    let sum = unsetCpuMemory
    for (const { tick, latest } of this.containers.values())
      if (tick === this.tick) sum = addCpuMemory(sum, latest)
    return sum
  }

  latestOf(name: string): CpuMemory {
    const container = this.containers.get(name)
    return container === undefined || container.tick !== this.tick ? unsetCpuMemory : container.latest
  }

  at(tick: number): CpuMemory {
    let sum: CpuMemory = unsetCpuMemory
    for (const { series } of this.containers.values()) {
      const cpu = series.cpuAt(tick)
      if (cpu === null) continue
      sum = { cpu: (sum.cpu ?? 0) + cpu, memory: (sum.memory ?? 0) + (series.memoryAt(tick) ?? 0) }
    }
    return sum
  }
}

/** Keep objects that are missing from a poll, so that one failed scrape does not reset their history. */
const retentionMs = 150_000

/** Histories keyed by `namespace/name` for Pods, or `/name` for nodes. */
export class MetricsStore {
  readonly histories = new Map<string, MetricsHistory>()
  readonly #timeline: Timeline

  constructor(timeline: Timeline) {
    this.#timeline = timeline
  }

  record(tick: number, item: unknown): void {
    const key = `${textAt(item, 'metadata', 'namespace')}/${textAt(item, 'metadata', 'name')}`
    const history = this.histories.get(key) ?? new MetricsHistory()
    this.histories.set(key, history)
    const usage = at(item, 'usage')
    const toEntry = (container: unknown) => [textAt(container, 'name'), at(container, 'usage')] as const
    history.record(tick, usage === undefined ? listAt(item, 'containers').map(toEntry) : [['', usage]])
  }

  /** Removes expired histories in a namespace. An empty string means all namespaces. */
  prune(namespace: string): void {
    const cutoff = this.#timeline.timeOf(this.#timeline.lastTick) - retentionMs
    for (const [key, { tick }] of this.histories) {
      if (this.#timeline.timeOf(tick) < cutoff && (namespace === '' || key.startsWith(`${namespace}/`)))
        this.histories.delete(key)
    }
  }
}
