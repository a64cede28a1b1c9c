import { existsSync, realpathSync, statSync } from 'node:fs'
import { dirname, join, posix, relative, sep } from 'node:path'
import { AppError, chooseClusterReason } from '#shared/errors/index.ts'
import { deploysObjects } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { BuildTools } from './buildTools.ts'
import { findRoot, readGitIdentity } from './checkout.ts'
import { type ClusterBuilds, splitClusters } from './clusters.ts'
import { listDeliveryPaths } from './delivery.ts'
import { DiskTree, isInFolder, joinPath, leavesTree, textOf, toTreePath } from './fileTree.ts'
import { isValuesFile } from './helm.ts'
import { kustomizationNames } from './kustomizeFiles.ts'
import { readManifestFile } from './objects.ts'
import { BuildError, orElse } from './omissions.ts'
import { findDeliveryFolders, Renderer, type RenderOptions } from './renderer.ts'
import { toRendering } from './rendering.ts'
import { hasManifestExtension, type Scan, scanCheckout } from './scan.ts'
import type { Checkout } from './sources.ts'
import type { ClusterAccess, Deployer, Rendering } from './types.ts'

export interface OpenOptions {
  /** Defaults to true. */
  readonly isRecursive?: boolean | undefined
  /** The top folder. Nothing outside it is read. */
  readonly root?: string | undefined
  /** Another checkout, which is not read even if it is inside the folders. */
  readonly exclude?: string | undefined
}

const inputError = (message: string): AppError => new AppError({ kind: 'badConfig', message })

function toRealPath(path: string): string {
  try {
    return realpathSync.native(path)
  } catch {
    throw inputError(`${path}: No such file or folder. Check the path.`)
  }
}

/** Folders of one repository. The constructor and all methods throw AppError for input that cannot be read at all. */
export class Repository {
  readonly #checkout: Checkout
  readonly #scan: Scan
  readonly #isRecursive: boolean

  /** Groups folders by the repository that they are in. */
  static open(folders: readonly string[], options: OpenOptions = {}): readonly Repository[] {
    const paths = folders.map(toRealPath)
    const groups = Map.groupBy(paths, path => options.root ?? findRoot(path) ?? path)
    return [...groups.values()].map(group => new Repository(group, options))
  }

  /** @param head the checkout of which this one is the base */
  constructor(paths: readonly string[], options: OpenOptions = {}, head?: Checkout) {
    const { isRecursive = true, root, exclude } = options
    const realPaths = paths.map(toRealPath)
    const [first = toRealPath('.')] = realPaths
    const folder = statSync(first).isDirectory() ? first : dirname(first)
    const top = root === undefined ? findRoot(folder) : toRealPath(root)
    const tree = new DiskTree(top ?? folder, exclude === undefined ? undefined : toRealPath(exclude))
    const inputs = realPaths.map(path => toTreePath(tree.root, path))
    if (inputs.some(leavesTree))
      throw inputError(`The input is not in ${tree.root}. Set --root to a folder that contains it.`)
    this.#checkout = {
      tree,
      inputs,
      isWhole: head?.isWhole ?? top !== null,
      identity: head?.identity ?? readGitIdentity(tree.root),
    }
    this.#isRecursive = isRecursive
    try {
      this.#scan = scanCheckout(this.#checkout, isRecursive)
    } catch (error) {
      throw error instanceof BuildError ? inputError(error.message) : error
    }
  }

  /** Opens the same input in an earlier checkout, given the input's path or the root there. */
  openBase(path: string): Repository {
    const {
      tree,
      inputs: [input = '.'],
    } = this.#checkout
    const given = toRealPath(path)
    const isRoot = !given.endsWith(`${sep}${join(input)}`) && existsSync(join(given, input))
    const target = isRoot ? join(given, input) : given
    if (target === join(tree.root, input))
      throw inputError('The base is the input itself. Give a checkout from before the change.')
    if (statSync(target).isDirectory() !== (tree.find(input)?.type === 'folder'))
      throw inputError('The base and the input must both be files, or both be folders.')
    const parent = join(target, relative(input, '.'))
    const root = isRoot ? given : join(parent, input) === target ? parent : undefined
    return new Repository([target], { isRecursive: this.#isRecursive, root }, this.#checkout)
  }

  /** The cluster's deliveries whose paths contain the selected folders. */
  findDeliveries(access: ClusterAccess): readonly KubeObject[] {
    const { inputs, identity } = this.#checkout
    const renderer = new Renderer(this.#checkout, { tools: new BuildTools(), access })
    const containsInput = (folder: string): boolean => inputs.some(input => isInFolder(input, folder))
    return (
      this.#findOutsideDeliveries(access)
        // Without a remote to compare, the path "." would match any repository.
        .filter(object => !readsRoot(object) || identity.remotes.length > 0)
        .filter(
          object =>
            findDeliveryFolders(this.#checkout, object).some(containsInput) && renderer.readsCheckout(object),
        )
    )
  }

  /** The manifests and values files that differ from the base, but that none of the renderings has read. */
  findUnreadChanges(base: Repository, renderings: readonly Rendering[]): readonly string[] {
    const trees = [this.#checkout.tree, base.#checkout.tree]
    const readFiles = new Set(renderings.flatMap(({ files = [] }) => files))
    return [...new Set([...this.#scan.files, ...base.#scan.files])]
      .filter(path => hasManifestExtension(path) && !posix.basename(path).startsWith('.'))
      .filter(path => {
        const [after, before] = trees.map(tree => orElse(null, () => tree.read(path)))
        const file = after ?? before
        if (!file || after?.digest === before?.digest || readFiles.has(file.displayPath)) return false
        const parsed = readManifestFile(textOf(file))
        return parsed === null
          ? isValuesFile(path) || kustomizationNames.includes(posix.basename(path))
          : !parsed.ok || parsed.objects.length > 0
      })
      .map(path => this.#checkout.tree.displayPath(path))
  }

  /** The real paths of the selected folders. */
  get folders(): readonly string[] {
    return this.#checkout.inputs.map(path => join(this.#checkout.tree.root, path))
  }

  /** The real paths of the folders that a deployer builds. */
  findFolders({ delivery, entry }: Deployer): readonly string[] {
    const folders = delivery === null ? [entry] : findDeliveryFolders(this.#checkout, delivery)
    return folders.map(path => join(this.#checkout.tree.root, path))
  }

  /** False for plain manifests that no delivery of the cluster reads. */
  needsRendering(access?: ClusterAccess): boolean {
    return this.#scan.needsRendering || this.#findOutsideDeliveries(access).length > 0
  }

  /** @throws AppError with `chooseClusterReason`, unless exactly one cluster matches `options.cluster` */
  async render(options: RenderOptions): Promise<Rendering> {
    const names = this.#listNames(options)
    if (options.cluster === undefined && names.length > 1) throw chooseClusterError(names, undefined)
    const clusters: ClusterBuilds[] = []
    for (const name of names)
      if (names.length === 1 || isSameCluster(name, options.cluster?.split(':')[0] ?? ''))
        clusters.push(...(await this.#build(name, options)))
    const exact = clusters.filter(({ name }) => name === options.cluster)
    const [chosen, another] =
      exact.length > 0
        ? exact
        : clusters.filter(({ name }) => name === '' || isSameCluster(name, options.cluster ?? name))
    if (chosen === undefined || another !== undefined)
      throw chooseClusterError(
        clusters.length > 0 ? clusters.map(({ name }) => name) : names,
        another ? undefined : options.cluster,
      )
    return toRendering(chosen, this.#checkout.tree, this.#scan)
  }

  /** Renders each cluster separately. */
  async renderAll(options: RenderOptions): Promise<readonly Rendering[]> {
    const clusters: ClusterBuilds[] = []
    for (const name of this.#listNames(options))
      if (
        options.cluster === undefined ||
        name === '' ||
        isSameCluster(name, options.cluster.split(':')[0] ?? '')
      )
        clusters.push(...(await this.#build(name, options)))
    return clusters.map(cluster => toRendering(cluster, this.#checkout.tree, this.#scan))
  }

  /** The clusters that paths name. If the cluster's own deliveries read the folders, they make the choice. */
  #listNames({ access, cluster }: RenderOptions): readonly string[] {
    const { entries, needsRendering } = this.#scan
    const names = new Set(entries.flatMap(entry => (entry.isTarget ? [] : entry.cluster || [])))
    const isChosen = cluster === undefined && this.#findOutsideDeliveries(access).length > 0
    return names.size === 0 || isChosen || !needsRendering ? [''] : [...names].sort()
  }

  /** The cluster's deliveries that read the selected folders, and are not defined in them. */
  #findOutsideDeliveries(access: ClusterAccess | undefined): readonly KubeObject[] {
    const { inputs, isWhole } = this.#checkout
    const defined = new Set(
      this.#scan.deliveries.map(
        ({ object }) => `${object.kind}/${object.metadata.namespace ?? ''}/${object.metadata.name}`,
      ),
    )
    const overlaps = (folder: string): boolean =>
      inputs.some(input => isInFolder(folder, input) || isInFolder(input, folder))
    return (access?.objects ?? []).filter(object => {
      // Any folder has the path ".", so that path counts only at the top of a checkout.
      const isAnyFolder = !isWhole && readsRoot(object)
      return (
        !isAnyFolder &&
        !['', object.metadata.namespace].some(namespace =>
          defined.has(`${object.kind}/${namespace}/${object.metadata.name}`),
        ) &&
        findDeliveryFolders(this.#checkout, object).some(overlaps)
      )
    })
  }

  async #build(name: string, options: RenderOptions): Promise<readonly ClusterBuilds[]> {
    const { entries, needsRendering } = this.#scan
    const renderer = new Renderer(this.#checkout, options)
    const clusterOf = (folder: string): string =>
      entries.find(entry => entry.folder === folder)?.cluster || name
    const outside = this.#findOutsideDeliveries(options.access).filter(
      object =>
        name === '' || findDeliveryFolders(this.#checkout, object).some(folder => clusterOf(folder) === name),
    )
    await renderer.addDeliveries(outside)
    if (name === '' && outside.length > 0 && renderer.results.size === 0)
      return this.#buildWithoutDeliveries(options)
    const own = entries.filter(({ cluster }) => cluster === name || !needsRendering)
    await renderer.addEntries(own.filter(({ isTarget }) => !isTarget))
    if (name !== '')
      await renderer.addEntries(entries.filter(({ cluster, isTarget }) => cluster === '' && !isTarget))
    // Deliveries that deploy each other leave no other place to start.
    if (renderer.results.size === 0) await renderer.addEntries(own.slice(0, 1))
    return splitClusters({ name, results: [...renderer.results] })
  }

  /** For when the cluster's deliveries have these paths in another repository. */
  async #buildWithoutDeliveries({ access, ...rest }: RenderOptions): Promise<readonly ClusterBuilds[]> {
    const options = {
      ...rest,
      access: access && { ...access, objects: access.objects.filter(object => !deploysObjects(object)) },
    }
    const clusters: ClusterBuilds[] = []
    for (const name of this.#listNames(options)) clusters.push(...(await this.#build(name, options)))
    return clusters
  }
}

/** A cluster can also be given as its folder, such as `clusters/production`, or as the last part of its name. */
function isSameCluster(name: string, given: string): boolean {
  return `/${joinPath(given)}`.endsWith(`/${name}`) || name === given || posix.basename(name) === given
}

function chooseClusterError(names: readonly string[], given: string | undefined): AppError {
  const problem =
    given === undefined
      ? `The repository describes ${names.length} clusters or variants.`
      : `The repository has no cluster named ${given}.`
  return new AppError({
    kind: 'badConfig',
    reason: chooseClusterReason,
    message: problem,
    causes: names,
  })
}

const readsRoot = (delivery: KubeObject): boolean =>
  listDeliveryPaths(delivery).every(path => joinPath(path) === '.')
