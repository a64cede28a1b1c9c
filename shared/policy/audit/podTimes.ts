import { getOrCreate } from '#shared/async/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { objectKey } from './owners.ts'
import type { AuditedObject } from './types.ts'

/** The API server cuts a longer `generateName`. */
const maxPrefixLength = 58

/** Remembers when the Pods of each top-level owner were created. */
export class PodTimes {
  readonly #byOwner = new Map<string, { readonly name: string; readonly createdAt: number }[]>()

  add(owner: AuditedObject, { metadata }: KubeObject): void {
    const createdAt = Date.parse(textAt(metadata, 'creationTimestamp'))
    getOrCreate(this.#byOwner, objectKey(owner), () => []).push({ name: metadata.name, createdAt })
  }

  /** An operator's resource can own several workloads. Each names its Pods after itself. */
  hasPodAfter(owner: AuditedObject, workloadName: string, time: number): boolean {
    const prefix = `${workloadName}-`.slice(0, maxPrefixLength)
    const pods = this.#byOwner.get(objectKey(owner)) ?? []
    return pods.some(({ name, createdAt }) => createdAt > time && name.startsWith(prefix))
  }
}
