/**
 * Finds the line that a field of a built object comes from. It searches the build's files only for the few objects
 * that have a result, because kustomize's origin annotations double the time of a build and do not name fields.
 */

import { getOrCreate } from '#shared/async/index.ts'
import { valueAt } from '#shared/diff/index.ts'
import { type Fields, formatPath, isEqual, isMapping, listAt, textAt } from '#shared/kube/index.ts'
import { countLineFeeds } from '#shared/manifest/lines.ts'
import { type LocatedObject, readObjects } from '#shared/manifest/objects.ts'
import { type ManifestPath, splitFieldPath } from '#shared/manifest/pathRange.ts'
import type { FilePosition } from '#shared/printing/results.ts'
import { type SourceFile, textOf } from './fileTree.ts'
import { locateInFile } from './objects.ts'
import type { LocateField } from './types.ts'

interface SourceDocument extends LocatedObject {
  readonly file: SourceFile
}

export interface Origins {
  /** In the order in which they take effect. */
  readonly files: ReadonlySet<SourceFile>
  readonly resources: ReadonlySet<SourceFile>
  /** The kustomization or delivery that was built. */
  readonly fallback: LocateField
}

const parsedFiles = new WeakMap<SourceFile, readonly SourceDocument[]>()

function documentsOf(file: SourceFile): readonly SourceDocument[] {
  return getOrCreate(parsedFiles, file, () => {
    const parsed = readObjects(textOf(file))
    return parsed.ok ? parsed.objects.map(object => ({ ...object, file })) : []
  })
}

/** The first line that contains the text outside a comment, or else the first line. */
export function locateText(file: SourceFile, text: string): FilePosition {
  const content = textOf(file).replace(/^[ \t]*#.*/gm, '')
  return {
    file: file.displayPath,
    line: countLineFeeds(content.slice(0, Math.max(0, content.indexOf(text)))) + 1,
  }
}

export function locateBuilt(object: Fields, { files, resources, fallback }: Origins): LocateField {
  return (field = '') => {
    const documents = [...files].flatMap(documentsOf)
    const sources = findSources(object, documents)
    const definitions = sources.filter(({ file }) => resources.has(file))
    const patches = sources.filter(({ file }) => !resources.has(file))
    const [definition] = definitions
    if (definition === undefined || definitions.length > 1) return asIndirect(fallback())
    const path = splitFieldPath(field)
    const value = valueAt(object, path)
    if (field === '' || value === undefined || typeof value === 'object')
      return locateInFile(definition.file, definition)(field)
    const image = path.at(-1) === 'image' ? locateImage(String(value), documents) : undefined
    if (image !== undefined) return image
    for (const source of [definition, ...patches].reverse()) {
      const sourcePath = translatePath(path, object, source.object)
      const written = valueAt(source.object, sourcePath)
      if (isEqual(written, value) || /\$\{/.test(String(written)))
        return locateInFile(source.file, source)(formatPath(sourcePath))
    }
    const text = `: ${value}`
    const patch = [...files].findLast(file => !resources.has(file) && textOf(file).includes(text))
    return asIndirect(patch === undefined ? fallback() : locateText(patch, text))
  }
}

const asIndirect = (position: FilePosition | undefined): FilePosition | undefined =>
  position && { ...position, isIndirect: true }

/** A build can add a prefix or suffix to the name, and replace the namespace. */
function findSources(object: Fields, documents: readonly SourceDocument[]): readonly SourceDocument[] {
  const nameOf = (value: Fields): string => textAt(value, 'metadata', 'name')
  const namespaceOf = (value: Fields): string => textAt(value, 'metadata', 'namespace')
  const similar = documents.filter(
    item => item.object.kind === object.kind && nameOf(object).includes(nameOf(item.object)),
  )
  const maxLength = similar.reduce((max, item) => Math.max(max, nameOf(item.object).length), 1)
  const named = similar.filter(item => nameOf(item.object).length === maxLength)
  const inNamespace = named.filter(item => ['', namespaceOf(object)].includes(namespaceOf(item.object)))
  return named.some(item => namespaceOf(item.object) === namespaceOf(object)) ? inNamespace : named
}

/** The entry of `images` that sets the tag or digest. */
function locateImage(image: string, documents: readonly SourceDocument[]): FilePosition | undefined {
  for (const document of documents.toReversed()) {
    for (const [index, entry] of listAt(document.object, 'images').entries()) {
      const name = textAt(entry, 'newName') || textAt(entry, 'name')
      if (image === `${name}:${textAt(entry, 'newTag')}` || image === `${name}@${textAt(entry, 'digest')}`)
        return locateInFile(document.file, document)(`images[${index}].newTag`)
    }
  }
  return undefined
}

/** A patch lists only some items of a list, so an item with a name is found by its name. */
function translatePath(path: ManifestPath, built: Fields, source: Fields): ManifestPath {
  const translated: (string | number)[] = []
  for (const [index, segment] of path.entries()) {
    const item = valueAt(built, path.slice(0, index + 1))
    const list = valueAt(source, translated)
    const isNamed = Array.isArray(list) && isMapping(item) && typeof item.name === 'string'
    translated.push(isNamed ? list.findIndex(entry => textAt(entry, 'name') === item.name) : segment)
  }
  return translated
}
