import type { TraceQuestion } from '#shared/ipc/index.ts'
import { counted } from '#shared/text/index.ts'
import { namedObject } from './namedObject.ts'

/** Sentences that describe a dry run and its effects. */
export function dryRunSummary(
  question: TraceQuestion,
  { kind, me }: { readonly kind: string; readonly me: string },
): readonly string[] {
  return [
    `The request to ${operationText(question)} ${targetText(question, kind)} is sent as ${userText(question.user, me)}.`,
    'Matching webhooks are called and receive the object.',
    'The API server stores nothing.',
  ]
}

function operationText({ operation }: TraceQuestion): string {
  return operation.toLowerCase()
}

function targetText({ object, name, namespace, subresource }: TraceQuestion, kind: string): string {
  const own = object.type === 'text' ? namedObject(object.text).name : ''
  const what = subresource === '' ? kind : `${kind}/${subresource}`
  const named = own || name
  const target = named === '' ? what : `${what} ${named}`
  return namespace === '' ? target : `${target} in namespace ${namespace}`
}

function userText(user: TraceQuestion['user'], me: string): string {
  if (user === null) return me === '' ? 'the current user' : me
  const groups = user.groups.length === 0 ? '' : ` in ${counted(user.groups.length, 'group')}`
  const by = me === '' ? '' : ` by ${me}`
  return `${user.username}${groups}, impersonated${by}`
}
