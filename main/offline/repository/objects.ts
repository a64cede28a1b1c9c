import { hash } from 'node:crypto'
import { type Fields, isMapping, type KubeObject, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { type LocatedObject, readObjects, readValues } from '#shared/manifest/objects.ts'
import { locateServerField } from '#shared/manifest/pathRange.ts'
import { type SourceFile, textOf } from './fileTree.ts'
import { BuildError } from './omissions.ts'
import type { BuiltObject, LocateField } from './types.ts'

/** The identity of an object in a cluster. */
export function keyOf({ apiVersion, kind, metadata }: KubeObject): string {
  const name = metadata.name ?? textAt(metadata, 'generateName')
  return `${parseApiVersion(apiVersion).group}/${kind}/${metadata.namespace ?? ''}/${name}`
}

export const digestOf = (...values: readonly unknown[]): string => hash('sha256', JSON.stringify(values))

/** A manifest with a mistake still has two of these fields. Settings of other tools rarely do. */
const objectFields = ['apiVersion', 'kind', 'metadata', 'spec']

/**
 * Parses a file that was found in a folder. Returns null if it is something other than a manifest, such as Helm
 * values. A damaged manifest is an error, so that it is never skipped.
 */
export function readManifestFile(text: string): ReturnType<typeof readObjects> | null {
  const parsed = readObjects(text)
  if (!parsed.ok) return /apiVersion|\bkind"?:|\0/.test(text) ? parsed : null
  const isManifest = parsed.objects.some(({ object }) => {
    // Skaffold, kind and other tools have configuration files in the form of objects.
    if (
      /^(?:skaffold|kind\.x-k8s\.io|[\w.]+\.config\.k8s\.io|cli\.kyverno\.io|test\.gatekeeper\.sh|gatehouse|backstage\.io)\//.test(
        textAt(object, 'apiVersion'),
      )
    )
      return false
    return 'apiVersion' in object || objectFields.filter(field => field in object).length >= 2
  })
  return isManifest || parsed.objects.length === 0 ? parsed : null
}

export function locateInFile(file: SourceFile, { document, path, line }: LocatedObject): LocateField {
  return (field = '') => ({
    file: file.displayPath,
    line: (field === '' ? null : locateServerField(textOf(file), document, path, field))?.line ?? line,
  })
}

/** @throws BuildError */
export function toBuiltObject(object: Fields, locate: LocateField): BuiltObject {
  const name = textAt(object, 'metadata', 'name') || textAt(object, 'metadata', 'generateName')
  if (textAt(object, 'apiVersion') === '' || textAt(object, 'kind') === '' || name === '')
    throw new BuildError('buildFailed', 'The object needs apiVersion, kind and metadata.name.', locate())
  return { object: object as unknown as KubeObject, locate }
}

/** Returns null if the file is not a manifest. @throws BuildError */
export function readFileObjects(file: SourceFile): readonly BuiltObject[] | null {
  const parsed = readManifestFile(textOf(file))
  if (parsed === null) return null
  if (!parsed.ok)
    throw new BuildError('buildFailed', parsed.message, { file: file.displayPath, line: parsed.line })
  return parsed.objects.map(located => toBuiltObject(located.object, locateInFile(file, located)))
}

/** Reads a file that has one map, such as a kustomization. @throws BuildError */
export function readSettings(file: SourceFile): Fields {
  const parsed = readValues(textOf(file))
  if (!parsed.ok)
    throw new BuildError('buildFailed', parsed.message, { file: file.displayPath, line: parsed.line })
  const settings = parsed.values.find(value => value !== null) ?? {}
  if (isMapping(settings)) return settings
  throw new BuildError('buildFailed', 'The file must contain a map of fields.', {
    file: file.displayPath,
    line: 1,
  })
}

/** Splits the output of kustomize or helm, both of which put the separator on its own line. */
export const splitDocuments = (output: string): readonly string[] => output.split(/^---\r?\n/m)

/** @throws BuildError */
export function parseOutput(document: string): readonly Fields[] {
  const parsed = readObjects(document)
  if (!parsed.ok) throw new BuildError('buildFailed', `A built object is not valid YAML. ${parsed.message}`)
  return parsed.objects.map(({ object }) => object)
}
