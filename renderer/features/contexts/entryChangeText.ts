import { assertNever } from '#shared/errors/index.ts'
import type { ContextEntry, EntryChange } from '#shared/ipc/index.ts'

const listFormat = new Intl.ListFormat('en', { type: 'conjunction' })

/** Describes a change to an open context's kubeconfig entry and its effect on the connection. */
export function describeEntryChange(
  entry: ContextEntry,
  change: EntryChange,
): { readonly title: string; readonly detail: string } {
  switch (change.type) {
    case 'applied':
      return {
        title: `The ${listFormat.format(change.parts)} of ${entry.name} changed in the kubeconfig.`,
        detail: 'The connection already uses the new values.',
      }
    case 'changed':
      return {
        title: `Context ${entry.name} changed in the kubeconfig (${listFormat.format(change.parts)}).`,
        detail: 'The connection still uses the old values. Reconnect to use the new ones.',
      }
    case 'gone':
      return {
        title: `Context ${entry.name} was removed from ${entry.source}.`,
        detail: 'The connection stays open until you close the context.',
      }
    case 'broken':
      return {
        title: `The kubeconfig entry for ${entry.name} is now invalid.`,
        detail: `${change.reason.message} The connection uses the old values until you close the context.`,
      }
    default:
      return assertNever(change)
  }
}
