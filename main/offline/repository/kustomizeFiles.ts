/**
 * Collects the files of a kustomization, and checks every path that kustomize would load. Each file that can name
 * a path is written again from its parsed value, so kustomize cannot read it differently.
 * Source: the calls of `Loader.Load` and `Loader.New` in kustomize/api 0.21.
 */

import { posix } from 'node:path'
import { toYamlSafeJson } from '#shared/diff/index.ts'
import { withoutCredentials } from '#shared/gitops/index.ts'
import { type Fields, fieldsOf, isMapping, listOf, stringsOf, textAt } from '#shared/kube/index.ts'
import { readValues } from '#shared/manifest/objects.ts'
import type { Build } from './build.ts'
import { type FileTree, joinPath, resolveReference, type SourceFile, textOf } from './fileTree.ts'
import { repositoryLimits } from './limits.ts'
import { readSettings } from './objects.ts'
import { BuildError } from './omissions.ts'
import { locateText } from './origins.ts'

export const kustomizationNames: readonly string[] = [
  'kustomization.yaml',
  'kustomization.yml',
  'Kustomization',
]

export function findKustomization(tree: FileTree, folder: string): string | undefined {
  return tree
    .list(folder)
    .find(({ type, path }) => type === 'file' && kustomizationNames.includes(posix.basename(path)))?.path
}

/** Go matches field names in any case, including the letters that Unicode folds to s and k. */
const foldCase = (name: string): string => name.toUpperCase().toLowerCase()

/** The items of every field with one of the lowercase names. */
function itemsOf(value: unknown, ...names: readonly string[]): readonly unknown[] {
  return Object.entries(fieldsOf(value)).flatMap(([name, item]) =>
    names.includes(foldCase(name)) ? item : [],
  )
}

export const isRemote = (reference: string): boolean =>
  /^(?:[a-z][\w+.-]*:\/\/|https?:|git::|[\w-]+@|github\.com[/:])/i.test(reference)

const isInline = (entry: string): boolean => entry.includes('\n') || entry.startsWith('{')

/** The data files that a kustomization or the configuration of a built-in plugin names. */
function listDataFiles(settings: unknown): readonly string[] {
  const nested = itemsOf(
    settings,
    'patches',
    'patchesjson6902',
    'replacements',
    'openapi',
    'configmapgenerator',
    'secretgenerator',
  )
  const paths = itemsOf(settings, 'path', 'paths', 'targetfilepath', 'env', 'envs', 'crds', 'configurations')
  // A generator's file can have the form KEY=PATH.
  const files = stringsOf(itemsOf(settings, 'files')).map(entry => entry.slice(entry.indexOf('=') + 1))
  return [...stringsOf(paths), ...files, ...nested.flatMap(listDataFiles)].filter(path => path !== '')
}

/** The local files and folders that a kustomization names. They may not exist. */
export function listReferences(settings: Fields, folder: string): readonly string[] {
  const entries = itemsOf(
    settings,
    'resources',
    'bases',
    'components',
    'patchesstrategicmerge',
    'generators',
    'transformers',
    'validators',
  )
  return [...stringsOf(entries), ...listDataFiles(settings)]
    .filter(entry => !isRemote(entry) && !isInline(entry))
    .map(entry => joinPath(folder, entry))
}

/** One kustomization, while its entries are checked. */
interface Layer {
  readonly folder: string
  /** Null if the kustomization is generated. */
  readonly file: SourceFile | null
  /** The folders that include this one, and then its own. */
  readonly chain: readonly string[]
  loadCount: number
}

export class KustomizeFiles {
  readonly files = new Map<string, SourceFile | string>()
  /** The files that define objects, as opposed to patches. */
  readonly resources = new Set<SourceFile>()
  /** Objects were left out, so a patch may lack its target. */
  isPartial = false
  readonly #tree: FileTree
  readonly #build: Build
  readonly #loadCounts = new Map<string, number>()

  constructor(tree: FileTree, build: Build) {
    this.#tree = tree
    this.#build = build
  }

  /**
   * @param settings replaces the folder's kustomization file
   * @returns the number of files that kustomize will load
   * @throws BuildError
   */
  add(folder: string, settings?: Fields, parents: readonly string[] = []): number {
    const chain = [...parents, folder]
    if (parents.includes(folder))
      throw new BuildError('buildFailed', `The kustomizations form a cycle: ${chain.join(' → ')}.`)
    if (chain.length > repositoryLimits.depth)
      throw new BuildError(
        'refused',
        `Kustomizations are nested more than ${repositoryLimits.depth} levels deep.`,
      )
    const known = this.#loadCounts.get(folder)
    if (known !== undefined) return known
    const path = findKustomization(this.#tree, folder)
    if (
      kustomizationNames.filter(name =>
        this.#tree.list(folder).some(entry => entry.path === joinPath(folder, name)),
      ).length > 1
    )
      throw new BuildError('buildFailed', `${folder} has more than one kustomization file.`)
    const file = path === undefined ? null : this.#build.read(this.#tree, path)
    const fields = settings ?? (file && readSettings(file))
    if (fields === null) throw new BuildError('buildFailed', `${folder} has no kustomization file.`)
    const layer: Layer = { folder, file, chain, loadCount: 1 }
    const checked = Object.entries(fields).map(([name, value]) => [
      name,
      Array.isArray(value) ? this.#checkList(layer, foldCase(name), value) : value,
    ])
    this.#addDataFiles(layer, fields)
    // A kustomization takes effect after the files that it names.
    if (file !== null && this.#build.files.delete(file)) this.#build.files.add(file)
    this.files.set(
      path ?? joinPath(folder, 'kustomization.yaml'),
      toYamlSafeJson(Object.fromEntries(checked)),
    )
    if (layer.loadCount > repositoryLimits.buildFiles)
      throw new BuildError(
        'refused',
        `The build loads more than ${repositoryLimits.buildFiles.toLocaleString('en')} files. Split it into smaller parts.`,
      )
    this.#loadCounts.set(folder, layer.loadCount)
    return layer.loadCount
  }

  #checkList(layer: Layer, field: string, items: readonly unknown[]): readonly unknown[] {
    const mapEntries = (check: (entry: string) => readonly string[], entries = items): readonly unknown[] =>
      entries.flatMap(entry => this.#at(layer, String(entry), () => check(String(entry))))
    switch (field) {
      case 'resources':
      case 'bases':
        return mapEntries(entry =>
          isRemote(entry) ? this.#omit(layer, entry, remoteError(entry)) : [this.#addResource(layer, entry)],
        )
      case 'components':
        return mapEntries(entry => [this.#addResource(layer, entry)])
      case 'patchesstrategicmerge':
        return mapEntries(entry => [
          isInline(entry) ? this.#addText(layer, entry) : this.#addFile(layer, entry),
        ])
      case 'generators':
      case 'transformers':
      case 'validators':
        return mapEntries(
          entry => this.#addPlugins(layer, entry, field === 'generators'),
          // kustomize runs inline configurations first.
          items.toSorted((a, b) => Number(isInline(String(b))) - Number(isInline(String(a)))),
        )
      case 'helmcharts':
      case 'helmchartinflationgenerator':
        this.#build.hasUnknownFiles ||= items.length > 0
        return items.flatMap(chart => {
          const name = textAt(chart, 'name') || textAt(chart, 'chartName')
          return this.#omit(
            layer,
            name,
            new BuildError(
              'unsupported',
              `The objects of the chart ${name} were not checked, because helmCharts can download charts.`,
            ),
          )
        })
      default:
        return items
    }
  }

  /** Gives an error the position of the entry that caused it. */
  #at<T>({ file }: Layer, entry: string, check: () => T): T {
    try {
      return check()
    } catch (error) {
      if (!(error instanceof BuildError) || error.position !== undefined || file === null) throw error
      throw new BuildError(error.code, error.message, locateText(file, entry))
    }
  }

  #omit({ file }: Layer, entry: string, { code, message }: BuildError): readonly never[] {
    this.isPartial = true
    this.#build.errors.push(
      new BuildError(code, message, file === null ? undefined : locateText(file, entry)),
    )
    return []
  }

  #addResource(layer: Layer, entry: string): string {
    const path = resolveLocal(layer, entry)
    const found = this.#tree.find(path)
    if (found === null) throw new BuildError('buildFailed', `${entry} does not exist.`)
    if (found.type === 'folder') {
      layer.loadCount += this.add(found.path, undefined, layer.chain)
      // The copy has no links.
      return `./${posix.relative(`/${layer.folder}`, `/${found.path}`)}`
    }
    this.resources.add(this.#tree.read(path))
    return this.#addFile(layer, entry)
  }

  #addDataFiles(layer: Layer, settings: unknown): void {
    // A literal that is listed under `files` by mistake must not be quoted.
    for (const entry of itemsOf(settings, 'secretgenerator').flatMap(listDataFiles))
      this.#at(layer, entry, () => {
        if (this.#tree.find(resolveLocal(layer, entry)) === null)
          throw new BuildError('buildFailed', 'A file of secretGenerator does not exist.')
      })
    for (const entry of listDataFiles(settings)) this.#at(layer, entry, () => this.#addFile(layer, entry))
  }

  #addFile(layer: Layer, entry: string): string {
    const path = resolveLocal(layer, entry)
    const file = this.#build.read(this.#tree, path)
    // An original must not replace the checked form of a file.
    if (!this.files.has(path)) this.files.set(path, file)
    layer.loadCount++
    return entry
  }

  #addText({ folder }: Layer, text: string): string {
    const name = `.gatehouse-inline-${this.files.size}.yaml`
    this.files.set(joinPath(folder, name), text)
    return name
  }

  /** Only built-in plugins run. A generator can be left out, but a transformer could change any object. */
  #addPlugins(layer: Layer, entry: string, isGenerator: boolean): readonly string[] {
    const path = isInline(entry) ? null : resolveLocal(layer, entry)
    // A folder could patch a configuration after it was checked.
    const isFolder = path !== null && this.#tree.find(path)?.type === 'folder'
    const parsed = isFolder
      ? null
      : readValues(path === null ? entry : textOf(this.#build.read(this.#tree, path)))
    if (parsed?.ok === false)
      throw new BuildError('buildFailed', `The plugin configuration is invalid. ${parsed.message}`)
    const configs = listOf(parsed?.values).filter(value => value !== null)
    if (parsed === null || !configs.every(isBuiltInPlugin)) {
      const error = new BuildError(
        'unsupported',
        `${path ?? 'An inline configuration'} may need a Kustomize plugin, and Gatehouse runs none. Build it yourself, and check the output.`,
      )
      this.#build.hasUnknownFiles = true
      if (isGenerator) return this.#omit(layer, entry, error)
      throw error
    }
    return configs.map(config => {
      this.#addDataFiles(layer, config)
      return this.#addText(layer, toYamlSafeJson(config))
    })
  }
}

function isBuiltInPlugin(config: unknown): boolean {
  // A YAML merge key could add fields that were not checked.
  return (
    isMapping(config) &&
    config.apiVersion === 'builtin' &&
    /^(?:\w+Transformer|ConfigMapGenerator|SecretGenerator)$/.test(textAt(config, 'kind')) &&
    !JSON.stringify(config).includes('"<<"')
  )
}

const remoteError = (entry: string): BuildError =>
  new BuildError(
    'remote',
    `${withoutCredentials(entry)} was not checked, because Gatehouse downloads nothing.`,
  )

function resolveLocal({ folder }: Layer, entry: string): string {
  if (isRemote(entry)) throw remoteError(entry)
  return resolveReference(folder, entry)
}
