import type { KubeObject } from '#shared/kube/index.ts'
import { type ManagerOptions, withDefaultManagers } from './managedFields.ts'
import { makeObject, stableSuffix } from './objects.ts'

export const nodeNames = ['mill-a1', 'mill-a2', 'mill-b1'] as const
export const domain = 'lanternfish.example'
export const registry = `registry.${domain}`

/** Collects the sample cluster's objects, and allocates Pod IPs and nodes. */
export class SampleBuilder {
  /** Epoch milliseconds, rounded down to a whole second. */
  readonly now: number
  readonly #objects: KubeObject[] = []
  readonly #lastOctetByNode = new Map<string, number>()
  #nextNode = 0

  constructor(now: number) {
    this.now = Math.floor(now / 1000) * 1000
  }

  add(...objects: readonly KubeObject[]): void {
    this.#objects.push(...objects)
  }

  /** Adds an object with typical managedFields. */
  apply(object: KubeObject, managers?: ManagerOptions): void {
    this.add(withDefaultManagers(object, managers))
  }

  /** Adds a new object that Argo CD manages. */
  create(...args: Parameters<typeof makeObject>): void {
    this.apply(makeObject(...args))
  }

  /** Replaces the matching objects, and returns the new ones. */
  update(
    matches: (object: KubeObject) => boolean,
    transform: (object: KubeObject) => KubeObject,
  ): readonly KubeObject[] {
    return this.#objects.flatMap((object, index) => {
      if (!matches(object)) return []
      const changed = transform(object)
      this.#objects[index] = changed
      return [changed]
    })
  }

  get objects(): readonly KubeObject[] {
    return this.#objects
  }

  findPods(namespace: string, labels: Readonly<Record<string, string>>): readonly KubeObject[] {
    return this.#objects.filter(
      ({ kind, metadata }) =>
        kind === 'Pod' &&
        metadata.namespace === namespace &&
        Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value),
    )
  }

  /** Returns a time in epoch milliseconds. */
  ago(ageMs: number): number {
    return this.now - ageMs
  }

  allocateNode(): string {
    return nodeNames[this.#nextNode++ % nodeNames.length] ?? nodeNames[0]
  }

  allocatePodIp(node: string): string {
    const lastOctet = (this.#lastOctetByNode.get(node) ?? 10) + 1
    this.#lastOctetByNode.set(node, lastOctet)
    return `10.42.${nodeNames.indexOf(node as (typeof nodeNames)[number]) + 1}.${lastOctet}`
  }
}

export function getNodeIp(node: string): string {
  return `10.20.0.${11 + nodeNames.indexOf(node as (typeof nodeNames)[number])}`
}

/** Returns a deterministic cluster IP for a Service. */
export function getClusterIp(namespace: string, name: string): string {
  const suffix = stableSuffix(2, 'service', namespace, name)
  return `10.96.${suffix.charCodeAt(0) + 20}.${suffix.charCodeAt(1) + 60}`
}
