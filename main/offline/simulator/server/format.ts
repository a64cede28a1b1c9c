import type { KubeObject } from '#shared/kube/index.ts'
import type { ServedResource } from '../catalog/served.ts'
import { type Cell, type ColumnDefinition, getRowConditions } from '../tables/index.ts'
import { badRequest, StatusError } from './status.ts'

/** The response format: full objects, metadata only, or Table rows. */
export type ResponseFormat =
  | { readonly kind: 'object' }
  | { readonly kind: 'metadata' }
  | { readonly kind: 'table'; readonly include: 'None' | 'Metadata' | 'Object' }

interface MediaType {
  readonly type: string
  readonly parameters: ReadonlyMap<string, string>
}

export function parseAccept(header: string | undefined): readonly MediaType[] {
  return (header === undefined || header.trim() === '' ? '*/*' : header).split(',').map(part => {
    const [type = '', ...parameters] = part.split(';').map(token => token.trim())
    return {
      type: type.toLowerCase(),
      parameters: new Map(
        parameters.map(parameter => {
          const equals = parameter.indexOf('=')
          return equals < 0
            ? ([parameter, ''] as const)
            : ([parameter.slice(0, equals), parameter.slice(equals + 1)] as const)
        }),
      ),
    }
  })
}

const jsonTypes = new Set(['application/json', 'application/*', '*/*'])

/**
 * Picks the first supported format in an Accept header. Lists use `as=PartialObjectMetadataList`, while
 * watches and single objects use `as=PartialObjectMetadata`.
 * @throws StatusError 406 if none is supported, or 400 for an invalid `includeObject`
 */
export function negotiateFormat(
  accept: string | undefined,
  includeObject: string | null,
  isList: boolean,
): ResponseFormat {
  for (const { type, parameters } of parseAccept(accept)) {
    if (!jsonTypes.has(type)) continue
    const targetKind = parameters.get('as')
    if (targetKind === undefined) return { kind: 'object' }
    if (parameters.get('g') !== 'meta.k8s.io' || parameters.get('v') !== 'v1') continue
    if (targetKind === 'Table') return { kind: 'table', include: readInclude(includeObject) }
    if (targetKind === (isList ? 'PartialObjectMetadataList' : 'PartialObjectMetadata'))
      return { kind: 'metadata' }
  }
  const message = '406: Not Acceptable\n\nAvailable representations: application/json'
  throw new StatusError(406, 'NotAcceptable', message, { details: {} })
}

function readInclude(value: string | null): 'None' | 'Metadata' | 'Object' {
  if (!value) return 'Metadata'
  if (value === 'Metadata' || value === 'None' || value === 'Object') return value
  throw badRequest(
    `Unable to convert to Table as requested: includeObject: Invalid value: ${JSON.stringify(value)}: ` +
      `must be 'Metadata', 'Object', 'None', or empty`,
  )
}

const toPartialMetadata = (object: KubeObject): object => ({
  kind: 'PartialObjectMetadata',
  apiVersion: 'meta.k8s.io/v1',
  metadata: object.metadata,
})

interface TableRow {
  readonly cells: readonly Cell[]
  readonly object: object | null
}

function toTableRow(
  format: Extract<ResponseFormat, { kind: 'table' }>,
  resource: ServedResource,
  object: KubeObject,
  now: number,
): TableRow {
  const conditions = getRowConditions(object)
  return {
    cells: resource.print(object, now),
    ...(conditions === undefined ? {} : { conditions }),
    object:
      format.include === 'None' ? null : format.include === 'Metadata' ? toPartialMetadata(object) : object,
  }
}

/** Formats the response to a GET, or the `object` of a watch event. */
export function formatObject(
  format: ResponseFormat,
  resource: ServedResource,
  object: KubeObject,
  now: number,
  columns: readonly ColumnDefinition[] | null = resource.columns,
): object {
  switch (format.kind) {
    case 'object':
      return object
    case 'metadata':
      return toPartialMetadata(object)
    case 'table':
      return {
        kind: 'Table',
        apiVersion: 'meta.k8s.io/v1',
        metadata: { resourceVersion: object.metadata.resourceVersion },
        columnDefinitions: columns,
        rows: [toTableRow(format, resource, object, now)],
      }
  }
}

/** Formats a list item. Built-in kinds omit `apiVersion` and `kind`. */
export function formatListItem(
  format: ResponseFormat,
  resource: ServedResource,
  object: KubeObject,
  now: number,
): object {
  switch (format.kind) {
    case 'object':
      return resource.isCustom ? object : { ...object, apiVersion: undefined, kind: undefined }
    case 'metadata':
      return toPartialMetadata(object)
    case 'table':
      return toTableRow(format, resource, object, now)
  }
}
