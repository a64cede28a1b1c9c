import { listMissingPermissions, parseForbidden } from '#shared/rbac/forbidden.ts'
import type { Caveat } from './CaveatChip.tsx'

/** One caveat for each error message. Authorization errors become the permissions that are missing. */
export function getErrorCaveats(messages: readonly string[]): readonly Caveat[] {
  return [
    ...listMissingPermissions(messages).map(permission => `No permission to ${permission}.`),
    ...messages.filter(message => parseForbidden(message) === null),
  ].map(text => ({ type: 'gap', text }))
}
