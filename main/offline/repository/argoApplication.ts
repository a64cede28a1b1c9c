/** Renders an Argo CD Application. Source: Argo CD, reposerver/repository and util/kustomize. */

import { posix } from 'node:path'
import { RE2JS } from 're2js'
import { toYamlSafeJson } from '#shared/diff/index.ts'
import { getArgoSources } from '#shared/kinds/index.ts'
import {
  at,
  type Fields,
  fieldsOf,
  isMapping,
  type KubeObject,
  listOf,
  omitUndefined,
  stringOf,
  stringsOf,
  textAt,
  tryParseJson,
} from '#shared/kube/index.ts'
import type { Build } from './build.ts'
import { type DeliveryContext, getDefaultNamespace } from './delivery.ts'
import { joinPath, resolveReference, type SourceFile, textOf, walk } from './fileTree.ts'
import { isChart, renderChart } from './helm.ts'
import { remoteChartMessage } from './helmRelease.ts'
import { buildKustomization, mergeImages } from './kustomize.ts'
import { findKustomization, isRemote } from './kustomizeFiles.ts'
import { keyOf, readFileObjects, readSettings } from './objects.ts'
import { BuildError } from './omissions.ts'
import { type SourcePath, unsupported } from './sources.ts'
import type { BuiltObject } from './types.ts'

/** The options that are applied, or that do not change the result. Any other makes the source unchecked. */
const supportedOptions: Readonly<Record<string, readonly string[]>> = {
  helm: [
    'valueFiles',
    'values',
    'valuesObject',
    'parameters',
    'releaseName',
    'namespace',
    'ignoreMissingValueFiles',
    'skipCrds',
    'skipTests',
    'version',
    'passCredentials',
  ],
  kustomize: [
    'namePrefix',
    'nameSuffix',
    'namespace',
    'images',
    'replicas',
    'patches',
    'components',
    'commonLabels',
    'commonAnnotations',
    'labelWithoutSelector',
    'labelIncludeTemplates',
    'forceCommonLabels',
    'forceCommonAnnotations',
    'version',
  ],
}

/** If two sources define an object, the later one decides. @throws BuildError */
export async function renderApplication(
  context: DeliveryContext,
  application: BuiltObject,
): Promise<readonly BuiltObject[]> {
  const sources = getArgoSources(application.object)
  if (sources.length === 0) throw unsupported(context.build, 'it has no spec.source')
  const objects = new Map<string, BuiltObject>()
  for (const source of sources) {
    if (source.ref && !source.path && !source.chart) continue
    try {
      for (const built of await renderSource(context, application, source))
        objects.set(keyOf(built.object), built)
    } catch (error) {
      if (!(error instanceof BuildError)) throw error
      context.build.errors.push(error)
      context.build.isStopped = true
    }
  }
  return [...objects.values()]
}

async function renderSource(
  context: DeliveryContext,
  { object, locate }: BuiltObject,
  source: Fields,
): Promise<readonly BuiltObject[]> {
  const { build, sources } = context
  if (source.chart) {
    // A change to a values file changes the chart's objects.
    readValueFiles(context, object, source, null)
    throw new BuildError('remote', remoteChartMessage)
  }
  const location = sources.openArgo(build, source, textAt(source, 'path'))
  const { tree, path: folder } = location
  if (tree.find(folder)?.type !== 'folder')
    throw new BuildError('buildFailed', `The path ${folder} is not a folder.`)
  const feature = findUnsupportedFeature(object, source, location)
  if (feature !== undefined) throw unsupported(build, `Gatehouse does not evaluate ${feature}`)
  const kustomization = findKustomization(tree, folder)
  const isDirectory = ['recurse', 'include', 'exclude'].some(field => at(source, 'directory', field))
  if (kustomization !== undefined && !source.helm && !isDirectory) {
    const settings = addOverrides(readSettings(build.read(tree, kustomization)), fieldsOf(source.kustomize))
    return buildKustomization(build, { tree, folder, settings, locateDelivery: locate })
  }
  if (source.kustomize) throw new BuildError('buildFailed', `${folder} has no kustomization file.`)
  if (!source.helm && (isDirectory || !isChart(tree, folder)))
    return readDirectory(build, location, fieldsOf(source.directory))
  const helm = fieldsOf(source.helm)
  return renderChart(build, {
    tree,
    folder,
    releaseName: stringOf(helm.releaseName) || object.metadata.name,
    namespace: stringOf(helm.namespace) || getDefaultNamespace(object) || 'default',
    values: [
      ...readValueFiles(context, object, source, location),
      helm.valuesObject ? toYamlSafeJson(helm.valuesObject) : stringOf(helm.values),
    ],
    flags: listOf(helm.parameters).map(toHelmFlag),
    skipsCrds: helm.skipCrds === true,
  })
}

function findUnsupportedFeature(
  { metadata }: KubeObject,
  source: Fields,
  { tree, path }: SourcePath,
): string | undefined {
  if (source.plugin) return 'plugins'
  if (/\$\{?(?:ARGOCD|KUBE)_/.test(JSON.stringify(source))) return 'build environment variables'
  const options = Object.entries(supportedOptions).flatMap(([tool, names]) =>
    Object.entries(fieldsOf(source[tool])).flatMap(([name, value]) =>
      value && !names.includes(name) ? `${tool}.${name}` : [],
    ),
  )
  const overrideFiles = ['.argocd-source.yaml', `.argocd-source-${metadata.name}.yaml`]
  return options[0] ?? overrideFiles.find(name => tree.find(joinPath(path, name)) !== null)
}

function toHelmFlag(parameter: unknown): string {
  const value = String(at(parameter, 'value') ?? '')
  const escaped = /^\{.*\}$/s.test(value) ? value : value.replace(/(?<!\\),/g, '\\,')
  const flag = at(parameter, 'forceString') === true ? '--set-string' : '--set'
  return `${flag}=${textAt(parameter, 'name')}=${escaped}`
}

/** @param chart null for a remote chart, of which only the files of other sources (`$REF/PATH`) are read */
function readValueFiles(
  { build, sources }: DeliveryContext,
  application: KubeObject,
  source: Fields,
  chart: SourcePath | null,
): readonly SourceFile[] {
  const isOptional = at(source, 'helm', 'ignoreMissingValueFiles') === true
  return stringsOf(at(source, 'helm', 'valueFiles')).flatMap(entry => {
    if (isRemote(entry) || /[*?[]/.test(entry))
      throw unsupported(build, 'a values file is a URL or a pattern')
    const [, name, referencedPath = ''] = /^\$([^/]+)\/(.+)/.exec(entry) ?? []
    const referenced =
      name === undefined ? undefined : getArgoSources(application).find(({ ref }) => ref === name)
    if (referenced !== undefined) {
      try {
        const { tree, path } = sources.openArgo(build, referenced, referencedPath)
        return build.read(tree, path)
      } catch (error) {
        if (isOptional && error instanceof BuildError && error.code === 'buildFailed') return []
        throw error
      }
    }
    if (chart === null) return []
    const path = entry.startsWith('/')
      ? resolveReference(chart.root, entry.slice(1))
      : resolveReference(chart.path, entry)
    return isOptional && chart.tree.find(path) === null ? [] : build.read(chart.tree, path)
  })
}

/** What `kustomize edit` does for each option. */
function addOverrides(own: Fields, options: Fields): Fields {
  const { namePrefix, nameSuffix, namespace, commonLabels, labelWithoutSelector, labelIncludeTemplates } =
    options
  const replicas = listOf(options.replicas).map(entry => ({
    name: at(entry, 'name'),
    count: Number(at(entry, 'count')),
  }))
  const labels = labelWithoutSelector
    ? {
        labels: [
          ...listOf(own.labels),
          { pairs: commonLabels, includeTemplates: labelIncludeTemplates === true },
        ],
      }
    : { commonLabels: { ...fieldsOf(own.commonLabels), ...fieldsOf(commonLabels) } }
  return {
    ...own,
    ...omitUndefined({
      namePrefix: namePrefix || undefined,
      nameSuffix: nameSuffix || undefined,
      namespace: namespace || undefined,
    }),
    ...(commonLabels ? labels : {}),
    commonAnnotations: { ...fieldsOf(own.commonAnnotations), ...fieldsOf(options.commonAnnotations) },
    images: stringsOf(options.images).reduce(setImage, listOf(own.images)),
    replicas: [...listOf(own.replicas), ...replicas],
    patches: [...listOf(own.patches), ...listOf(options.patches)],
    components: [...new Set([...listOf(own.components), ...listOf(options.components)])],
  }
}

/** `[NAME=]IMAGE[:TAG][@DIGEST]` replaces the entry of that name. `*` keeps a part of it. */
function setImage(images: readonly unknown[], text: string): readonly unknown[] {
  const [, oldName, image, tag, digest] = /^(?:([^=]+)=)?(.*?)(?::([^:/@]+))?(?:@(.+))?$/.exec(text) ?? []
  const name = oldName ?? image
  const previous = fieldsOf(images.find(entry => at(entry, 'name') === name))
  const keep = (field: string, value: string | undefined): unknown =>
    value === '*' ? previous[field] : value
  const entry = {
    name,
    newName: oldName && keep('newName', image),
    newTag: keep('newTag', tag),
    digest: keep('digest', digest),
  }
  return mergeImages(
    images.filter(item => item !== previous),
    [entry],
  )
}

function readDirectory(
  build: Build,
  { tree, path: folder }: SourcePath,
  options: Fields,
): readonly BuiltObject[] {
  const include = compileGlob(build, stringOf(options.include) || '*')
  const exclude = compileGlob(build, stringOf(options.exclude))
  return [...walk(tree, folder, () => options.recurse === true)].flatMap(path => {
    const name = posix.relative(`/${folder}`, `/${path}`)
    if (!/\.(?:ya?ml|json|jsonnet)$/.test(name) || exclude.matches(name) || !include.matches(name)) return []
    const file = build.read(tree, path)
    if (name.endsWith('.jsonnet')) throw unsupported(build, 'Gatehouse does not evaluate Jsonnet')
    if (file.bytes.includes('+argocd:skip-file-rendering')) return []
    if (name.endsWith('.json') && !isMapping(tryParseJson(textOf(file))))
      throw new BuildError('buildFailed', 'Argo CD requires one object in each JSON file.', {
        file: file.displayPath,
        line: 1,
      })
    return readFileObjects(file) ?? []
  })
}

/** In Argo CD's patterns, `*` also matches a slash. */
function compileGlob(build: Build, glob: string): RE2JS {
  const tokens: Readonly<Record<string, string>> = {
    '*': '.*',
    '?': '.',
    '{': '(?:',
    ',': glob.includes('{') ? '|' : ',',
    '}': ')',
  }
  if (/[[\\{}]/.test(glob.replace(/\{[^[\\{}]*\}/g, '')))
    throw unsupported(build, `Gatehouse does not evaluate the pattern ${glob}`)
  return RE2JS.compile([...glob].map(char => tokens[char] ?? RE2JS.quote(char)).join(''))
}
