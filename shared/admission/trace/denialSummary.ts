/** Explains a denial from its text alone, for a user who cannot read the policy or webhook. */

import { toUnescapedLine } from '#shared/admission/model/errorText.ts'
import { explainForbidden } from '#shared/rbac/forbidden.ts'
import { hiddenText, maskQuotedSecrets } from '#shared/secrets/index.ts'
import { truncate } from '#shared/text/index.ts'
import { engineRuleKind, terminatingCrdKind } from './attribution.ts'
import { type Denial, isMalfunction, readMessage } from './denials.ts'

export interface DenialSummary {
  /** Empty if the text does not name the object. */
  readonly request: string
  readonly rule: string
  readonly message: string
}

const maxMessageLength = 2000
const nextErrorPattern = / ?(?:Error from server|Error: |Warning: |The \w+ "[^"]*" is invalid)/
/** A shell prompt and everything after it, in text that lost its line breaks. */
const promptPattern = / (?:[\w.-]{1,64}@[\w.-]{1,253}[: ][~/]|PS [A-Z]:\\).*/
const objectPattern = /\b([a-z][a-z\d.-]{0,316}) "([\w.:-]{1,253})" is (?:forbidden|invalid)/g
/** Paths in a home folder, which a pasted shell prompt or command can contain. */
const localPathPattern = /(?:~|\/home|\/Users|\/root)\/[^\s"']*|\b[A-Z]:\\[^\s"']*/g
const tokenPattern =
  /(?<=\bBearer |--token[ =]|--from-literal[ =]|--set(?:-\w{4,7})?[ =]|[?&#]token=)(?:[^\s"']|"[^"]*"|'[^']*')+|\beyJ[\w-]+\.[\w-]+\.[\w-]*/g

/** Removes the output of the next error from a denial's message. */
export function cutAtNextError(message: string): string {
  return message.split(nextErrorPattern, 1)[0] ?? ''
}

/** @param text the text in which `findDenials` found the denial */
export function summarizeDenial(denial: Denial, text: string): DenialSummary {
  const { attribution, namespace, spans } = denial
  const start = spans[0]?.start ?? 0
  const before = toUnescapedLine(text.slice(Math.max(0, start - maxMessageLength), start))
  const [, resource, name] = [...before.matchAll(objectPattern)].at(-1) ?? []
  // The identifying phrase of RBAC and of most built-in plugins is part of their message.
  const includesPhrase = !/Policy|Webhook/.test(attribution.phase) && attribution.name === ''
  const message = includesPhrase
    ? readMessage(text.slice(start, start + maxMessageLength), text)
    : denial.message.replace(/^, ?/, '')
  return {
    request: [resource && `${resource} ${name}`, namespace && `in namespace ${namespace}`]
      .filter(Boolean)
      .join(' '),
    rule: describeRule(denial),
    message: truncate(cutAtNextError(message).replace(promptPattern, '').trim(), maxMessageLength),
  }
}

function describeRule({ attribution: { phase, kind, name, webhook, binding } }: Denial): string {
  if (webhook !== undefined) return `Webhook ${webhook}`
  if (phase === 'authorization') return 'RBAC'
  if (kind === terminatingCrdKind) return 'Deletion of the CRD'
  if (kind === 'PodSecurity') return 'Pod Security'
  if (kind === engineRuleKind) return `Policy or constraint ${name}`
  if (name === '') return `${kind} admission plugin`
  return binding ? `${kind} ${name}, binding ${binding}` : `${kind} ${name}`
}

export function describeNextStep(denial: Denial, { message }: DenialSummary): string {
  const { phase, kind } = denial.attribution
  if (phase === 'authorization') return explainForbidden(message)
  if (kind === terminatingCrdKind)
    return 'Ask your platform team to finish deleting the CRD and to install it again.'
  if (isMalfunction(denial))
    return 'The rule failed to run, so your manifest may be correct. Send this error to your platform team.'
  if (kind === 'ResourceQuota')
    return 'Adjust the resources in your manifest, or ask your platform team for a higher quota.'
  return 'Change your manifest as the message says, or ask your platform team for an exception.'
}

/** The text for a platform team. It has no Secret data, tokens or paths in a home folder. */
export function formatDenialReport(summary: DenialSummary, contextName: string, link: string): string {
  const request = summary.request || 'not named in the error'
  const lines = [`Request: ${request}`, `Rule: ${summary.rule}`, `Message: ${summary.message}`]
  return [
    `A request was denied in context ${contextName}.`,
    ...lines.map(line =>
      maskQuotedSecrets(line).replace(localPathPattern, hiddenText).replace(tokenPattern, hiddenText),
    ),
    `Link: ${link}`,
    'If your context has another name, open it in Gatehouse and paste this text into the search field.',
  ].join('\n')
}

/** The link in a text from `formatDenialReport`. The last one counts, because a message can quote another. */
export function findReportLink(text: string): string | null {
  return [...text.matchAll(/\bLink: (gatehouse:\/\/[^\s↵]+)/g)].at(-1)?.[1] ?? null
}
