import { idOfObject } from '#main/cluster/diagnosis/index.ts'
import { type ClusterModel, internKind, type Kind, linkByName, podKind } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { ForecastNote } from '#shared/ipc/index.ts'
import { kindOf, kinds, namespaceOf, primaryWorkloads } from '#shared/kinds/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { AdmissionEvidence } from './admission.ts'

export interface ForecastInput {
  readonly model: ClusterModel
  readonly admission: AdmissionEvidence
  /** The current time, or the time of a snapshot. */
  readonly now: number
  /** The API server's minor version. */
  readonly minor: number
  /** Leaves the keys of Secrets unchecked, for a forecast that the user did not ask for. */
  readonly skipsSecrets?: boolean
}

/** A result, with what could not be checked apart from the read errors that the model reports. */
export type WithGaps<Value> = Value & {
  readonly gaps: readonly string[]
  readonly notPredicted?: readonly string[]
  /** Kinds that were read, but cannot affect the result. It is no gap if they are forbidden. */
  readonly unneededKinds?: ReadonlySet<string>
}

export const webhookResponses = 'webhook responses'
export const notPredicted: readonly string[] = [
  'image pulls',
  'crashes and probes',
  'volume and device attachment',
  'operators',
  webhookResponses,
]

/** For more namespaces, one watch of each kind is cheaper. */
const maxNamespaces = 6
const maxFilteredWatches = 4
/** Pods and ReplicaSets are numerous, so they load by selector. */
const neighborKinds = [...primaryWorkloads, kinds.service].map(internKind).filter(kind => kind !== podKind)

/** The state of one computation. */
export class ForecastContext {
  readonly input: ForecastInput
  /** The planned writes. Empty for risks and outages. */
  readonly changes: readonly ObjectChange[]
  readonly gaps = new Set<string>()
  /** What is not predicted for this cluster, in addition to the usual topics. */
  readonly notPredicted = new Set<string>()
  readonly #notes = new Map<string, ForecastNote>()
  readonly #namespaces = new Set<string>()
  readonly #filters = new Map<Kind, Set<string>>()
  #changesById: ReadonlyMap<string, ObjectChange> | undefined

  constructor(input: ForecastInput, changes: readonly ObjectChange[] = []) {
    this.input = input
    this.changes = changes
  }

  findChange(id: string): ObjectChange | undefined {
    this.#changesById ??= new Map(
      this.changes.flatMap(change => {
        const object = change.after ?? change.before
        return object === null
          ? []
          : [
              [
                linkByName(this.input.model, kindOf(object), namespaceOf(object), object.metadata.name).id,
                change,
              ] as const,
            ]
      }),
    )
    return this.#changesById.get(id)
  }

  get notes(): readonly ForecastNote[] {
    return [...this.#notes.values()]
  }

  addNote(note: ForecastNote): void {
    this.#notes.set(`${idOfObject(note.object)}|${note.title}`, note)
  }

  get isClusterWide(): boolean {
    return this.#namespaces.has('') || this.#namespaces.size > maxNamespaces
  }

  /** The namespace to watch for objects of this namespace. */
  scopeOf(namespace: string): string {
    return this.isClusterWide ? '' : namespace
  }

  /** The first few names or selectors of a kind get a watch of their own. The others share one. */
  mayFilter(kind: Kind, key: string): boolean {
    const keys = getOrCreate(this.#filters, kind, () => new Set<string>())
    if (keys.size < maxFilteredWatches && !this.isClusterWide) keys.add(key)
    return keys.has(key)
  }

  /** Asks for the workloads and Services of these namespaces. An empty name means all namespaces. */
  loadNamespaces(namespaces: readonly string[]): void {
    const added = new Set(namespaces.filter(name => !this.#namespaces.has(name)))
    for (const name of added) this.#namespaces.add(name)
    for (const name of added)
      for (const kind of neighborKinds) this.input.model.require(kind, this.scopeOf(name))
  }
}
