import type { AppErrorBody } from '#shared/errors/index.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'
import type { Plan } from './writes.ts'

export type ApiMethod = 'GET' | 'HEAD' | 'OPTIONS' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'

export type ApiAction =
  | 'get'
  | 'list'
  | 'watch'
  | 'create'
  | 'replace'
  | 'patch'
  | 'delete'
  | 'deletecollection'
  /** Proxied by the API server to a pod, service or node. */
  | 'connect'
  /** A non-resource endpoint, such as health, metrics, version or discovery. */
  | 'read'

export interface ApiOperationSummary {
  /** Method and path template: `GET /api/v1/namespaces/{namespace}/pods/{name}`. */
  readonly id: string
  readonly method: ApiMethod
  readonly path: string
  readonly action: ApiAction
  /** Empty for the core group and for non-resource endpoints. */
  readonly group: string
  /** Empty if the operation has no group version. */
  readonly version: string
  /** Empty for non-resource endpoints. */
  readonly resource: string
  /** Excludes the proxied path: `proxy` for `proxy/{path}`. */
  readonly subresource: string
  /** The request or response kind, if documented. */
  readonly kind: string
}

export interface ApiParameter {
  readonly name: string
  readonly in: 'path' | 'query'
  readonly type: 'string' | 'integer' | 'boolean'
  readonly documentation: string
  readonly isRequired: boolean
  /** May be given more than once. */
  readonly isRepeated: boolean
  /** The allowed values; empty if unrestricted. */
  readonly choices: readonly string[]
}

export interface ApiOperation extends ApiOperationSummary {
  readonly documentation: string
  readonly parameters: readonly ApiParameter[]
  readonly body: {
    /** In order of preference. */
    readonly contentTypes: readonly string[]
    readonly isRequired: boolean
    /** The group, version and kind of the request body; empty if undocumented. */
    readonly group: string
    readonly version: string
    readonly kind: string
  } | null
  /** Supported `Accept` header values, in order of preference. */
  readonly accepts: readonly string[]
  readonly isDeprecated: boolean
}

export interface ApiCatalog {
  readonly operations: readonly ApiOperationSummary[]
  /** OpenAPI documents that failed to load. Their operations are derived from discovery instead. */
  readonly failures: readonly { readonly document: string; readonly error: AppErrorBody }[]
  /** The number of documents still loading. */
  readonly pendingCount: number
}

const operationId = z.string().min(1).max(2000)
const callFields = {
  context: contextId,
  operation: operationId,
  /** Name-value pairs. A repeated parameter can appear more than once. */
  values: z.array(z.tuple([z.string().max(200), z.string().max(20_000)])).max(200),
  /** If empty, uses the operation's preferred type. */
  accept: z.string().max(300),
  contentType: z.string().max(200),
  /** Text, or base64 for protobuf and CBOR. Empty for no body. */
  body: z.string().max(16_000_000),
}
const apiCall = z.strictObject(callFields)
export type ApiCall = z.infer<typeof apiCall>

/** How a call is executed. Mutating calls use `plan`, so they are previewed and confirmed first. */
export type CallMode = 'read' | 'stream' | 'channel' | 'plan'

export interface RequestPreview {
  readonly method: ApiMethod
  /** Includes the query string. Missing parameters appear as placeholders. */
  readonly path: string
  readonly route: CallMode
  /** A POSIX shell command with `$SERVER`, `$TOKEN` and `$CA_FILE` placeholders. */
  readonly curl: string
  /** Empty if there is no kubectl equivalent. */
  readonly kubectl: string
  /** Validation errors that block the request. Body errors use the parameter name `body`. */
  readonly problems: readonly { readonly parameter: string; readonly message: string }[]
}

export interface ApiCallResponse {
  readonly status: number
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly warnings: readonly string[]
  /** The request's ID in the API server's audit log, or empty. */
  readonly auditId: string
  /** Time to response headers. */
  readonly headersMs: number
  readonly totalMs: number
  /** The number of body bytes read. */
  readonly bytes: number
  readonly contentType: string
  readonly body: string
  /** For `binary`, `body` is a hex dump of the first bytes. */
  readonly format: 'json' | 'text' | 'binary'
  readonly isTruncated: boolean
  /** Whether Secret values, or the whole body, were hidden because `reveal` was false. */
  readonly isMasked: boolean
  /** Set if the API server rejected the request. */
  readonly error?: AppErrorBody
}

/** A watch event or log line. */
export interface ApiStreamEntry {
  /** 0-based. */
  readonly seq: number
  /** Arrival time in milliseconds since the epoch. */
  readonly receivedAt: number
  /** `ADDED`, `MODIFIED`, `DELETED`, `BOOKMARK`, `ERROR`; `LINE` for text. */
  readonly type: string
  /** For example `Pod shop/web-1`. Empty for log lines. */
  readonly title: string
  readonly resourceVersion: string
  /** The log line, or the object as JSON with Secret values masked. */
  readonly text: string
}

/** Streaming response data received since the previous frame. */
export interface ApiStreamFrame
  extends Pick<ApiCallResponse, 'headers' | 'warnings' | 'auditId' | 'bytes' | 'isMasked' | 'error'> {
  readonly phase: 'connecting' | 'open' | 'ended' | 'failed'
  /** 0 until the response headers arrive. */
  readonly status: number
  readonly entries: readonly ApiStreamEntry[]
  readonly total: number
  /** The number of entries dropped because the consumer fell behind. */
  readonly droppedCount: number
}

/** Data received from a pod connection since the previous frame. */
export interface ChannelFrame {
  readonly phase: 'connecting' | 'open' | 'ended' | 'failed'
  readonly protocol: string
  readonly messages: readonly {
    readonly seq: number
    readonly receivedAt: number
    /** `stdout`, `stderr`, `status`; `port 8080`. */
    readonly channel: string
    readonly bytes: number
    /** Text, or hex for binary data. Long messages are truncated. */
    readonly text: string
  }[]
  readonly total: number
  readonly droppedCount: number
  /** The WebSocket close code. */
  readonly code?: number
  readonly error?: AppErrorBody
}

/** One field of a kind, or the kind itself. */
export interface SchemaField {
  /** Field names from the root. `[]` denotes a list item and `{}` a map value. */
  readonly path: readonly string[]
  readonly name: string
  /** A display type: `string`, `list of Container`, `map of string`, `integer (int32)`. */
  readonly type: string
  readonly documentation: string
  readonly isRequired: boolean
  readonly isNullable: boolean
  /** The list's merge type and keys; empty if unspecified. */
  readonly listType: string
  readonly listKeys: readonly string[]
  /** JSON, or empty if there is no default. */
  readonly defaultValue: string
  readonly choices: readonly string[]
  /** Display text, such as `at least 1` or `matches ^[a-z]+$`. */
  readonly constraints: readonly string[]
  /** CEL rules from `x-kubernetes-validations`. */
  readonly rules: readonly { readonly rule: string; readonly message: string }[]
  readonly hasFields: boolean
  /** Whether the type contains itself, like JSONSchemaProps. */
  readonly isRecursive: boolean
}

export interface SchemaFieldDetails {
  readonly field: SchemaField
  /** Child fields, including those of list items or map values. Sorting is left to the view. */
  readonly fields: readonly SchemaField[]
}

export interface FieldVersion {
  readonly version: string
  readonly isServed: boolean
  /** The field's type in this version; empty if the field is absent. */
  readonly type: string
}

export interface VersionDifference {
  readonly path: readonly string[]
  readonly change: 'added' | 'removed' | 'changed'
  /** Describes the difference for `changed`. */
  readonly detail: string
}

const kindFields = {
  context: contextId,
  group: z.string().max(253),
  kind: z.string().min(1).max(253),
}
const fieldPath = z.array(z.string().max(500)).max(200)

export const explorer = {
  /** Emits operations from discovery immediately, then adds OpenAPI documents as they load. */
  'explorer.catalog': stateStream<ApiCatalog>()(z.strictObject({ context: contextId }), noParams),
  /** @throws AppError `gone` when the server has no such operation */
  'explorer.operation': method<ApiOperation>()(
    z.strictObject({ context: contextId, operation: operationId }),
  ),
  'explorer.preview': method<RequestPreview>()(apiCall),
  /** Sends a read, review or dry run. An API server error is returned as a response, not thrown. */
  'explorer.call': method<ApiCallResponse>()(z.strictObject({ ...callFields, reveal: z.boolean() })),
  /** Streams a watch or log until the stream is closed. */
  'explorer.stream': stateStream<ApiStreamFrame>()(
    z.strictObject({ ...callFields, reveal: z.boolean() }),
    noParams,
  ),
  /** A WebSocket to a pod: exec, attach, portforward. */
  'explorer.channel': stateStream<ChannelFrame>()(
    apiCall,
    z.strictObject({ input: z.string().max(100_000) }),
  ),
  /** Plans a mutating call for review. `writes.send` executes it. */
  'explorer.plan': method<Plan>()(apiCall),
  /** Returns a YAML template for the request body, or an empty string if none is available. */
  'explorer.template': method<string>()(z.strictObject({ context: contextId, operation: operationId })),
  /** Returns a field and its children. An empty path selects the root. */
  'explorer.fields': method<SchemaFieldDetails>()(
    z.strictObject({ ...kindFields, version: z.string().max(63), path: fieldPath }),
  ),
  /** Searches field names and documentation. Returns up to 300 fields, shallowest first. */
  'explorer.searchFields': method<readonly SchemaField[]>()(
    z.strictObject({ ...kindFields, version: z.string().max(63), text: z.string().min(1).max(200) }),
  ),
  /** Which versions of the group have a field. */
  'explorer.fieldVersions': method<readonly FieldVersion[]>()(
    z.strictObject({ ...kindFields, path: fieldPath }),
  ),
  /** Returns up to 1,000 schema differences between two versions of a kind. */
  'explorer.compareVersions': method<readonly VersionDifference[]>()(
    z.strictObject({ ...kindFields, from: z.string().max(63), to: z.string().max(63) }),
  ),
}
