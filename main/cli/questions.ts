import type { InvalidRequestError } from '#main/features/admission/index.ts'
import type { TraceQuestion } from '#shared/ipc/index.ts'
import type { ResourceInfo } from '#shared/kube/index.ts'
import { WrongCommand } from './ending.ts'
import { type InputObject, inputError } from './input.ts'

export interface QuestionOptions {
  readonly operation: 'create' | 'update' | 'patch' | 'delete' | 'connect'
  readonly resource?: string
  readonly subresource: string
  readonly name: string
  readonly namespace: string
  readonly as?: string
  readonly asGroup: readonly string[]
  readonly assumeWebhooks: TraceQuestion['assumeWebhooks']
}

/** Converts an invalid request into a usage error that points at the input file. */
export function wrongObject({ problem }: InvalidRequestError, placed: InputObject | null): WrongCommand {
  const { error, field, line } = problem
  // A problem without a line number is not caused by the file's contents.
  if (placed === null || line === undefined) return new WrongCommand(error.message)
  return inputError(placed, error.message, field)
}

/**
 * Builds the trace query for one object from the CLI options.
 * @throws UsageError if the kind is not served
 */
export function questionOf(input: {
  readonly placed: InputObject | null
  readonly info: ResourceInfo | null
  readonly old: string | undefined
  readonly options: QuestionOptions
  readonly isDump: boolean
}): TraceQuestion {
  const { placed, info, old, options, isDump } = input
  const object = placed?.object ?? null
  if (info === null) throw notServed(placed, options, isDump)
  const { group, version, resource } = info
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
    ...(old === undefined ? {} : { old }),
  }
}

const operations = {
  create: 'CREATE',
  update: 'UPDATE',
  patch: 'UPDATE',
  delete: 'DELETE',
  connect: 'CONNECT',
} as const

function notServed(
  placed: InputObject | null,
  { subresource }: QuestionOptions,
  isDump: boolean,
): WrongCommand {
  if (placed === null) return new WrongCommand('Specify a resource with --resource.')
  const source = isDump ? 'snapshot' : 'server'
  const { apiVersion, kind } = placed.object
  if (typeof apiVersion !== 'string' || typeof kind !== 'string')
    return inputError(placed, 'The object needs apiVersion and kind.')
  const message =
    subresource === ''
      ? `The ${source} has no kind ${kind} in ${apiVersion}.`
      : `Cannot determine which resource accepts ${kind} (${apiVersion}) on its "${subresource}" subresource. Specify the resource with --resource.`
  return inputError(placed, message, 'kind')
}
