import { getOrCreate } from '#shared/async/index.ts'
import { at, type JsonObject, objectAt, objectsAt } from '#shared/kube/index.ts'
import { CustomKind } from './customResource.ts'

export interface CrdOptions {
  /** The API server's minor version. */
  readonly minor: number
}

/** Keyed by CRD object and then by version, so that CEL rules are not recompiled for every request. */
const cache = new WeakMap<object, Map<string, CustomKind | null>>()

/** Returns null if the CRD is malformed or does not define the version. */
export function readCustomKind(
  crd: object,
  version: string,
  options: CrdOptions = { minor: 36 },
): CustomKind | null {
  const kindsByVersion = getOrCreate(cache, crd, () => new Map())
  return getOrCreate(kindsByVersion, `${options.minor}/${version}`, () => {
    const spec = objectAt(crd, 'spec')
    const versionSpec = objectsAt(spec, 'versions').find(({ name }) => name === version)
    const hasGroupAndKind = typeof spec.group === 'string' && typeof at(spec, 'names', 'kind') === 'string'
    return versionSpec && hasGroupAndKind ? new CustomKind(spec, versionSpec, options.minor) : null
  })
}

/** Converts an object to `version`. Returns null if that version is unknown or needs a webhook. */
export function convertCustomResource(
  customKind: CustomKind,
  object: JsonObject,
  version: string,
): JsonObject | null {
  if (!customKind.versions.includes(version)) return null
  if (customKind.conversion === 'Webhook' && version !== customKind.kind.version) return null
  return { ...object, apiVersion: `${customKind.kind.group}/${version}` }
}
