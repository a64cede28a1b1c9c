import type { Trace, TraceRequest, TraceStatus } from '#shared/apiserver/request/types.ts'
import { textAt } from '#shared/kube/index.ts'
import { StatusError } from '../status.ts'

/** Converts an admission failure to the API server's Status, including its `details`. */
export function toStatusError(status: TraceStatus, request: TraceRequest, trace: Trace): StatusError {
  const { code, reason, message } = status
  const details = buildDetails(status, request, trace)
  const { warnings } = trace
  return new StatusError(code, reason, message, { warnings, ...(details === null ? {} : { details }) })
}

function buildDetails(
  { reason, message, causes }: TraceStatus,
  request: TraceRequest,
  trace: Trace,
): object | null {
  if (reason === 'BadRequest') return null
  if (reason === 'InternalError') return { causes }
  const deniedStep = trace.steps.find(step => step.outcome === 'denied' && step.isNotReached !== true)
  if (deniedStep?.phase === 'mutatingWebhook' || deniedStep?.phase === 'validatingWebhook') return null
  if (reason === 'Invalid' && deniedStep?.phase === 'schema')
    return buildInvalidDetails(causes, request, trace)
  const { group, resource } = request.resource
  const name = parseObjectName(message)
  // NotFound refers to the namespace or another object, not to the object in the request.
  const notFound = reason === 'NotFound' ? /^([a-z]+)((?:\.[a-z0-9.-]+)?) "/.exec(message) : null
  if (notFound !== null)
    return { name, ...(notFound[2] ? { group: notFound[2].slice(1) } : {}), kind: notFound[1] }
  const details = {
    ...(name === '' ? {} : { name }),
    ...(group === '' ? {} : { group }),
    kind: resource,
  }
  const allCauses = causes ?? getTerminatingCauses(message)
  return allCauses === undefined ? details : { ...details, causes: allCauses }
}

/** Clients use this cause to detect a terminating namespace. Source: apiserver, NamespaceLifecycle. */
function getTerminatingCauses(message: string): readonly object[] | undefined {
  const [, name] = /in namespace (\S+) because it is being terminated$/.exec(message) ?? []
  if (name === undefined) return undefined
  const causeMessage = `namespace ${name} is being terminated`
  return [{ reason: 'NamespaceTerminating', message: causeMessage, field: 'metadata.namespace' }]
}

/** Extracts the name from messages like `pods "web" is forbidden: …`. */
const parseObjectName = (message: string): string =>
  /^[^ ]+ "([^"]*)" (?:is|not|already)/.exec(message)?.[1] ?? ''

function buildInvalidDetails(
  causes: TraceStatus['causes'],
  { kind, name }: TraceRequest,
  trace: Trace,
): object {
  const effectiveName = textAt(trace.objects.at(-1), 'metadata', 'name') || name
  return {
    ...(effectiveName === '' ? {} : { name: effectiveName }),
    ...(kind.group === '' ? {} : { group: kind.group }),
    kind: kind.kind,
    ...(causes === undefined ? {} : { causes }),
  }
}
