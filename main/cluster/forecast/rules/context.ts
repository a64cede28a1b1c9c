import { idOfObject } from '#main/cluster/diagnosis/index.ts'
import { type ClusterModel, internKind, type Kind, type Link } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import type { ForecastNote } from '#shared/ipc/index.ts'
import { kinds, workloadKinds } from '#shared/kinds/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { AdmissionEvidence } from './admission.ts'

export interface ForecastInput {
  readonly model: ClusterModel
  readonly admission: AdmissionEvidence
  /** The current time, or the time of a snapshot. */
  readonly now: number
  /** The API server's minor version. */
  readonly minor: number
}

/** A result, with what could not be checked apart from the read errors that the model reports. */
export type WithGaps<Value> = Value & { readonly gaps: readonly string[] }

export const notPredicted: readonly string[] = [
  'image pulls',
  'crashes and probes',
  'volume attachment',
  'operators',
  'webhook responses',
]

/** For more namespaces, one watch of each kind is cheaper. */
const maxNamespaces = 6
const maxNamedWatches = 4
const neighborKinds = [...workloadKinds, kinds.service].map(internKind)

/** The state of one computation. */
export class ForecastContext {
  readonly input: ForecastInput
  /** The planned writes. Empty for risks and outages. */
  readonly changes: readonly ObjectChange[]
  readonly gaps = new Set<string>()
  readonly #notes = new Map<string, ForecastNote>()
  readonly #namespaces = new Set<string>()
  readonly #namedIds = new Map<Kind, Set<string>>()

  constructor(input: ForecastInput, changes: readonly ObjectChange[] = []) {
    this.input = input
    this.changes = changes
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

  mayWatchByName({ kind, id }: Pick<Link, 'kind' | 'id'>): boolean {
    const ids = getOrCreate(this.#namedIds, kind, () => new Set<string>())
    if (ids.size < maxNamedWatches && !this.isClusterWide) ids.add(id)
    return ids.has(id)
  }

  /** Asks for the workloads, Pods and Services of these namespaces. An empty name means all namespaces. */
  loadNamespaces(namespaces: readonly string[]): void {
    const added = new Set(namespaces.filter(name => !this.#namespaces.has(name)))
    for (const name of added) this.#namespaces.add(name)
    for (const name of added)
      for (const kind of neighborKinds) this.input.model.require(kind, this.scopeOf(name))
  }
}
