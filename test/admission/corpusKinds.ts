import type { KubeObject } from '#shared/kube/index.ts'
import type { CorpusObject } from './corpus.ts'
import { fieldsOf, listOf, textOf } from './json.ts'

/** Larger CRDs are skipped because they take seconds to become served. */
const maxCrdSize = 300_000

/** Returns the corpus CRDs that can be installed. */
export function findInstallableCrds(corpus: readonly CorpusObject[]): readonly KubeObject[] {
  const crds = corpus
    .map(({ object }) => object)
    .filter(({ kind, apiVersion }) => `${apiVersion} ${kind}` === crdType)
    // Skips an upstream test fixture that sets every CRD field, with contradictory values.
    .filter(({ spec }) => listOf(fieldsOf(spec).versions).every(isVersion))
    .filter(object => JSON.stringify(object).length < maxCrdSize)
    .map(withoutWebhook)
  return [...new Map(crds.map(object => [object.metadata.name, object])).values()]
}

const crdType = 'apiextensions.k8s.io/v1 CustomResourceDefinition'

const isVersion = (version: unknown): boolean => /^v\d/.test(textOf(fieldsOf(version).name))

/** Removes the conversion webhook, which is not running in tests. */
function withoutWebhook(object: KubeObject): KubeObject {
  const { conversion: _, ...spec } = fieldsOf(object.spec)
  const { status: __, ...rest } = object
  return { ...rest, spec }
}

/** Generates custom resources for each CRD, ranging from empty to thoroughly invalid. */
export function generateCustomObjects(crds: readonly KubeObject[]): readonly CorpusObject[] {
  return crds.flatMap(crd => {
    const { group, names, versions } = fieldsOf(crd.spec)
    const kind = textOf(fieldsOf(names).kind)
    return listOf(versions).flatMap(version => {
      const { name, served, storage, schema } = fieldsOf(version)
      if (served !== true) return []
      const apiVersion = `${textOf(group)}/${textOf(name)}`
      return generateBodies(fieldsOf(schema).openAPIV3Schema, storage === true).map((content, index) => ({
        id: `${apiVersion} ${kind}#${index}`,
        object: { apiVersion, kind, metadata: { name: 'generated' }, ...content } as KubeObject,
      }))
    })
  })
}

/** Only the storage version gets a full sample, because other versions lose their extra fields on write. */
const generateBodies = (schema: unknown, isStorageVersion: boolean): readonly object[] => {
  const {
    apiVersion: _,
    kind: __,
    metadata: ___,
    status: ____,
    ...sample
  } = fieldsOf(generateSample(schema, 0))
  return [
    {},
    { spec: {}, unknown: { a: 1 } },
    { spec: 'text' },
    ...(isStorageVersion ? [sample] : []),
    fieldsOf(corruptTypes(sample)),
  ]
}

/** Generates a value that satisfies the schema's types and enums. */
function generateSample(schema: unknown, depth: number): unknown {
  const {
    type,
    properties,
    items,
    enum: choices,
    default: defaultValue,
    additionalProperties,
  } = fieldsOf(schema)
  if (defaultValue !== undefined) return defaultValue
  if (Array.isArray(choices)) return choices[0]
  if (fieldsOf(schema)['x-kubernetes-int-or-string'] === true) return 1
  switch (type) {
    case 'object': {
      if (depth > 4) return {}
      const entries = Object.entries(fieldsOf(properties)).map(([name, property]) => [
        name,
        generateSample(property, depth + 1),
      ])
      if (additionalProperties !== undefined)
        entries.push(['key', generateSample(additionalProperties, depth + 1)])
      return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
    }
    case 'array':
      return depth > 4 ? [] : [generateSample(items, depth + 1)]
    case 'string':
      return 'text'
    case 'integer':
    case 'number':
      return 1
    case 'boolean':
      return true
    default:
      return undefined
  }
}

/** Replaces roughly every third value with one of the wrong type. */
function corruptTypes(value: unknown, counter = { count: 0 }): unknown {
  counter.count++
  if (Array.isArray(value)) return value.map(item => corruptTypes(item, counter))
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(
      Object.entries(value).map(([name, child]) => [name, corruptTypes(child, counter)]),
    )
  if (counter.count % 3 !== 0) return value
  return typeof value === 'string' ? 7 : 'wrong-type'
}
