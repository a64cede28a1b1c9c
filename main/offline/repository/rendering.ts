/** Combines the builds of one cluster, and accounts for everything that they left out. */

import { once } from '#shared/async/index.ts'
import { getFluxDependencies } from '#shared/kinds/index.ts'
import { fieldsOf, isEqual, type KubeObject, toManifestRef } from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import type { ClusterBuilds } from './clusters.ts'
import { getCreatedNamespace } from './delivery.ts'
import type { DiskTree } from './fileTree.ts'
import { Scopes } from './namespaces.ts'
import { digestOf, keyOf } from './objects.ts'
import { BuildError, orElse } from './omissions.ts'
import type { BuildResult } from './renderer.ts'
import { hasManifestExtension, type Scan } from './scan.ts'
import type { Omission, RenderedObject, Rendering, SkippedFile } from './types.ts'

/** The fields of a delivery that decide when it runs, and not what it deploys. */
const timingFields = [
  'interval',
  'retryInterval',
  'timeout',
  'dependsOn',
  'maxHistory',
  'revisionHistoryLimit',
]

export function toRendering({ name, results }: ClusterBuilds, tree: DiskTree, scan: Scan): Rendering {
  const usedFiles = new Set(results.flatMap(({ build }) => [...build.files].map(({ path }) => path)))
  const readOrNull = (path: string): ReturnType<DiskTree['read']> | null =>
    orElse(null, () => tree.read(path))
  const unused = scan.files.filter(path => !usedFiles.has(path))
  const digestFiles = (paths: readonly string[]): string =>
    digestOf(
      paths
        .filter(path => /\.(?:ya?ml|json|env|properties|tpl|tgz|cue|\w+sonnet)$/i.test(path))
        .map(path => [path, readOrNull(path)?.digest]),
    )
  const getUnusedDigest = once(() => digestFiles(unused))
  const cycles = findDependencyCycles(results)
  const omissions = results.flatMap((result): readonly Omission[] => {
    const { deployer, build, locate } = result
    const errors = [...build.errors, ...(cycles.get(result) ?? [])]
    if (errors.length === 0) return []
    const spec = Object.entries(fieldsOf(deployer.delivery?.spec)).filter(
      ([field]) => !timingFields.includes(field),
    )
    const files = [...build.files.difference(build.independentFiles)].map(({ path, digest }) => [
      path,
      digest,
    ])
    const generated = build.pathPrefixes.flatMap(prefix => scan.files.filter(path => path.startsWith(prefix)))
    const digest = digestOf(
      spec,
      build.inputs,
      files,
      digestFiles(generated),
      build.hasUnknownFiles && getUnusedDigest(),
    )
    return errors.map(({ code, message, position }) => ({
      code,
      deployer,
      message,
      position: position ?? locate('spec.path'),
      dropsLocalObjects: build.isStopped && build.hasUnknownFiles && files.length > 0,
      isElsewhere:
        deployer.delivery !== null &&
        files.length === 0 &&
        ['remote', 'missingPath', 'unsupported'].includes(code),
      digest,
    }))
  })
  const { objects, conflicts } = collectObjects(results)
  const failedFiles = new Set(omissions.map(({ position }) => position?.file))
  const skipped = unused.filter(hasManifestExtension).map(
    (path): SkippedFile => ({
      file: tree.displayPath(path),
      reason: readOrNull(path)?.bytes.includes('apiVersion') ? 'notDeployed' : 'notManifest',
    }),
  )
  return {
    cluster: name,
    files: [...usedFiles].map(path => tree.displayPath(path)),
    objects,
    deployers: results.map(({ deployer }) => deployer),
    omissions: [...omissions, ...conflicts],
    skipped: [
      ...skipped.filter(({ file }) => !failedFiles.has(file)),
      ...scan.hiddenFolders.map((path): SkippedFile => ({ file: tree.displayPath(path), reason: 'hidden' })),
    ],
    assumptions: [...new Set(results.flatMap(({ build }) => build.assumptions))],
  }
}

function collectObjects(results: readonly BuildResult[]): {
  readonly objects: readonly RenderedObject[]
  readonly conflicts: readonly Omission[]
} {
  const all = results.flatMap(({ objects, deployer }) => objects.map(built => ({ ...built, deployer })))
  const scopes = new Scopes(
    all.map(({ object }) => object).filter(({ kind }) => kind === 'CustomResourceDefinition'),
  )
  const objects = new Map<string, RenderedObject>()
  const conflicts: Omission[] = []
  for (const item of all) {
    const object = scopes.withNamespace(item.object, 'default')
    const earlier = objects.get(keyOf(object))
    objects.set(keyOf(object), { ...item, object })
    if (earlier === undefined || isEqual(withoutOwner(earlier.object), withoutOwner(object))) continue
    conflicts.push({
      code: 'unknownValue',
      deployer: earlier.deployer,
      message: `${formatResultObject(toManifestRef(object))} is defined again, differently, in ${item.deployer.id}. Only that definition was checked.`,
      position: earlier.locate(),
      digest: digestOf(earlier.object, object),
    })
  }
  for (const { deployer, locate } of results) {
    const object = deployer.delivery && getCreatedNamespace(deployer.delivery)
    if (object !== null && !objects.has(keyOf(object)))
      objects.set(keyOf(object), { object, locate, deployer, isImplicit: true })
  }
  return { objects: [...objects.values()], conflicts }
}

function withoutOwner(object: KubeObject): object {
  const labels = Object.entries(object.metadata.labels ?? {}).filter(
    ([key]) => !/\.toolkit\.fluxcd\.io\/name(?:space)?$/.test(key),
  )
  return { ...object, metadata: { ...object.metadata, labels: Object.fromEntries(labels) } }
}

/** Reports each cycle of `dependsOn` on one of its members. */
function findDependencyCycles(
  results: readonly BuildResult[],
): ReadonlyMap<BuildResult, readonly BuildError[]> {
  const byId = new Map(results.map(result => [result.deployer.id, result]))
  const cycles = new Map<BuildResult, readonly BuildError[]>()
  const visited = new Set<string>()
  const path: string[] = []
  const visit = (id: string): void => {
    const result = byId.get(id)
    if (result === undefined) return
    if (path.includes(id)) {
      const cycle = [...path.slice(path.indexOf(id)), id].join(' → ')
      cycles.set(result, [
        new BuildError(
          'buildFailed',
          `dependsOn forms a cycle, so none of these is deployed: ${cycle}.`,
          result.locate('spec.dependsOn'),
        ),
      ])
    }
    if (visited.has(id)) return
    visited.add(id)
    path.push(id)
    for (const reference of getFluxDependencies(result.deployer.delivery))
      visit(formatResultObject(reference))
    path.pop()
  }
  for (const id of byId.keys()) visit(id)
  return cycles
}
