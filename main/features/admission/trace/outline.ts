import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { type Fields, isMapping, type JsonObject } from '#shared/kube/index.ts'
import { getSingleObject, type ManifestResult } from './manifest.ts'
import { containsCredential } from './mask.ts'

/** Above this many characters, parsed objects stay in the worker. Copying a large object blocks both threads. */
export const largeTextThreshold = 100_000

/** The full text of objects that were reduced to an outline (apiVersion, kind, name and namespace). */
export interface FullManifests {
  readonly object?: string
  readonly oldObject?: string
}

/** Reduces a manifest's objects to the fields that are needed to build a request. */
export function outlineManifest(manifest: ManifestResult): ManifestResult {
  if (manifest.type === 'invalid') return manifest
  const objects = manifest.objects.map(({ object, line }) => ({ object: toOutline(object), line }))
  return { ...manifest, objects }
}

function toOutline(object: Fields): Fields {
  const fields = pickScalars(object, 'apiVersion', 'kind', 'metadata')
  if (!isMapping(object.metadata)) return fields
  return { ...fields, metadata: pickScalars(object.metadata, 'name', 'namespace', 'generateName') }
}

/** Picks the named fields. Objects and arrays become `[]`, which is small but still not a valid scalar. */
function pickScalars(object: Fields, ...names: readonly string[]): Fields {
  const fields = Object.entries(object).filter(([name]) => names.includes(name))
  return Object.fromEntries(
    fields.map(([name, value]) => [name, value && typeof value === 'object' ? [] : value]),
  )
}

/** Restores a request's outlined objects from their manifests, keeping the request's name and namespace. */
export function restoreRequest(
  request: TraceRequest,
  manifests: FullManifests | undefined,
  parse: (text: string) => ManifestResult,
): TraceRequest {
  if (manifests === undefined) return request
  return {
    ...request,
    object: restoreObject(request.object, manifests.object, parse),
    oldObject: restoreObject(request.oldObject, manifests.oldObject, parse),
  }
}

function restoreObject(
  outlined: JsonObject | null,
  text: string | undefined,
  parse: (text: string) => ManifestResult,
): JsonObject | null {
  if (text === undefined || outlined === null) return outlined
  const parsed = getSingleObject(parse(text))
  if (parsed.type === 'invalid') throw new Error('The parsed input unexpectedly contains no object.')
  const { object } = parsed
  const fullMetadata = isMapping(object.metadata) ? object.metadata : {}
  const metadata = isMapping(outlined.metadata) ? { ...fullMetadata, ...outlined.metadata } : object.metadata
  return { ...object, ...(metadata === undefined ? {} : { metadata }) } as unknown as JsonObject
}

/** The objects as JSON for the renderer to parse. Undefined if they are small or must be masked. */
export function serializeIfLarge(objects: readonly (JsonObject | null)[]): string | undefined {
  if (objects.some(object => object?.kind === 'Secret' || containsCredential(object))) return undefined
  const text = JSON.stringify(objects)
  return text.length > largeTextThreshold ? text : undefined
}
