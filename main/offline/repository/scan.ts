/** Finds the folders from which a repository is deployed, without building anything. */

import { posix } from 'node:path'
import { sopsMarker } from '#main/platform/secrets/index.ts'
import { deliveryKindOf, deploysObjects } from '#shared/kinds/index.ts'
import { textAt } from '#shared/kube/index.ts'
import { listDeliveryPaths } from './delivery.ts'
import { isInFolder, joinPath, leavesTree, listParents, textOf, walk } from './fileTree.ts'
import { kustomizationNames, listReferences } from './kustomizeFiles.ts'
import { readFileObjects, readSettings } from './objects.ts'
import { orElse } from './omissions.ts'
import { type Checkout, findSourcePath } from './sources.ts'
import type { BuiltObject } from './types.ts'

/** A folder that no kustomization includes. */
export interface Entry {
  readonly type: 'kustomization' | 'chart' | 'manifests'
  readonly folder: string
  /** Its manifests, or the file that makes it a kustomization or chart. */
  readonly files: readonly string[]
  /** The cluster or environment that its path names. Empty if it names none. */
  readonly cluster: string
  /** It is deployed only if a delivery in another folder reads it. */
  readonly isTarget: boolean
}

export interface Scan {
  readonly files: readonly string[]
  readonly hiddenFolders: readonly string[]
  readonly entries: readonly Entry[]
  /** As written, before any patches. */
  readonly deliveries: readonly BuiltObject[]
  /** Whether the files differ from what a cluster receives. */
  readonly needsRendering: boolean
}

export const hasManifestExtension = (path: string): boolean => /\.(?:ya?ml|json)$/i.test(path)

const clusterParents = /^(?:clusters|overlays|envs|environments)$/
const environmentNames = /^(?:dev|development|qa|uat|stage|staging|preprod|prod|production)(?:-.+)?$/
const sharedNames = /^_?(?:base|bases|common|shared|components)$/

export function scanCheckout(checkout: Checkout, isRecursive: boolean): Scan {
  const { tree, inputs } = checkout
  const hiddenFolders: string[] = []
  const shouldEnter = (folder: string): boolean => {
    const name = posix.basename(folder)
    if (isRecursive && name.startsWith('.') && name !== '.github') hiddenFolders.push(folder)
    return isRecursive && !name.startsWith('.') && name !== 'node_modules'
  }
  const files = [
    ...new Set(
      inputs.flatMap(input =>
        tree.find(input)?.type === 'file' ? input : [...walk(tree, input, shouldEnter)],
      ),
    ),
  ]
  const charts = new Set(
    files.filter(path => posix.basename(path) === 'Chart.yaml').map(path => posix.dirname(path)),
  )
  const outsideCharts = files.filter(path => !isBelow(path, charts))
  const kustomizations = readKustomizations(checkout, outsideCharts)
  const manifests = outsideCharts.filter(
    path => inputs.includes(path) || (hasManifestExtension(path) && !posix.basename(path).startsWith('.')),
  )
  const deliveries = manifests.flatMap(path =>
    readDeliveries(checkout, path).map(built => ({ ...built, path })),
  )
  const targets = new Set(
    deliveries.flatMap(({ object, path }) =>
      listDeliveryPaths(object)
        .flatMap(target => orElse(null, () => findSourcePath(checkout, target))?.path ?? [])
        .filter(target => !isInFolder(path, target)),
    ),
  )
  const referenced = new Set([...kustomizations.values()].flatMap(({ references }) => references))
  const bootstrapped = new Set(
    files.flatMap(path => /^(.+)\/flux-system\/gotk-sync\.yaml$/.exec(path)?.[1] ?? []),
  )
  // Where clusters have their own folders, those alone decide which overlay a cluster receives.
  const isInCluster = (path: string): boolean =>
    isBelow(path, bootstrapped) || /(?:^|\/)clusters\/[^/]+\//.test(path)
  const hasClusterFolders = deliveries.some(
    ({ path, object }) =>
      object.kind !== 'HelmRelease' && deliveryKindOf(object) !== null && isInCluster(path),
  )
  const toEntry = (type: Entry['type'], folder: string, entryFiles: readonly string[]): Entry => ({
    type,
    folder,
    files: entryFiles,
    cluster: findClusterName(folder, inputs, bootstrapped),
    isTarget:
      targets.has(folder) || isBelow(folder, targets) || (hasClusterFolders && !isInCluster(`${folder}/_`)),
  })
  // A file beside a kustomization is deployed only if the kustomization lists it.
  const loose = manifests.filter(path => !referenced.has(path) && !isBelow(path, kustomizations))
  // An environment is still deployed if the one beside it extends it.
  const extended = [...kustomizations.values()].flatMap(({ folder, references }) =>
    references
      .filter(
        path =>
          posix.dirname(path) === posix.dirname(folder) && kustomizations.get(path)?.isComponent === false,
      )
      .filter(
        path =>
          !['', findClusterName(folder, inputs, bootstrapped)].includes(
            findClusterName(path, inputs, bootstrapped),
          ),
      )
      .flatMap(path => kustomizations.get(path) ?? []),
  )
  const entries = [
    ...[...new Set([...listTopKustomizations(kustomizations, referenced), ...extended])].map(
      ({ folder, path }) => toEntry('kustomization', folder, [path]),
    ),
    ...[...charts]
      .filter(folder => !isBelow(folder, charts))
      .map(folder => toEntry('chart', folder, [joinPath(folder, 'Chart.yaml')])),
    ...[...Map.groupBy(loose, path => posix.dirname(path))].map(([folder, paths]) =>
      toEntry('manifests', folder, paths),
    ),
  ]
  const needsRendering =
    kustomizations.size + charts.size + deliveries.length > 0 ||
    manifests.some(path => orElse(false, () => tree.read(path).bytes.includes(sopsMarker)))
  return { files, hiddenFolders, entries, deliveries, needsRendering }
}

const isBelow = (path: string, folders: { has(folder: string): boolean }): boolean =>
  listParents(path).some(folder => folders.has(folder))

interface Kustomization {
  readonly folder: string
  readonly path: string
  readonly isComponent: boolean
  readonly references: readonly string[]
}

function readKustomizations(
  { tree }: Checkout,
  files: readonly string[],
): ReadonlyMap<string, Kustomization> {
  const found = new Map<string, Kustomization>()
  for (const path of files) {
    if (!kustomizationNames.includes(posix.basename(path))) continue
    const settings = orElse({}, () => readSettings(tree.read(path)))
    // Flux objects are often kept in a file of this name.
    const apiVersion = textAt(settings, 'apiVersion')
    if ('metadata' in settings && apiVersion !== '' && !apiVersion.startsWith('kustomize.config.k8s.io/'))
      continue
    const folder = posix.dirname(path)
    const references = listReferences(settings, folder)
      .filter(reference => !leavesTree(reference))
      .map(reference => orElse(null, () => tree.find(reference))?.path ?? reference)
    found.set(folder, { folder, path, isComponent: textAt(settings, 'kind') === 'Component', references })
  }
  return found
}

/** Those that no other includes, and one of each cycle, whose build then reports it. */
function listTopKustomizations(
  all: ReadonlyMap<string, Kustomization>,
  referenced: ReadonlySet<string>,
): readonly Kustomization[] {
  const reached = new Set<string>()
  return [...all.values()]
    .sort((a, b) => Number(referenced.has(a.folder)) - Number(referenced.has(b.folder)))
    .filter(({ folder, isComponent }) => {
      if (reached.has(folder)) return false
      const queue = [folder]
      for (const next of queue) {
        if (!reached.has(next)) queue.push(...(all.get(next)?.references.filter(path => all.has(path)) ?? []))
        reached.add(next)
      }
      return !isComponent
    })
}

/** An object with a UID was exported from a cluster, together with whatever it deployed. */
function readDeliveries({ tree }: Checkout, path: string): readonly BuiltObject[] {
  return orElse([], () => {
    const file = tree.read(path)
    if (
      !/kind"?: *["']?(?:Kustomization|Application|ApplicationSet|HelmRelease|HelmChart|ResourceSet)\b/.test(
        textOf(file),
      )
    )
      return []
    if (!/fluxcd\.|argoproj\.io|helm\.cattle\.io/.test(textOf(file))) return []
    return (readFileObjects(file) ?? []).filter(
      ({ object }) => deploysObjects(object) && !object.metadata.uid,
    )
  })
}

function findClusterName(
  folder: string,
  inputs: readonly string[],
  bootstrapped: ReadonlySet<string>,
): string {
  const input = inputs.length === 1 ? (inputs[0] ?? '.') : '.'
  const below = [folder, ...listParents(folder)].filter(path => !isInFolder(input, path)).reverse()
  const bootstrap = below.findLast(path => bootstrapped.has(path))
  if (bootstrap !== undefined) return bootstrap.replace(/^(?:.*\/)?clusters\//, '')
  const names = below.flatMap(path => {
    const name = posix.basename(path)
    const isNamed = clusterParents.test(posix.basename(posix.dirname(path)))
      ? !sharedNames.test(name)
      : environmentNames.test(name)
    return isNamed ? name : []
  })
  return names.join('/')
}
