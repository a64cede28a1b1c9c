/** Finds the file and line of an object. docs/reference/output.md has the rules. */

import { existsSync, statSync } from 'node:fs'
import { join, relative, resolve, sep } from 'node:path'
import type { Engine } from '#main/engine/engine.ts'
import { type ManifestFile, readManifests } from '#main/features/writes/text/folders.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { parseApiVersion, textAt } from '#shared/kube/index.ts'
import { readObjects } from '#shared/manifest/objects.ts'
import { findPathRange, locateServerField } from '#shared/manifest/pathRange.ts'
import type { FilePosition, ResultObject } from '#shared/printing/results.ts'
import type { InputObject } from '../input.ts'

export type Locate = (object: ResultObject) => FilePosition | undefined

const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

const isFile = (path: string): boolean =>
  !path.startsWith('/dev/') && existsSync(path) && statSync(path).isFile()

const toRelativePath = (path: string): string => relative('.', path).replaceAll(sep, '/')

/** The first line of the first path that is a file. */
function locateFile(paths: readonly string[]): FilePosition | undefined {
  const file = paths.find(isFile)
  return file === undefined ? undefined : { file: toRelativePath(file), line: 1, isIndirect: true }
}

/** The line of the field, of its closest parent that exists, or of the object. */
export function locateInput(input: InputObject, field = ''): FilePosition | undefined {
  const { source, document, path, line } = input
  const { file, text, kustomization } = source
  if (source.locate !== undefined) return source.locate(field)
  if (kustomization !== undefined)
    return locateFile(kustomizationNames.map(name => join(kustomization, name)))
  if (!isFile(file)) return locateFile(listHelmTemplates(input))
  return { file: toRelativePath(file), line: locateServerField(text, document, path, field)?.line ?? line }
}

/** Helm starts each document with `# Source: CHART/templates/FILE`, but does not say where the chart is. */
function listHelmTemplates({ source: { text }, document }: InputObject): readonly string[] {
  const start = findPathRange(text, document, [])?.from ?? 0
  const comments = text.slice(text.lastIndexOf('\n---', start) + 1, start)
  const [, chart, template] = /^# Source: (\w[\w.-]*)((?:\/\w[\w.-]*)+)$/m.exec(comments) ?? []
  return chart && template ? [chart, join('charts', chart), '.'].map(folder => join(folder, template)) : []
}

/** The objects of the files that can be parsed. */
export function listObjects(files: readonly ManifestFile[]): readonly InputObject[] {
  return files.flatMap(source => {
    const parsed = readObjects(source.text)
    return parsed.ok ? parsed.objects.map(object => ({ ...object, source })) : []
  })
}

/** Finds objects by identity. A manifest may omit the namespace, or set one on a cluster-scoped object. */
export function indexObjects(inputs: readonly InputObject[]): Locate {
  const byName = Map.groupBy(inputs, ({ object }) => `${object.kind}/${textAt(object, 'metadata', 'name')}`)
  const namespaceOf = ({ object }: InputObject): string => textAt(object, 'metadata', 'namespace')
  const groupOf = (apiVersion: string): string => parseApiVersion(apiVersion).group
  const positions = new Map<string, FilePosition | undefined>()
  const find: Locate = ({ apiVersion, kind, namespace, name, field }) => {
    const candidates = (byName.get(`${kind}/${name}`) ?? []).filter(
      ({ object }) => apiVersion === '' || groupOf(textAt(object, 'apiVersion')) === groupOf(apiVersion),
    )
    const input =
      candidates.findLast(candidate => namespaceOf(candidate) === namespace) ??
      candidates.findLast(candidate => namespace === '' || namespaceOf(candidate) === '')
    return input && locateInput(input, field)
  }
  // Many results share one rule of a draft, and finding a field can parse its file again.
  return object => {
    const key = JSON.stringify(object)
    if (!positions.has(key)) positions.set(key, find(object))
    return positions.get(key)
  }
}

/**
 * Creates a report with the positions of a snapshot's objects. The snapshot's worker has those of built objects,
 * so `create` then runs twice: first to learn which positions it needs.
 */
export async function withSnapshotPositions<T>(
  { engine, entry }: { readonly engine: Engine; readonly entry: ContextEntry },
  paths: readonly string[],
  create: (locate: Locate) => T,
): Promise<T> {
  const build = engine.snapshots.getBuild(entry.id)
  const folders = build?.state.repository?.folders ?? []
  const locateInFiles = await indexFiles(paths.filter(path => !folders.includes(resolve(path))))
  if (build === undefined || folders.length === 0) return create(locateInFiles)
  const needed = new Map<string, ResultObject>()
  create(object => void needed.set(JSON.stringify(object), object))
  const found = await build.locate([...needed.values()])
  const positions = new Map([...needed.keys()].map((key, index) => [key, found[index]]))
  return create(object => positions.get(JSON.stringify(object)) ?? locateInFiles(object))
}

/** Archives, and snapshots above the size limit of manifests, have no lines. */
async function indexFiles(paths: readonly string[]): Promise<Locate> {
  const plainPaths = paths.filter(path => !/\.(gz|tgz|tar|zip)$/i.test(path))
  const files = await readManifests(plainPaths, {}).catch((error: unknown) => {
    if (!isAppError(error)) throw error
    console.error(`warning: Could not find the lines of the snapshot's objects. ${error.message}`)
    return []
  })
  const locate = indexObjects(listObjects(files))
  const onlyFile = paths.length === 1 ? locateFile(paths) : undefined
  return object => locate(object) ?? onlyFile
}

/** Marks the position of a draft that affects an existing object. */
export function asIndirect(position: FilePosition | undefined): FilePosition | undefined {
  return position && { ...position, isIndirect: true }
}
