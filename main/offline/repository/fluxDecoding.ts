/** Flux decodes its input into Go types, which accept some mistakes that kustomize and kubectl reject. */

import { getBuiltInSchema } from '#main/offline/simulator/catalog/builtIn.ts'
import { dropUnknownFields } from '#shared/apiserver/schema/builtIn.ts'
import { getOrCreate } from '#shared/async/index.ts'
import {
  type Fields,
  fieldsOf,
  isMapping,
  type KubeObject,
  ownValue,
  parseApiVersion,
  toManifestRef,
} from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import type { Build } from './build.ts'
import type { BuiltObject } from './types.ts'

/** A Go type, or a list of it. `text` is a string or a map of strings. Field names are in lowercase. */
type Shape = 'text' | 'any' | { readonly [field: string]: Shape }

const all = (shape: Shape, names: string): Record<string, Shape> =>
  Object.fromEntries(
    names
      .toLowerCase()
      .split(' ')
      .map(name => [name, shape]),
  )

/** Source: `Kustomization` in kustomize/api 0.21. */
const kustomizationShape: Shape = {
  ...all('text', 'namePrefix nameSuffix namespace commonLabels commonAnnotations resources components bases'),
  ...all('any', 'apiVersion kind metadata openapi patchesStrategicMerge replacements vars sortOptions crds'),
  ...all('any', 'helmGlobals helmCharts helmChartInflationGenerator'),
  ...all('any', 'configurations generators transformers validators buildMetadata'),
  ...all(all('text', 'name newName newTag tagSuffix digest'), 'images imageTags'),
  ...all(all('any', 'path patch target options'), 'patches patchesJson6902'),
  ...all(
    all('any', 'name namespace behavior literals files envs env options type'),
    'configMapGenerator secretGenerator',
  ),
  labels: { pairs: 'text', ...all('any', 'includeSelectors includeTemplates fields') },
  replicas: { name: 'text', count: 'any' },
  generatoroptions: {
    ...all('text', 'labels annotations'),
    ...all('any', 'disableNameSuffixHash immutable'),
  },
}

/** Drops unknown fields, and turns numbers and booleans into strings. Only for the kustomization at `spec.path`. */
export function decodeSettings(build: Build, path: string, settings: Fields): Fields {
  const decode = (value: unknown, shape: Shape): unknown => {
    if (shape === 'any' || value === null) return value
    if (Array.isArray(value)) return value.map(item => decode(item, shape))
    if (!isMapping(value)) return shape === 'text' ? String(value) : value
    return Object.fromEntries(
      Object.entries(value).flatMap(([name, item]) => {
        const inner = shape === 'text' ? shape : (ownValue(shape, name.toLowerCase()) as Shape | undefined)
        if (inner !== undefined) return [[name, decode(item, inner)]]
        build.assumptions.push(`Flux ignores the unknown field ${name} in ${path}.`)
        return []
      }),
    )
  }
  return fieldsOf(decode(settings, kustomizationShape))
}

/** Flux sends these built-in kinds as they are. Source: fluxcd/pkg/ssa/normalize. */
const undecodedKinds = ['Role', 'ClusterRole', 'CustomResourceDefinition', 'APIService']
const schemas = new Map<string, ReturnType<typeof getBuiltInSchema>>()

function findSchema({ apiVersion, kind }: KubeObject): ReturnType<typeof getBuiltInSchema> {
  if (undecodedKinds.includes(kind) || !/^(?:[a-z]+\/|[a-z.]+\.k8s\.io\/)?v\w+$/.test(apiVersion)) return null
  return getOrCreate(schemas, `${apiVersion}/${kind}`, () =>
    getBuiltInSchema({ ...parseApiVersion(apiVersion), kind }),
  )
}

/** An empty variable leaves a null, which a Go map of strings holds as an empty string. */
function fillNulls<Parent extends object>(parent: Parent, ...maps: readonly string[]): Parent {
  const filled = maps.flatMap(name => {
    const entries = Object.entries(fieldsOf(fieldsOf(parent)[name]))
    return entries.some(([, value]) => value === null)
      ? [[name, Object.fromEntries(entries.map(([key, value]) => [key, value ?? '']))]]
      : []
  })
  return { ...parent, ...Object.fromEntries(filled) }
}

/** Drops what Flux does not send, and lists that as an assumption. */
export function decodeBuilt(build: Build, built: BuiltObject): BuiltObject {
  // Flux decrypts first, and the reader still needs the field that marks the object as encrypted.
  if ('sops' in built.object) return built
  const label = formatResultObject(toManifestRef(built.object))
  let { object } = built
  const { labels, ...metadata } = object.metadata
  const invalid = Object.entries(fieldsOf(labels)).find(([, value]) => typeof (value ?? '') !== 'string')
  if (invalid !== undefined) {
    build.assumptions.push(`Flux drops all labels of ${label}, because ${invalid[0]} is not a string.`)
    object = { ...object, metadata }
  }
  object = { ...object, metadata: fillNulls(object.metadata, 'labels', 'annotations') }
  if (object.apiVersion === 'v1') object = fillNulls(object, 'data', 'stringData')
  const schema = findSchema(object)
  if (schema === null) return { ...built, object }
  const { value, dropped } = dropUnknownFields(schema, object)
  for (const field of dropped) build.assumptions.push(`Flux drops the unknown field ${field} of ${label}.`)
  return { ...built, object: value }
}
