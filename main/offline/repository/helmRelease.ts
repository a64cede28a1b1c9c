/** Renders a Flux HelmRelease whose chart is in the repository. */

import { hash } from 'node:crypto'
import { toYamlSafeJson } from '#shared/diff/index.ts'
import { getFluxSource } from '#shared/kinds/index.ts'
import { at, fieldsOf, type KubeObject, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import type { Build } from './build.ts'
import {
  type DeliveryContext,
  getDefaultNamespace,
  listDataReferences,
  withFluxMetadata,
} from './delivery.ts'
import { resolveReference } from './fileTree.ts'
import { renderChart } from './helm.ts'
import { mergeImages } from './kustomize.ts'
import { keyOf, parseOutput, splitDocuments, toBuiltObject } from './objects.ts'
import { BuildError } from './omissions.ts'
import { unsupported } from './sources.ts'
import type { BuiltObject } from './types.ts'

export const remoteChartMessage =
  'The chart’s objects were not checked, because Gatehouse does not download charts.'

/** @throws BuildError */
export async function renderHelmRelease(
  context: DeliveryContext,
  release: BuiltObject,
): Promise<readonly BuiltObject[]> {
  const { build, sources, known } = context
  const { object } = release
  const source = getFluxSource(object)
  if (source === null) throw new BuildError('buildFailed', 'spec.chart or spec.chartRef is required.')
  for (const reference of [source, ...listDataReferences(object)]) {
    const input = known.find(reference)
    const { spec, data, stringData } = fieldsOf(input?.object)
    build.inputs.push(spec, data, stringData, input?.unknown)
  }
  if (source.kind === 'ExternalArtifact' || source.kind === 'HelmChart')
    throw unsupported(build, `its chart comes from ${source.kind} ${source.name}`)
  if (source.kind !== 'GitRepository') throw new BuildError('remote', remoteChartMessage)
  const chart = at(object, 'spec', 'chart', 'spec')
  const { tree, path: folder, root } = sources.openFlux(build, source, textAt(chart, 'chart'))
  if (tree.find(folder)?.type !== 'folder') throw unsupported(build, 'its chart is an archive')
  const files = stringsOf(at(chart, 'valuesFiles'))
    .map(path => resolveReference(root, path))
    .filter(path => at(chart, 'ignoreMissingValuesFiles') !== true || tree.find(path) !== null)
    .map(path => build.read(tree, path))
  let objects = await renderChart(build, {
    tree,
    folder,
    releaseName: getReleaseName(object),
    namespace: getDefaultNamespace(object),
    values: [
      ...files,
      ...(await loadValues(context, object)),
      toYamlSafeJson(at(object, 'spec', 'values') ?? {}),
    ],
    replacesDefaults: files.length > 0,
    skipsCrds: at(object, 'spec', 'install', 'crds') === 'Skip',
  })
  for (const renderer of listAt(object, 'spec', 'postRenderers'))
    objects = await postRender(build, objects, at(renderer, 'kustomize'), release)
  return objects.map(built => withFluxMetadata(built, object))
}

/** Helm allows 53 characters, so helm-controller shortens longer names. */
export function getReleaseName({ spec, metadata }: KubeObject): string {
  const name =
    textAt(spec, 'releaseName') || [textAt(spec, 'targetNamespace'), metadata.name].filter(Boolean).join('-')
  return name.length <= 53 ? name : `${name.slice(0, 40)}-${hash('sha256', name).slice(0, 12)}`
}

async function loadValues(
  { build, readData }: DeliveryContext,
  release: KubeObject,
): Promise<readonly string[]> {
  const values: string[] = []
  for (const reference of listDataReferences(release)) {
    const label = formatResultObject(reference)
    const found = await readData(reference)
    if (found === 'absent' && reference.isOptional) continue
    if (found === 'absent')
      throw new BuildError('buildFailed', `${label}, which supplies values, does not exist.`)
    if (found === 'unknown' || found.unknown !== undefined || reference.kind === 'Secret')
      throw unsupported(build, `the values from ${label} are unknown`)
    if (textAt(reference.entry, 'targetPath') !== '')
      throw unsupported(build, 'Gatehouse does not evaluate targetPath')
    const key = textAt(reference.entry, 'valuesKey') || 'values.yaml'
    const text = at(found.object, 'data', key)
    if (typeof text === 'string') values.push(text)
    else if (!reference.isOptional) throw new BuildError('buildFailed', `${label} has no key ${key}.`)
  }
  return values
}

async function postRender(
  build: Build,
  objects: readonly BuiltObject[],
  settings: unknown,
  release: BuiltObject,
): Promise<readonly BuiltObject[]> {
  // Only inline patches are passed on, so the build names no other file.
  const patches = listAt(settings, 'patches').map(entry => ({
    patch: textAt(entry, 'patch'),
    target: at(entry, 'target'),
  }))
  const files = new Map([
    ['objects.yaml', objects.map(({ object }) => `---\n${toYamlSafeJson(object)}\n`).join('')],
    [
      'kustomization.yaml',
      toYamlSafeJson({
        resources: ['objects.yaml'],
        patches,
        images: mergeImages([], listAt(settings, 'images')),
      }),
    ],
  ])
  const locators = new Map(objects.map(({ object, locate }) => [keyOf(object), locate]))
  return splitDocuments(await build.tools.kustomize(files, '.'))
    .flatMap(parseOutput)
    .map(fields => {
      const { object, locate } = toBuiltObject(fields, release.locate)
      return { object, locate: locators.get(keyOf(object)) ?? locate }
    })
}
