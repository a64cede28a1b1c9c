import type { BuiltInKinds, KnownKind } from '#main/offline/simulator/catalog/builtInKinds.ts'
import { type AppErrorBody, partialSnapshotReason } from '#shared/errors/index.ts'
import type { PartialLists } from '#shared/ipc/index.ts'
import { type Fields, stringOf, textAt } from '#shared/kube/index.ts'
import { type LayoutFile, parseLayoutPath, toPosixPath } from './layouts.ts'

interface CollectedKind extends Pick<KnownKind, 'group' | 'kind'> {
  readonly objects: ReadonlyMap<string, { readonly file: string }>
}

const selectionMessages: Partial<Record<LayoutFile['layout'], string>> = {
  insights: 'An Insights archive includes only selected objects. Others may exist in the cluster.',
  // The filters are stored outside the archive, and a label can exclude any object.
  velero: 'A Velero backup may include only selected objects. Others may exist in the cluster.',
}
const selectionMessage = 'The bundle includes only selected objects. Others may exist in the cluster.'

/** Tracks the support bundles and backups in a snapshot, and what they leave out. */
export class Bundles {
  /** The lists that a collector could not read. */
  readonly failedLists: Record<string, AppErrorBody> = {}
  readonly #kinds: BuiltInKinds
  readonly #roots = new Set<string>()
  #selection: string | undefined

  constructor(kinds: BuiltInKinds) {
    this.#kinds = kinds
  }

  addFile(path: string): LayoutFile | null {
    const file = parseLayoutPath(path, this.#kinds)
    if (file?.root) {
      this.#roots.add(file.root)
      this.#selection ??= selectionMessages[file.layout]
    }
    return file
  }

  /** @param type null for custom resources, whose failure is recorded on their CRDs */
  addFailure(type: KnownKind | null, path: string): void {
    const name = toPosixPath(path).split('/').slice(-2).join('/')
    this.failedLists[type ? keyOf(type) : 'apiextensions.k8s.io/customresourcedefinitions'] =
      partialListError(
        `The bundle's collector could not list all ${type?.resource ?? 'custom resources'}. See ${name}.`,
      )
  }

  /** Sonobuoy records its label selector and its failed queries in files of its own. */
  addSettings(value: Fields, path: string): void {
    if (textAt(value, 'Filters', 'LabelSelector') !== '') this.#selection ??= selectionMessage
    if (value.error && value.queryobj) this.addFailure(this.#kinds.findByName(stringOf(value.queryobj)), path)
  }

  /** Whether a file is part of a bundle, and need not contain objects. A failed list leaves an empty file. */
  isAuxiliary(path: string): boolean {
    if (!this.#contains(path)) return false
    const file = parseLayoutPath(path, this.#kinds)
    return !file?.root || file.type === null || keyOf(file.type) in this.failedLists
  }

  /** The lists of which the bundles have only a selection, such as a Secret outside their resource folders. */
  findSelections(buckets: Iterable<CollectedKind>): PartialLists {
    if (this.#selection !== undefined) return { '*': partialListError(this.#selection) }
    const lists: Record<string, AppErrorBody> = {}
    for (const { group, kind, objects } of this.#roots.size > 0 ? buckets : []) {
      const type = this.#kinds.findInAnyVersion(group, kind)
      const files = [...new Set([...objects.values()].map(({ file }) => file))]
      const isListed =
        files.length === 0 ||
        files.some(file => parseLayoutPath(file, this.#kinds) !== null || !this.#contains(file))
      if (type !== null && !isListed) lists[keyOf(type)] = partialListError(selectionMessage)
    }
    return lists
  }

  #contains(displayPath: string): boolean {
    if (this.#roots.size === 0) return false
    const path = toPosixPath(displayPath)
    for (let end = 0; end >= 0; end = path.indexOf('/', end + 1))
      if (this.#roots.has(path.slice(0, end + 1))) return true
    return false
  }
}

function keyOf({ group, resource }: KnownKind): string {
  return `${group}/${resource}`
}

export function partialListError(message: string): AppErrorBody {
  return { kind: 'invalid', reason: partialSnapshotReason, message }
}
