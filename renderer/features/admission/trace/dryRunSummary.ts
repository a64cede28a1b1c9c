import type { TraceQuery, WebhookCallReport } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { parseManifestIdentity } from './manifestIdentity.ts'

/** Sentences that describe a dry run and its effects. */
export function describeDryRun(
  request: TraceQuery,
  { kind, currentUser }: { readonly kind: string; readonly currentUser: string },
): readonly string[] {
  return [
    `The request to ${request.operation.toLowerCase()} ${formatTarget(request, kind)} is sent as ${formatUser(request.user, currentUser)}.`,
    'Matching webhooks are called and receive the object.',
    'The API server stores nothing.',
  ]
}

/** What a webhook receives when Gatehouse calls it. */
export function describeWebhookCalls(
  request: TraceQuery,
  { kind, currentUser }: { readonly kind: string; readonly currentUser: string },
): string {
  return `Each selected webhook that matches receives a dry-run request to ${request.operation.toLowerCase()} ${formatTarget(request, kind)} as ${formatUser(request.user, currentUser)}, through a port forward. The request contains the whole object, including any Secret values.`
}

const checkResults: Readonly<Record<WebhookCallReport['check'], string>> = {
  same: 'The combined changes match the dry run.',
  different:
    'The combined result differs from the dry run, so the changes shown for a webhook may be wrong or incomplete.',
  unchecked: 'The changes were not checked, because a dry run returned no object.',
}

export function formatWebhookCalls({ calledCount, check }: WebhookCallReport): string {
  if (calledCount === 0) return 'Gatehouse got no response from any webhook.'
  return `Called ${pluralize(calledCount, 'webhook')}. ${checkResults[check]}`
}

function formatTarget({ object, name, namespace, subresource }: TraceQuery, kind: string): string {
  const manifestName = object.type === 'text' ? parseManifestIdentity(object.text).name : ''
  const kindLabel = subresource === '' ? kind : `${kind}/${subresource}`
  const objectName = manifestName || name
  const target = objectName === '' ? kindLabel : `${kindLabel} ${objectName}`
  return namespace === '' ? target : `${target} in namespace ${namespace}`
}

function formatUser(user: TraceQuery['user'], currentUser: string): string {
  if (user === null) return currentUser === '' ? 'the current user' : currentUser
  const groups = user.groups.length === 0 ? '' : ` in ${pluralize(user.groups.length, 'group')}`
  const impersonator = currentUser === '' ? '' : ` by ${currentUser}`
  return `${user.username}${groups}, impersonated${impersonator}`
}
