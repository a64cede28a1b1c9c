/** What a policy requires, in its author's words. */

import { tokenizeCel } from '#shared/admission/model/celTokens.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import type { CatalogPolicy, CatalogRule } from './types.ts'

/** The annotations that the Kyverno and Gatekeeper libraries use, and the Kubernetes convention. */
const descriptionKeys = ['policies.kyverno.io/description', 'description', 'kubernetes.io/description']
const maxLength = 300

/** The first sentence of an object's description, or an empty string. */
export function readDescription(object: KubeObject): string {
  const texts = descriptionKeys.map(key => textAt(object, 'metadata', 'annotations', key))
  return toLine(texts.find(text => text.trim() !== '') ?? '').replace(/(?<=[a-z)]{2}\.) [A-Z].*/, '')
}

/** Prefers the message if there is only one. Empty if the policy has no message or description. */
export function summarizePolicy({ rules, description = '' }: CatalogPolicy): string {
  const [first, ...others] = new Set(rules.map(getMessage).filter(message => message !== ''))
  if (first === undefined || (others.length > 0 && description !== '')) return description
  return others.length === 0 ? first : `${first} (+${others.length} more)`
}

/** The rule's message, or the fixed parts of its message expression. */
export function getMessage({ message, messageCode }: CatalogRule): string {
  if (message !== '' || messageCode?.language !== 'cel') return toLine(message)
  let depth = 0
  const parts = tokenizeCel(messageCode.text).map(({ type, text }) => {
    if (type === 'operator') depth += Number('(['.includes(text)) - Number(')]'.includes(text))
    if (type === 'string' && depth === 0) return text.replace(/^(['"])(?:\1\1)?(.*?)\1+$/s, '$2')
    return type === 'space' || text === '+' ? '' : '…'
  })
  const text = parts.join('').replace(/…(?:\W?…)*/g, '…')
  return /\p{L}/u.test(text) ? toLine(text) : ''
}

function toLine(text: string): string {
  return truncate(text.replace(/\s+/g, ' ').trim(), maxLength)
}
