import { type Fields, fieldsOf, listOf, textAt } from '#shared/kube/index.ts'
import type { Build } from './build.ts'
import type { FileTree } from './fileTree.ts'
import { findKustomization, KustomizeFiles } from './kustomizeFiles.ts'
import { parseOutput, splitDocuments, toBuiltObject } from './objects.ts'
import { BuildError } from './omissions.ts'
import { locateBuilt } from './origins.ts'
import type { BuiltObject, LocateField } from './types.ts'

export interface KustomizeRequest {
  readonly tree: FileTree
  readonly folder: string
  /** Replaces the folder's kustomization file. */
  readonly settings?: Fields
  readonly locateDelivery?: LocateField
  /** Changes an object after the build, given its YAML. */
  readonly transform?: (built: BuiltObject, yaml: string) => BuiltObject
}

/** @throws BuildError */
export async function buildKustomization(
  build: Build,
  request: KustomizeRequest,
): Promise<readonly BuiltObject[]> {
  const { tree, folder, settings, locateDelivery, transform = built => built } = request
  const collected = new KustomizeFiles(tree, build)
  try {
    collected.add(folder, settings)
  } catch (error) {
    // The files after the failed entry were not reached.
    build.hasUnknownFiles = true
    throw error
  }
  const path = findKustomization(tree, folder)
  const position = path === undefined ? undefined : { file: tree.read(path).displayPath, line: 1 }
  const output = await build.tools.kustomize(collected.files, folder).catch((error: unknown) => {
    if (!(error instanceof BuildError)) throw error
    if (!collected.isPartial || error.code !== 'buildFailed')
      throw new BuildError(error.code, error.message, position)
    throw new BuildError(
      'unsupported',
      `Nothing was checked, because the build fails without the parts that were left out. ${error.message}`,
      position,
    )
  })
  if (collected.isPartial && !build.files.values().some(({ bytes }) => bytes.includes('replacements')))
    for (const file of collected.resources) build.independentFiles.add(file)
  const origins = {
    files: build.files,
    resources: collected.resources,
    fallback: () => position ?? locateDelivery?.(),
  }
  return splitDocuments(output).flatMap(yaml =>
    parseOutput(yaml).map(object => transform(toBuiltObject(object, locateBuilt(object, origins)), yaml)),
  )
}

/** Adds image overrides to those of a kustomization. A new tag or digest replaces both. */
export function mergeImages(images: unknown, overrides: readonly unknown[]): readonly Fields[] {
  const merged = listOf(images).map(fieldsOf)
  for (const override of overrides) {
    const { name, newName, newTag, digest } = fieldsOf(override)
    const index = merged.findIndex(image => textAt(image, 'name') === name)
    const version = newTag || digest ? { newTag, digest } : {}
    merged[index < 0 ? merged.length : index] = {
      ...merged[index],
      name,
      ...(newName ? { newName } : {}),
      ...version,
    }
  }
  return merged
}
