/** Renders a Flux Kustomization. Source: kustomize-controller 1.9, and fluxcd/pkg/kustomize. */

import { posix } from 'node:path'
import { isEncrypted } from '#main/platform/secrets/index.ts'
import { getFluxSource } from '#shared/kinds/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  type KubeObject,
  listOf,
  omitUndefined,
  stringsOf,
  toManifestRef,
} from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import { type DeliveryContext, listDataReferences, withFluxMetadata } from './delivery.ts'
import { type FileTree, resolveReference } from './fileTree.ts'
import { decodeBuilt, decodeSettings } from './fluxDecoding.ts'
import { buildKustomization, mergeImages } from './kustomize.ts'
import { findKustomization } from './kustomizeFiles.ts'
import { digestOf, parseOutput, readSettings, toBuiltObject } from './objects.ts'
import { BuildError } from './omissions.ts'
import { substitute } from './substitute.ts'
import type { BuiltObject } from './types.ts'

/** One source of variables. */
interface VariableSet {
  /** Null if even the names are unknown. */
  readonly values: Fields | null
  /** Why the values are not used. */
  readonly unknownReason?: string
  /** Fails the build, unless every object disables substitution. */
  readonly error?: string
  readonly digest?: string | undefined
}

const substituteKey = 'kustomize.toolkit.fluxcd.io/substitute'

/** @throws BuildError */
export async function renderKustomization(
  context: DeliveryContext,
  { object: delivery, locate }: BuiltObject,
): Promise<readonly BuiltObject[]> {
  const { build, sources } = context
  const spec = fieldsOf(delivery.spec)
  const source = getFluxSource(delivery)
  if (source === null) throw new BuildError('buildFailed', 'spec.sourceRef is required.')
  const { tree, path: folder } = sources.openFlux(build, source, String(spec.path ?? ''))
  if (tree.find(folder)?.type !== 'folder')
    throw new BuildError('buildFailed', `The path ${folder} is not a folder.`)
  const path = findKustomization(tree, folder)
  const own =
    path === undefined
      ? {
          resources: listResources(tree, folder).map(file => `./${posix.relative(`/${folder}`, `/${file}`)}`),
        }
      : decodeSettings(build, path, readSettings(build.read(tree, path)))
  const components = stringsOf(spec.components).filter(
    entry => spec.ignoreMissingComponents !== true || tree.find(resolveReference(folder, entry)) !== null,
  )
  const variables = await loadVariables(context, delivery)
  const isSubstituted =
    at(spec, 'postBuild', 'substituteStrategy') === 'Always' ||
    variables.some(({ values }) => values === null || Object.keys(values).length > 0)
  const objects = await buildKustomization(build, {
    tree,
    folder,
    settings: addOverrides(own, { ...spec, components }),
    locateDelivery: locate,
    transform: (built, yaml) => {
      if (built.object.kind === 'Secret' && isEncrypted(built.object) && spec.decryption == null)
        throw new BuildError(
          'buildFailed',
          `Secret ${built.object.metadata.name} is encrypted with SOPS, but spec.decryption is not set.`,
          built.locate(),
        )
      return isSubstituted ? substituteObject(built, yaml, variables) : built
    },
  })
  return objects
    .filter(
      ({ object }) =>
        object.kind !== 'Kustomization' || !object.apiVersion.startsWith('kustomize.config.k8s.io/'),
    )
    .map(built => withFluxMetadata(decodeBuilt(build, built), delivery))
}

/** What Flux builds in a folder that has no kustomization file. */
function listResources(tree: FileTree, folder: string): readonly string[] {
  return tree.list(folder).flatMap(({ type, path }) => {
    if (type === 'file') return /\.ya?ml$/.test(path) ? [path] : []
    return findKustomization(tree, path) === undefined ? listResources(tree, path) : [path]
  })
}

function addOverrides(own: Fields, spec: Fields): Fields {
  const { targetNamespace, namePrefix, nameSuffix, buildMetadata } = spec
  // Flux sets this so that kustomize accepts a kustomization without resources.
  const emptyMetadata = listOf(own.resources).length === 0 ? ['originAnnotations'] : undefined
  return {
    ...own,
    ...omitUndefined({
      namespace: targetNamespace || undefined,
      namePrefix: namePrefix || undefined,
      nameSuffix: nameSuffix || undefined,
      buildMetadata: buildMetadata ?? emptyMetadata,
    }),
    patches: [
      ...listOf(own.patches),
      ...listOf(spec.patches).map(entry => ({ patch: at(entry, 'patch'), target: at(entry, 'target') })),
    ],
    components: [...listOf(own.components), ...listOf(spec.components)],
    images: mergeImages(own.images, listOf(spec.images)),
  }
}

/** Later sets take precedence. A Secret's values are never used, because they would appear in other objects. */
async function loadVariables(
  { readData }: DeliveryContext,
  delivery: KubeObject,
): Promise<readonly VariableSet[]> {
  const sets: VariableSet[] = []
  for (const reference of listDataReferences(delivery)) {
    const label = formatResultObject(reference)
    const found = await readData(reference)
    if (found === 'absent') {
      if (!reference.isOptional)
        sets.push({ values: null, error: `${label}, which supplies variables, does not exist.` })
    } else if (found === 'unknown') sets.push({ values: null, unknownReason: `${label} is not available` })
    else {
      const values = { ...fieldsOf(found.object.data), ...fieldsOf(found.object.stringData) }
      const isHidden = reference.kind === 'Secret' || found.unknown !== undefined
      sets.push({
        values,
        digest: found.unknown?.digest,
        ...(isHidden && { unknownReason: `it comes from ${label}` }),
      })
    }
  }
  sets.push({ values: fieldsOf(at(delivery, 'spec', 'postBuild', 'substitute')) })
  return sets
}

function substituteObject(built: BuiltObject, yaml: string, sets: readonly VariableSet[]): BuiltObject {
  const { labels, annotations } = built.object.metadata
  if ([labels?.[substituteKey], annotations?.[substituteKey]].includes('disabled')) return built
  for (const { error } of sets) if (error !== undefined) throw new BuildError('buildFailed', error)
  const invalidName = sets
    .flatMap(({ values }) => Object.keys(values ?? {}))
    .find(name => !/^[a-z_]\w*$/i.test(name))
  if (invalidName !== undefined)
    throw new BuildError('buildFailed', `${invalidName} is not a valid variable name.`)
  if (!yaml.includes('$')) return built
  const unknowns = new Map<string, VariableSet>()
  const markUnknown = (result: BuiltObject, message: string): BuiltObject => ({
    ...result,
    unknown: { scope: 'object', message, digest: digestOf(yaml, [...unknowns.values()]) },
  })
  try {
    const text = substitute(yaml, name => {
      const set = sets.findLast(({ values }) => values === null || Object.hasOwn(values, name))
      if (set?.unknownReason === undefined) return set && String(set.values?.[name]).replaceAll('\n', '')
      unknowns.set(`The variable ${name} is unknown, because ${set.unknownReason}.`, set)
      return `\${${name}}`
    })
    const result = toBuiltObject(parseOutput(text)[0] ?? {}, built.locate)
    return unknowns.size === 0 ? result : markUnknown(result, [...unknowns.keys()].slice(0, 3).join(' '))
  } catch (error) {
    if (!(error instanceof BuildError)) throw error
    if (error.code === 'unknownValue' || unknowns.size > 0) return markUnknown(built, error.message)
    throw new BuildError(
      error.code,
      `${formatResultObject(toManifestRef(built.object))}: ${error.message}`,
      built.locate(),
    )
  }
}
