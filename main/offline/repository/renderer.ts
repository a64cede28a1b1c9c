/** Builds the entries of one cluster, and follows the deliveries that they contain. */

import { availableParallelism } from 'node:os'
import { getOrCreate, mapConcurrent } from '#shared/async/index.ts'
import {
  deliveryKindOf,
  deploysObjects,
  type FluxReference,
  getArgoSources,
  getFluxSource,
  podSpecOf,
} from '#shared/kinds/index.ts'
import { type KubeObject, listAt, textAt, toManifestRef } from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import { renderApplication } from './argoApplication.ts'
import { Build } from './build.ts'
import type { BuildTools } from './buildTools.ts'
import {
  createDeployer,
  type DeliveryContext,
  getDefaultNamespace,
  listDataReferences,
  listDeliveryPaths,
  listPathPrefixes,
} from './delivery.ts'
import { isInFolder, textOf } from './fileTree.ts'
import { renderKustomization } from './fluxKustomization.ts'
import { renderChart } from './helm.ts'
import { renderHelmRelease } from './helmRelease.ts'
import { buildKustomization } from './kustomize.ts'
import { checkLimit, repositoryLimits } from './limits.ts'
import { Scopes } from './namespaces.ts'
import { digestOf, readFileObjects, readManifestFile } from './objects.ts'
import { BuildError, orElse } from './omissions.ts'
import type { Entry } from './scan.ts'
import { markEncrypted } from './sops.ts'
import { type Checkout, findSourcePath, type KnownObjects, Sources, unsupported } from './sources.ts'
import type { BuiltObject, ClusterAccess, Deployer, LocateField } from './types.ts'

export interface RenderOptions {
  readonly tools: BuildTools
  /** The name of one of the repository's clusters. */
  readonly cluster?: string | undefined
  /** For objects that get no namespace from their manifest or delivery. Defaults to `default`. */
  readonly namespace?: string | undefined
  readonly access?: ClusterAccess | undefined
  /** The total grows as deliveries are found. */
  readonly onProgress?: (builtCount: number, total: number) => void
}

export interface BuildResult {
  readonly deployer: Deployer
  readonly build: Build
  readonly objects: readonly BuiltObject[]
  readonly locate: LocateField
  /** The IDs of the deliveries that lead to this build, including its own. */
  readonly chain: readonly string[]
}

interface PendingDelivery extends BuiltObject {
  readonly parent: BuildResult | null
}

const concurrency = Math.min(4, availableParallelism() + 1)
const renderers = {
  Kustomization: renderKustomization,
  HelmRelease: renderHelmRelease,
  Application: renderApplication,
}
const builtInScopes = new Scopes([])

export class Renderer implements KnownObjects {
  readonly results = new Set<BuildResult>()
  /** The files that a delivery has read. */
  readonly deliveredFiles = new Set<string>()
  readonly #checkout: Checkout
  readonly #options: RenderOptions
  readonly #sources: Sources
  readonly #objectsByKind = new Map<string, Map<string, BuiltObject>>()
  readonly #entries = new Map<Entry, BuildResult>()
  readonly #started = new Set<string>()
  #pending: PendingDelivery[] = []
  #total = 0
  #builtCount = 0
  #objectCount = 0

  constructor(checkout: Checkout, options: RenderOptions) {
    this.#checkout = checkout
    this.#options = options
    this.#sources = new Sources(checkout, this)
    for (const object of options.access?.objects ?? []) this.#remember({ object, locate: () => undefined })
  }

  find({ kind, namespace, name }: FluxReference): BuiltObject | undefined {
    return this.#objectsByKind.get(kind)?.get(`${namespace}/${name}`)
  }

  list(kind: string): readonly KubeObject[] {
    return [...(this.#objectsByKind.get(kind)?.values() ?? [])].map(({ object }) => object)
  }

  /** Builds the entries that no delivery has read, and everything that they deploy. */
  async addEntries(entries: readonly Entry[]): Promise<void> {
    const remaining = entries.filter(entry => !this.#isDelivered(entry))
    const results = await this.#runAll(remaining, entry => this.#buildEntry(entry))
    for (const [index, entry] of remaining.entries()) this.#entries.set(entry, results[index] as BuildResult)
    await this.#followDeliveries()
  }

  /** Builds deliveries of the cluster. Those that turn out to read another repository are dropped. */
  async addDeliveries(deliveries: readonly KubeObject[]): Promise<void> {
    this.#pending = deliveries.map(object => ({ object, locate: () => undefined, parent: null }))
    await this.#followDeliveries()
    for (const result of this.results)
      if (
        result.deployer.parentId === null &&
        result.build.files.size === 0 &&
        result.build.errors.some(({ code }) => code === 'remote')
      )
        this.results.delete(result)
  }

  /** A values file that a delivery reads says nothing about the manifests beside it. */
  #isDelivered({ type, files }: Entry): boolean {
    return files.some(
      path =>
        this.deliveredFiles.has(path) &&
        (type !== 'manifests' || readManifestFile(textOf(this.#checkout.tree.read(path))) !== null),
    )
  }

  /** Whether the source of a delivery is this repository, as far as is known. */
  readsCheckout(delivery: KubeObject): boolean {
    const build = new Build(this.#options.tools)
    const source = getFluxSource(delivery)
    const opens =
      source === null
        ? getArgoSources(delivery).map(
            item => () => this.#sources.openArgo(build, item, textAt(item, 'path')),
          )
        : listDeliveryPaths(delivery).map(path => () => this.#sources.openFlux(build, source, path))
    return opens.some(open => orElse(null, open) !== null)
  }

  async #followDeliveries(): Promise<void> {
    while (this.#pending.length > 0) {
      const next = this.#selectNext()
      this.#pending = this.#pending.filter(delivery => !next.has(delivery))
      await this.#runAll(
        [...next].filter(delivery => this.#start(delivery)),
        delivery => this.#buildDelivery(delivery),
      )
      // A delivery's result replaces the plain build of the same folder.
      for (const [entry, result] of this.#entries)
        if (this.#isDelivered(entry)) this.#dropEntry(entry, result)
      this.#pending = this.#pending.filter(({ parent }) => parent === null || this.results.has(parent))
    }
  }

  /** Also drops what the entry deploys, unless that is what reads it. */
  #dropEntry(entry: Entry, result: BuildResult): void {
    this.#entries.delete(entry)
    this.results.delete(result)
    const deployed = [...this.results].filter(
      ({ deployer }) => deployer.parentId !== null && deployer.entry === entry.folder,
    )
    if (!deployed.some(({ build }) => build.files.values().some(({ path }) => entry.files.includes(path))))
      for (const item of deployed) this.results.delete(item)
  }

  /** A delivery of its own folder can patch the others. A delivery waits for its source and variables while it can. */
  #selectNext(): ReadonlySet<PendingDelivery> {
    const isReady = ({ object }: PendingDelivery): boolean =>
      listDataReferences(object).every(item => this.find(item))
    const hasSource = ({ object }: PendingDelivery): boolean => {
      const source = getFluxSource(object)
      return source === null || this.find(source) !== undefined
    }
    const filters: readonly ((delivery: PendingDelivery) => boolean)[] = [
      delivery => this.#deploysItself(delivery),
      delivery => isReady(delivery) && hasSource(delivery),
      delivery => isReady(delivery) && delivery.object.kind !== 'HelmRelease',
      delivery => delivery.object.kind !== 'HelmRelease',
    ]
    const filter = filters.find(item => this.#pending.some(item))
    return new Set(filter === undefined ? this.#pending : this.#pending.filter(filter))
  }

  #deploysItself({ object, parent }: PendingDelivery): boolean {
    return (
      parent?.deployer.delivery === null &&
      findDeliveryFolders(this.#checkout, object).some(folder => isInFolder(parent.deployer.entry, folder))
    )
  }

  /** Returns false for a delivery that was already built. It is normal for one to deploy itself. */
  #start({ object, parent, locate }: PendingDelivery): boolean {
    const { id, entry, destination } = createDeployer(object, parent?.deployer ?? null)
    const chain = parent?.chain ?? []
    if (chain.at(-1) === id) return false
    if (chain.includes(id) || chain.length >= repositoryLimits.depth) {
      parent?.build.errors.push(
        chain.includes(id)
          ? new BuildError(
              'buildFailed',
              `The deliveries form a cycle: ${[...chain, id].join(' → ')}.`,
              locate(),
            )
          : new BuildError(
              'refused',
              `Deliveries are nested more than ${repositoryLimits.depth} levels deep.`,
              locate(),
            ),
      )
      return false
    }
    const key = digestOf(id, entry, destination, object.spec)
    return !this.#started.has(key) && this.#started.add(key).has(key)
  }

  async #runAll<Item>(
    items: readonly Item[],
    run: (item: Item) => Promise<BuildResult>,
  ): Promise<readonly BuildResult[]> {
    this.#total += items.length
    checkLimit('builds', this.#total)
    const results = await mapConcurrent(items, concurrency, async item => {
      checkLimit('objects', this.#objectCount)
      const result = await run(item)
      this.#objectCount += result.objects.length
      this.#options.onProgress?.(++this.#builtCount, this.#total)
      return result
    })
    checkLimit('objects', this.#objectCount)
    for (const result of results) {
      this.results.add(result)
      if (result.deployer.delivery !== null)
        for (const { path } of result.build.files) this.deliveredFiles.add(path)
      for (const built of result.objects) {
        this.#remember(built)
        if (deploysObjects(built.object)) this.#pending.push({ ...built, parent: result })
      }
    }
    return results
  }

  #remember(built: BuiltObject): void {
    const { kind, namespace, name } = toManifestRef(built.object)
    getOrCreate(this.#objectsByKind, kind, () => new Map()).set(`${namespace}/${name}`, built)
  }

  async #buildEntry({ type, folder, files }: Entry): Promise<BuildResult> {
    const { tree } = this.#checkout
    const namespace = this.#options.namespace ?? 'default'
    const build = new Build(this.#options.tools)
    const objects: BuiltObject[] = []
    for (const path of files) {
      const built = await attempt(build, namespace, async () => {
        if (type === 'kustomization') return buildKustomization(build, { tree, folder })
        if (type === 'chart') return renderChart(build, { tree, folder, namespace })
        const fileObjects = readFileObjects(tree.read(path))
        if (fileObjects !== null) build.read(tree, path)
        return fileObjects ?? []
      })
      objects.push(...built)
    }
    const deployer = {
      id: folder,
      delivery: null,
      parentId: null,
      entry: folder,
      destination: '',
      prunes: type === 'chart',
      chart: build.chart,
    }
    return { deployer, build, objects, locate: () => undefined, chain: [] }
  }

  async #buildDelivery(delivery: PendingDelivery): Promise<BuildResult> {
    const { object, parent, locate, unknown } = delivery
    const build = new Build(this.#options.tools)
    build.inputs.push(unknown)
    const context: DeliveryContext = {
      build,
      sources: this.#sources,
      known: this,
      readData: reference => this.#readData(reference),
    }
    const namespace = getDefaultNamespace(object) || (this.#options.namespace ?? 'default')
    const objects = await attempt(build, namespace, async () => {
      const kind = deliveryKindOf(object)
      if (kind === null) {
        build.pathPrefixes = listPathPrefixes(object.spec)
        throw new BuildError(
          'unsupported',
          `The objects of this ${object.kind} were not checked, because Gatehouse does not evaluate that kind.`,
        )
      }
      const built = await renderers[kind](context, delivery).catch((error: unknown) => {
        const mayBeWrong =
          unknown !== undefined && error instanceof BuildError && error.code === 'buildFailed'
        throw mayBeWrong ? unsupported(build, 'some of its own values are unknown') : error
      })
      if (kind === 'Kustomization') requireNamespaces(built)
      // In a Kustomization, an unknown value shows wherever it is used. A chart can do anything with it.
      const isAffected = (item: BuiltObject): boolean =>
        kind !== 'Kustomization' || /\$\{|ENC\[/.test(JSON.stringify(item.object))
      return unknown === undefined
        ? built
        : built.map(item => (isAffected(item) ? { ...item, unknown } : item))
    })
    const deployer = { ...createDeployer(object, parent?.deployer ?? null), chart: build.chart }
    return { deployer, build, objects, locate, chain: [...(parent?.chain ?? []), deployer.id] }
  }

  async #readData(reference: FluxReference): ReturnType<DeliveryContext['readData']> {
    const rendered = this.find(reference)
    if (rendered !== undefined) return rendered
    const object = (await this.#options.access?.get(reference)) ?? 'unknown'
    return typeof object === 'string' ? object : { object, locate: () => undefined }
  }
}

/** The folders of the checkout that have the paths of a delivery, whatever its source is. */
export function findDeliveryFolders(checkout: Checkout, delivery: KubeObject): readonly string[] {
  return listDeliveryPaths(delivery).flatMap(
    path => orElse(null, () => findSourcePath(checkout, path))?.path ?? [],
  )
}

async function attempt(
  build: Build,
  namespace: string,
  render: () => Promise<readonly BuiltObject[]>,
): Promise<readonly BuiltObject[]> {
  try {
    return (await render()).map(built =>
      markEncrypted({
        ...markPlaceholder(built),
        object: builtInScopes.withNamespace(built.object, namespace),
      }),
    )
  } catch (error) {
    if (!(error instanceof BuildError)) throw error
    build.errors.push(error)
    build.isStopped = true
    // The deliveries in a failed build are not followed.
    build.hasUnknownFiles ||= build.files.values().some(file => /fluxcd\.|argoproj\.io/.test(textOf(file)))
    return []
  }
}

/** No valid image contains a variable, so either something else replaces it or the Pods cannot start. */
function markPlaceholder(built: BuiltObject): BuiltObject {
  const spec = podSpecOf(built.object)
  const image = [...listAt(spec, 'containers'), ...listAt(spec, 'initContainers')]
    .map(item => textAt(item, 'image'))
    .find(item => item.includes('${'))
  if (image === undefined || built.unknown !== undefined) return built
  return {
    ...built,
    unknown: {
      scope: 'object',
      message: `The image ${image} has a variable that no known delivery replaces.`,
      digest: '',
    },
  }
}

function requireNamespaces(objects: readonly BuiltObject[]): void {
  const built = objects.find(
    ({ object }) =>
      textAt(object, 'metadata', 'namespace') === '' &&
      (deploysObjects(object) || builtInScopes.isNamespaced(object)),
  )
  if (built !== undefined)
    throw new BuildError(
      'buildFailed',
      `${formatResultObject(toManifestRef(built.object))} has no namespace, and Flux has no default. Set metadata.namespace or spec.targetNamespace.`,
      built.locate(),
    )
}
