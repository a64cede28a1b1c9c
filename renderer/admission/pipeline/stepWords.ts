import type { TraceStep } from '../../../shared/admission/index.ts'

/** What a step is called: the webhook, the policy, the plugin, or `authorization`. */
export function titleOf({ phase, webhook, name, kind }: TraceStep): string {
  if (phase === 'authorization') return 'authorization'
  if (webhook !== undefined && webhook !== '') return webhook
  const plain = name === '' || phase === 'builtIn' ? kind : name
  return plain === '' ? 'API server' : plain
}

/** Where an answer of authorization comes from; null for any other step. */
export function sourceInWords({ access, kind, outcome }: TraceStep): string | null {
  if (access === undefined) return null
  if (kind.endsWith('SubjectAccessReview')) return 'access review'
  return outcome === 'unknown' ? 'RBAC rules unavailable' : 'RBAC rules'
}

/**
 * The start of a text that is too long, ending behind a whole word; all of it where it fits.
 * @param most characters, the dots not counted
 */
export function clampedAtWord(text: string, most: number): string {
  if (text.length <= most) return text
  const start = text.slice(0, most + 1)
  const end = start.search(/\s\S*$/)
  // A text without a space is one word: it has to be cut somewhere.
  return `${text.slice(0, end > 0 ? end : most).replace(/[\s,;:(–-]+$/, '')}…`
}
