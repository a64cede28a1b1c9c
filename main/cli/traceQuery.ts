import type { InvalidRequestError } from '#main/features/admission/index.ts'
import type { TraceQuery } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { UsageError } from './exit.ts'
import { type InputObject, inputError } from './input.ts'

export interface TraceQueryOptions {
  readonly operation: 'create' | 'update' | 'patch' | 'delete' | 'connect'
  readonly resource?: string
  readonly subresource: string
  readonly name: string
  readonly namespace: string
  readonly as?: string
  readonly asGroup: readonly string[]
  readonly assumeWebhooks: TraceQuery['assumeWebhooks']
}

/** Converts an invalid request into a usage error that points at the input file. */
export function toUsageError({ problem }: InvalidRequestError, inputObject: InputObject | null): UsageError {
  const { error, field, line } = problem
  // A problem without a line number is not caused by the file's contents.
  if (inputObject === null || line === undefined) return new UsageError(error.message)
  return inputError(inputObject, error.message, field)
}

export function buildTraceQuery(
  inputObject: InputObject | null,
  { group, version, resource }: ResourceInfo,
  oldManifest: string | undefined,
  options: TraceQueryOptions,
): TraceQuery {
  const object = inputObject?.object ?? null
  return {
    operation: operations[options.operation],
    ...(options.operation === 'patch' ? { isPatch: true } : {}),
    resource: { group, version, resource },
    subresource: options.subresource,
    namespace: options.namespace,
    name: options.name,
    object:
      object !== null
        ? { type: 'text', text: JSON.stringify(object) }
        : options.name === '' || options.operation === 'create' || options.operation === 'connect'
          ? { type: 'unknown' }
          : { type: 'stored' },
    user: options.as === undefined ? null : { username: options.as, groups: [...options.asGroup] },
    assumeWebhooks: options.assumeWebhooks,
    ...(oldManifest === undefined ? {} : { old: oldManifest }),
  }
}

const operations = {
  create: 'CREATE',
  update: 'UPDATE',
  patch: 'UPDATE',
  delete: 'DELETE',
  connect: 'CONNECT',
} as const

export function notServedError(
  inputObject: InputObject | null,
  { subresource }: TraceQueryOptions,
  isSnapshot: boolean,
): UsageError {
  if (inputObject === null) return new UsageError('Specify a resource with --resource.')
  const source = isSnapshot ? 'snapshot' : 'server'
  const { apiVersion, kind } = inputObject.object
  if (typeof apiVersion !== 'string' || typeof kind !== 'string')
    return inputError(inputObject, 'The object needs apiVersion and kind.')
  const message =
    subresource === ''
      ? `The ${source} has no kind ${kind} in ${apiVersion}.`
      : `Cannot determine which resource accepts ${kind} (${apiVersion}) on its "${subresource}" subresource. Specify the resource with --resource.`
  return inputError(inputObject, message, 'kind')
}
