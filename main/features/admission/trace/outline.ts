import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { type Fields, isMapping, type JsonObject } from '#shared/kube/index.ts'
import { type Manifest, oneObject } from './manifest.ts'
import { holdsCredential } from './mask.ts'

/** Above this many characters, parsed objects stay in the worker. Copying a large object blocks both threads. */
export const largeText = 100_000

/** The manifests of a request's outlined objects. */
export interface OutlinedTexts {
  readonly object?: string
  readonly oldObject?: string
}

/** Reduces a manifest's objects to the fields that are needed to build a request. */
export function outlineOf(manifest: Manifest): Manifest {
  if (manifest.type === 'invalid') return manifest
  return {
    ...manifest,
    objects: manifest.objects.map(({ object, line }) => ({ object: outline(object), line })),
  }
}

function outline({ apiVersion, kind, metadata }: Fields): Fields {
  return {
    ...standIn('apiVersion', apiVersion),
    ...standIn('kind', kind),
    ...(isMapping(metadata)
      ? {
          metadata: {
            ...standIn('name', metadata.name),
            ...standIn('namespace', metadata.namespace),
            ...standIn('generateName', metadata.generateName),
          },
        }
      : standIn('metadata', metadata)),
  }
}

/** Keeps a scalar field. Any other value becomes an empty list. */
function standIn(field: string, value: unknown): Fields {
  if (value === undefined) return {}
  return { [field]: typeof value === 'object' && value !== null ? [] : value }
}

/** Restores a request's outlined objects from their manifests, keeping the request's name and namespace. */
export function completed(
  request: TraceRequest,
  texts: OutlinedTexts | undefined,
  read: (text: string) => Manifest,
): TraceRequest {
  if (texts === undefined) return request
  return {
    ...request,
    object: whole(request.object, texts.object, read),
    oldObject: whole(request.oldObject, texts.oldObject, read),
  }
}

function whole(
  outlined: JsonObject | null,
  text: string | undefined,
  read: (text: string) => Manifest,
): JsonObject | null {
  if (text === undefined || outlined === null) return outlined
  const found = oneObject(read(text))
  if (found.type === 'invalid') throw new Error('The parsed input unexpectedly contains no object.')
  const { object } = found
  const own = isMapping(object.metadata) ? object.metadata : {}
  const metadata = isMapping(outlined.metadata) ? { ...own, ...outlined.metadata } : object.metadata
  return { ...object, ...(metadata === undefined ? {} : { metadata }) } as unknown as JsonObject
}

/** The objects as JSON for the renderer to parse. Undefined if they are small or must be masked. */
export function asText(objects: readonly (JsonObject | null)[]): string | undefined {
  if (objects.some(object => object?.kind === 'Secret' || holdsCredential(object))) return undefined
  const text = JSON.stringify(objects)
  return text.length > largeText ? text : undefined
}
